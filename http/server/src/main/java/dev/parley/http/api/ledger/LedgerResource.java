package dev.parley.http.api.ledger;

import dev.parley.http.api.answer.LedgerJson;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.watch.WatchService;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.command.Command;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.merkle.Proofs;
import dev.parley.store.merkle.Subtrees;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.Ledgers.Kept;
import io.javalin.http.Context;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** {@code /v1/ledgers}: append-only contexts, whose entries are numbered without a gap and never change. */
public final class LedgerResource implements Resource {

    private static final List<String> LIST_PARAMETERS =
            List.of("key", "after", "limit", "base64", "consistency", "min_revision", "timeout");
    private static final List<String> NAMES_PARAMETERS =
            List.of("after", "limit", "consistency", "min_revision", "timeout");
    private static final List<String> ENTRY_PARAMETERS = List.of("base64", "consistency", "min_revision", "timeout");
    private static final int LIMIT_DEFAULT = 100;
    private static final int PAGE_BYTES_MAX = 8 << 20;

    private final LedgerSnapshots snapshots;
    private final LedgerWatch watch;

    public LedgerResource(WatchService desk, Supplier<Path> scratch, LongSupplier nanos) {

        snapshots = new LedgerSnapshots(scratch, nanos);
        watch = new LedgerWatch(desk);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.replicated("/v1/ledgers", RouteRights.some(AccessKind.LEDGER), AuditClass.DATA)
                        .get("list the ledgers", this::names),
                Route.replicated("/v1/ledgers/<context>/entries", RouteRights.named(AccessKind.LEDGER), AuditClass.DATA)
                        .post("append to the ledger <context>", this::append)
                        .get("read the ledger <context>", this::list),
                Route.replicated(
                                "/v1/ledgers/<context>/entries/<sequence>",
                                RouteRights.named(AccessKind.LEDGER),
                                AuditClass.DATA)
                        .get("read entry <sequence> of the ledger <context>", this::get),
                Route.replicated(
                                "/v1/ledgers/<context>/entries/<sequence>/proof",
                                RouteRights.named(AccessKind.LEDGER),
                                AuditClass.DATA)
                        .get("read the proof of entry <sequence> of the ledger <context>", this::proof),
                Route.replicated("/v1/ledgers/<context>/root", RouteRights.named(AccessKind.LEDGER), AuditClass.DATA)
                        .get("read the root of the ledger <context>", this::root),
                // Loaded entries can name any author, so every level of the audit log records who loaded them.
                Route.replicated(
                                "/v1/ledgers/<context>/snapshot",
                                RouteRights.named(AccessKind.LEDGER),
                                AuditClass.CONTROL)
                        .direct("GET", "start a download of the ledger <context>", snapshots::get)
                        .direct("PUT", "load a snapshot into the ledger <context>", snapshots::put),
                Route.replicated("/v1/ledgers/<context>/watch", RouteRights.named(AccessKind.LEDGER), AuditClass.DATA)
                        .withEvents()
                        .direct("GET", "watch the ledger <context>", watch::get));
    }

    // -- appending ------------------------------------------------------------------------------------------------

    private Answer append(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String ledger = ResourceNames.ofPath(ctx.pathParam("context"));
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command = JsonObject.read(request, content, body -> {
            body.only(List.of("key", "value", "value_base64", "metadata", "stamp"));
            return new LedgerCommand.AppendEntry(
                    ledger, key(body), body.value(), metadata(body), body.number("stamp", 0, Numbers.MAX));
        });
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private static Key key(JsonObject body) {
        Bytes key = Bytes.utf8(body.requiredText("key"));
        Key.ruleBrokenBy(key).ifPresent(rule -> {
            throw Problem.field("/key", "key must be " + rule + ".");
        });
        return new Key(key);
    }

    private static String metadata(JsonObject body) {
        String metadata = body.objectText("metadata").orElse("");
        if (metadata.getBytes(StandardCharsets.UTF_8).length > Limits.TEXT_BYTES_MAX) {
            throw Problem.field("/metadata", "metadata must be at most " + Limits.TEXT_BYTES_MAX + " bytes as JSON.");
        }
        return metadata;
    }

    // -- reading --------------------------------------------------------------------------------------------------

    private Answer names(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(NAMES_PARAMETERS);
        String after = params.text("after").orElse("");
        if (!after.isEmpty()) {
            ResourceNames.requireName("after", after);
        }
        int limit = limit(params);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            Caller caller = request.caller();
            List<String> names = new ArrayList<>();
            Ledgers.names(read.view(), after, read.revision(), name -> {
                if (caller.sees(AccessKind.LEDGER, name)) {
                    names.add(name);
                }
                return names.size() <= limit;
            });
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("revision").number(read.revision()).name("items").array();
            for (String name : names.subList(0, Math.min(limit, names.size()))) {
                Ledgers.last(read.view(), name, read.revision()).ifPresent(last -> {
                    json.object().name("context").text(name);
                    json.name("last_sequence").number(last.entry().sequence());
                    json.name("stamp").number(last.entry().stamp()).end();
                });
            }
            boolean more = names.size() > limit;
            json.endArray().name("more").bool(more).name("next");
            if (more) {
                json.text(names.get(limit - 1));
            } else {
                json.nothing();
            }
            caller.markFiltered(json, AccessKind.LEDGER);
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static int limit(Params params) {
        return params.number("limit", 1, Limits.RANGE_ITEMS_MAX)
                .map(Long::intValue)
                .orElse(LIMIT_DEFAULT);
    }

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String ledger = ResourceNames.ofPath(ctx.pathParam("context"));
        Params params = request.params(LIST_PARAMETERS);
        long after = params.number("after", 0, Numbers.MAX).orElse(0L);
        int limit = limit(params);
        Optional<Key> key = key(params);
        boolean base64 = params.flag("base64");
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            Page page = new Page(limit, base64, request.heap());
            page.json.object().name("context").text(ledger);
            page.json.name("revision").number(read.revision()).name("items").array();
            if (key.isPresent()) {
                Ledgers.visit(read.view(), ledger, key.get(), after, read.revision(), page::take);
            } else {
                Ledgers.visit(read.view(), ledger, after, read.revision(), page::take);
            }
            page.json.endArray().name("more").bool(page.more).name("next");
            if (page.more) {
                page.json.number(page.last);
            } else {
                page.json.nothing();
            }
            page.json.name("last_sequence").number(Ledgers.count(read.view(), ledger, read.revision()));
            return read.mark(Answer.json(200, page.json.end()));
        }
    }

    /** Of the entries wanted. */
    static Optional<Key> key(Params params) {
        Optional<Bytes> key = params.bytes("key");
        key.flatMap(Key::ruleBrokenBy).ifPresent(rule -> {
            throw Problem.of(ProblemType.MALFORMED_KEY, "key", "A key must be " + rule + ".");
        });
        return key.map(Key::new);
    }

    /** Fills one page. */
    private static final class Page {
        private final JsonWriter json;
        private final int limit;
        private final boolean base64;
        private int count;
        private long last;
        private boolean more;

        Page(int limit, boolean base64, HeapShare.Part heap) {
            json = new JsonWriter(4 << 10, heap);
            this.limit = limit;
            this.base64 = base64;
        }

        boolean take(Kept kept) {
            if (count == limit || count > 0 && json.size() >= PAGE_BYTES_MAX) {
                more = true;
                return false;
            }
            LedgerJson.entry(json, kept, base64);
            last = kept.entry().sequence();
            count++;
            return true;
        }
    }

    private Answer get(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String ledger = ResourceNames.ofPath(ctx.pathParam("context"));
        Params params = request.params(ENTRY_PARAMETERS);
        try (OpenRead read = ReadLevel.of(params).open(request.replica())) {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object().name("context").text(ledger);
            LedgerJson.fields(json, entry(read, ledger, ctx.pathParam("sequence")), params.flag("base64"));
            return read.mark(Answer.json(200, json.end()));
        }
    }

    private static Kept entry(OpenRead read, String ledger, String rawSequence) {
        long sequence = Numbers.parse(rawSequence).orElse(0L);
        return Ledgers.entry(read.view(), ledger, sequence, read.revision())
                .orElseThrow(() -> read.mark(Problem.of(
                        ProblemType.NO_SUCH_ENTRY, "The ledger " + ledger + " has no entry " + rawSequence + ".")));
    }

    private Answer root(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String ledger = ResourceNames.ofPath(ctx.pathParam("context"));
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            long count = Ledgers.count(read.view(), ledger, read.revision());
            JsonWriter json = new JsonWriter(256);
            json.object().name("count").number(count);
            json.name("root").text(root(read, ledger, count).hex()).end();
            return read.mark(Answer.json(200, json));
        }
    }

    static Hash root(OpenRead read, String ledger, long count) {
        return Ledgers.subtrees(read.view(), ledger, read.revision())
                .frontier(count)
                .root(new Hasher());
    }

    private Answer proof(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        String ledger = ResourceNames.ofPath(ctx.pathParam("context"));
        try (OpenRead read = ReadLevel.of(request.params(ReadLevel.NEWEST)).open(request.replica())) {
            Kept kept = entry(read, ledger, ctx.pathParam("sequence"));
            long count = Ledgers.count(read.view(), ledger, read.revision());
            long index = kept.entry().sequence() - 1;
            Subtrees subtrees = Ledgers.subtrees(read.view(), ledger, read.revision());
            JsonWriter json = new JsonWriter(2 << 10);
            json.object().name("context").text(ledger);
            json.name("sequence").number(kept.entry().sequence());
            json.name("revision").number(kept.revision());
            json.name("leaf").text(kept.hash().hex());
            json.name("content")
                    .text(HexFormat.of().formatHex(kept.entry().content().unsafeArray()));
            json.name("index").number(index).name("count").number(count);
            LedgerJson.path(json, Proofs.inclusion(new Hasher(), subtrees, index, count));
            json.name("root").text(root(read, ledger, count).hex()).end();
            return read.mark(Answer.json(200, json));
        }
    }
}
