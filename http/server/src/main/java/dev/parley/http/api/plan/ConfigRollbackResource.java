package dev.parley.http.api.plan;

import dev.parley.coordination.secret.SealedText;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ConfigReads;
import dev.parley.http.api.config.ConfigReleaseResource;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Version;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code /v1/config-rollbacks}: gives a path or prefix the values of an earlier revision. */
public final class ConfigRollbackResource implements Resource {
    private final ConfigChanges agreements;

    public ConfigRollbackResource(ConfigChanges agreements) {
        this.agreements = agreements;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.conditional("/v1/config-rollbacks", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                        .post(this::rollBack));
    }

    private record Rollback(KeyRange range, long revision, String comment) {
        static Rollback of(JsonObject body) {
            body.only(List.of("path", "prefix", "revision", "comment"));
            if (body.has("path") == body.has("prefix")) {
                throw Problem.field(body.pointer("path"), "Specify either path or prefix, but not both.");
            }
            KeyRange range = body.has("path")
                    ? KeyRange.single(PathKeys.ofField(body.pointer("path"), body.requiredText("path")))
                    : KeyRange.prefix(PathKeys.prefixOfField(body.pointer("prefix"), body.requiredText("prefix")));
            long revision = body.number("revision", 1, Numbers.MAX).orElseThrow(() -> body.missing("revision"));
            return new Rollback(range, revision, ReleaseBody.comment(body));
        }
    }

    /** Computes the changes of a rollback that is part of another request's body. */
    public static List<ConfigChange> rollbackChanges(ApiRequest request, JsonObject rollback, Duration timeout) {
        Rollback back = Rollback.of(rollback.only(List.of("path", "prefix", "revision")));
        request.caller().require(Need.of(Verb.WRITE, AccessKind.CONFIG, back.range()));
        request.caller().require(Need.of(Verb.READ, AccessKind.CONFIG, back.range()));
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica())) {
            return differences(request.caller(), read, back.range(), back.revision());
        }
    }

    private Answer rollBack(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(ConfigResource.WRITE_PARAMETERS);
        WriteHeaders companions = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        Rollback back = JsonObject.read(request, content, Rollback::of);
        request.caller().require(Need.of(Verb.WRITE, AccessKind.CONFIG, back.range()));
        ReadLevel level = new ReadLevel(false, 0, Optional.empty(), params.timeout());
        List<ConfigChange> changes;
        long newest;
        try (OpenRead read = level.open(request.replica())) {
            newest = read.revision();
            changes = proposedBefore(read, companions.idempotency(request, content))
                    .orElseGet(() -> differences(request.caller(), read, back.range(), back.revision()));
        }
        if (changes.isEmpty()) {
            JsonWriter json = new JsonWriter(64);
            json.object();
            ConfigChanges.paths(json, changes);
            json.name("revision").number(newest).end();
            return Answer.json(200, json).revision(newest);
        }
        Caller caller = request.caller();
        List<ConfigChange> told = changes.stream()
                .filter(change -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, change.path())))
                .toList();
        return ConfigReleaseResource.agree(
                agreements,
                request,
                params,
                companions,
                content,
                ReleaseBody.of(request, changes, back.comment()),
                told);
    }

    /** By the same request: once it is committed nothing differs any more, and yet its answer is the first one. */
    private static Optional<List<ConfigChange>> proposedBefore(OpenRead read, Optional<Submission.Idempotency> sent) {
        return sent.flatMap(request -> ConfigProposals.proposedBy(read.view(), request))
                .map(ConfigProposal::changes);
    }

    private static List<ConfigChange> differences(Caller caller, OpenRead read, KeyRange range, long revision) {
        Map<Key, Version.Live> then = ConfigReads.at(read, "/revision", revision, past -> entries(past, range));
        Map<Key, Version.Live> now = entries(read, range);
        List<ConfigChange> changes = new ArrayList<>();
        var redactor = new HistoryRedactor(caller);
        then.forEach((path, live) -> {
            if (!redactor.redact(read.view(), path, live).equals(live)) {
                // Restoring a withheld version would make it current, and so reveal it.
                SealedText.layerOf(path.toString()).map(HistoryRedactor::toOpen).ifPresent(caller::require);
            }
            Version.Live current = now.get(path);
            Bytes json = ConfigEntry.of(live).json();
            if (current == null || !ConfigEntry.of(current).json().equals(json)) {
                changes.add(new ConfigChange(path, Optional.of(json)));
            }
        });
        now.keySet().stream()
                .filter(path -> !then.containsKey(path))
                .forEach(path -> changes.add(new ConfigChange(path, Optional.empty())));
        return changes;
    }

    private static Map<Key, Version.Live> entries(OpenRead read, KeyRange range) {
        Map<Key, Version.Live> entries = new TreeMap<>();
        read.scan(Keyspace.CONFIG, range, false, (path, live) -> {
            entries.put(path, live);
            return true;
        });
        return entries;
    }
}
