package dev.parley.http.api.instance;

import dev.parley.coordination.config.rollout.AckReasons;
import dev.parley.coordination.config.rollout.InstanceAccess;
import dev.parley.coordination.config.rollout.ReasonMask;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Cursor;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ResourceNames;
import dev.parley.http.message.Times;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigAck;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code /v1/config-acks}: clients say which revision of the configuration they run, or why they do not; who runs which. */
public final class ConfigAckResource implements Resource {
    private static final int REASON_CHARS_MAX = 1_000;
    private static final int LIMIT_DEFAULT = 100;
    private static final List<String> GET_PARAMETERS = parameters();
    private static final List<String> FIELDS = List.of("client", "path", "prefix", "revision", "status", "reason");

    private final ReasonMask mask;

    public ConfigAckResource(ReasonMask mask) {
        this.mask = mask;
    }

    private static List<String> parameters() {
        List<String> parameters = new ArrayList<>(List.of("client", "path", "prefix", "status", "limit", "after"));
        parameters.addAll(ReadLevel.PARAMETERS);
        return List.copyOf(parameters);
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.replicated(
                        "/v1/config-acks",
                        RouteRights.always(new Need.Somewhere(Verb.READ, AccessKind.CONFIG)),
                        AuditClass.DATA)
                .get("list the acknowledgements of instances", this::list)
                .post("acknowledge a configuration", this::report));
    }

    // -- reporting ------------------------------------------------------------------------------------------------

    private Answer report(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Duration timeout = request.onlyTimeout();
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Command command = masked(request, JsonObject.read(request, content, ConfigAckResource::command), timeout);
        return companions.write(request.replica(), command, request, content, timeout);
    }

    private Command masked(ApiRequest request, ConfigCommand.ReportConfig report, Duration timeout) {
        if (report.reason().isEmpty()) {
            return report;
        }
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            return mask.applyTo(report, request.caller()::may, read);
        }
    }

    private static ConfigCommand.ReportConfig command(JsonObject body) {
        body.only(FIELDS);
        return new ConfigCommand.ReportConfig(
                client(body), scope(body), revision(body), applied(body.requiredText("status")), reason(body));
    }

    private static String client(JsonObject body) {
        String client = body.requiredText("client");
        if (!ResourceNames.isName(client)) {
            throw Problem.field("/client", "client must be a valid client name, such as orders-1.");
        }
        return client;
    }

    private static ConfigScope scope(JsonObject body) {
        if (body.has("path") == body.has("prefix")) {
            throw Problem.field("", "Specify either path or prefix, but not both.");
        }
        if (body.has("path")) {
            return ConfigScope.path(PathKeys.ofField("/path", body.requiredText("path")));
        }
        return ConfigScope.prefix(PathKeys.prefixOfField("/prefix", body.requiredText("prefix")));
    }

    private static long revision(JsonObject body) {
        return body.number("revision", 0, Numbers.MAX).orElseThrow(() -> body.missing("revision"));
    }

    private static boolean applied(String status) {
        return switch (status) {
            case "applied" -> true;
            case "rejected" -> false;
            default -> throw Problem.field("/status", "status must be applied or rejected.");
        };
    }

    public static String reason(JsonObject body) {
        String reason = body.text("reason").orElse("");
        if (reason.length() > REASON_CHARS_MAX) {
            throw Problem.field("/reason", "reason must be at most " + REASON_CHARS_MAX + " characters long.");
        }
        return reason;
    }

    // -- who runs what --------------------------------------------------------------------------------------------

    private Answer list(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(GET_PARAMETERS);
        KeyRange range = params.text("client")
                .map(client -> {
                    ResourceNames.requireName("client", client);
                    return ConfigAck.keysOf(client);
                })
                .orElse(KeyRange.ALL);
        Predicate<ConfigAck> wanted = wanted(request.caller(), params);
        long limit = params.number("limit", 1, Limits.RANGE_ITEMS_MAX).orElse((long) LIMIT_DEFAULT);
        Optional<Cursor> after = params.text("after").map(text -> Cursor.decode(text, range, false)
                .orElseThrow(() -> Problem.parameter(
                        "after", "after must be the value of \"next\" from the previous page of this list.")));
        ReadLevel level = ReadLevel.of(params);
        try (OpenRead read =
                after.map(cursor -> level.at(cursor.revision())).orElse(level).open(request.replica())) {
            Page page = new Page(
                    wanted, new AckReasons(request.caller().user(), request.caller()::may, read.view()), limit);
            read.scan(
                    Keyspace.CONFIG_ACK,
                    after.map(cursor -> cursor.rest(range, false)).orElse(range),
                    false,
                    page::visit);
            page.json
                    .endArray()
                    .name("revision")
                    .number(read.revision())
                    .name("more")
                    .bool(page.more)
                    .name("next");
            if (page.more) {
                page.json.text(new Cursor(read.revision(), page.last).encode(range, false));
            } else {
                page.json.nothing();
            }
            request.caller().markFiltered(page.json, AccessKind.CONFIG);
            return read.mark(Answer.json(200, page.json.end()));
        }
    }

    /** Reports about anything that is in the range asked for, also as a part of more. */
    private static Predicate<ConfigAck> wanted(Caller caller, Params params) {
        boolean all = !params.has("path") && !params.has("prefix");
        KeyRange range = all ? KeyRange.ALL : WatchedRange.ofConfig(params).range();
        Optional<Boolean> status = params.text("status").map(ConfigAckResource::status);
        return ack -> ack.scope().range().overlaps(range)
                && InstanceAccess.maySee(caller::may, ack)
                && status.map(applied -> applied == ack.applied()).orElse(true);
    }

    private static boolean status(String status) {
        return switch (status) {
            case "applied" -> true;
            case "rejected" -> false;
            default -> throw Problem.parameter("status", "status must be applied or rejected.");
        };
    }

    private static final class Page {
        private final JsonWriter json = new JsonWriter(4 << 10);
        private final Predicate<ConfigAck> wanted;
        private final AckReasons reasons;
        private final long limit;
        private long count;
        private boolean more;
        private Bytes last = Bytes.EMPTY;

        Page(Predicate<ConfigAck> wanted, AckReasons reasons, long limit) {
            this.wanted = wanted;
            this.reasons = reasons;
            this.limit = limit;
            json.object().name("items").array();
        }

        boolean visit(Key key, Version.Live live) {
            ConfigAck ack = ConfigAck.of(live);
            if (!wanted.test(ack)) {
                return true;
            }
            if (count == limit) {
                more = true;
                return false;
            }
            json.object();
            String reason = reasons.isVisible(ack) ? ack.reason() : "";
            ConfigJson.report(json, ack.client(), ack.scope(), ack.revision(), ack.applied(), reason);
            json.name("node")
                    .text(ack.node())
                    .name("at")
                    .text(Times.format(ack.atMillis()))
                    .end();
            last = key.bytes();
            count++;
            return true;
        }
    }
}
