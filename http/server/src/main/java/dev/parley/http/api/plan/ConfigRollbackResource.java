package dev.parley.http.api.plan;

import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeAttempts;
import dev.parley.http.api.config.ComputedRelease;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigReleaseResource;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.audit.AuditText;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.Bytes;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code /v1/config-rollbacks}: gives a path or prefix the values of an earlier revision, and can abort the roll-outs within it. */
public final class ConfigRollbackResource implements Resource {
    private static final String ABORT_ROLLOUTS = "abort_rollouts";
    private static final List<String> FIELDS = Stream.concat(
                    Rollback.FIELDS.stream(), Stream.of("comment", "unchanged", ABORT_ROLLOUTS))
            .toList();

    private final ConfigChanges agreements;

    public ConfigRollbackResource(ConfigChanges agreements) {
        this.agreements = agreements;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.conditional("/v1/config-rollbacks", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                        .post("roll back the configuration", this::rollBack));
    }

    /** Computes the changes of a rollback that is part of another request's body. */
    public static List<ConfigChange> rollbackChanges(ApiRequest request, JsonObject body, Duration timeout) {
        Rollback rollback = Rollback.read(body.only(Rollback.FIELDS));
        requirePermission(request.caller(), rollback);
        request.caller().require(Need.of(Verb.READ, AccessKind.CONFIG, rollback.range()));
        try (OpenRead read = newest(request, timeout)) {
            return rollback.changes(new Planning(request, read));
        }
    }

    /** Whoever can read the range may learn which paths differ, and so needs to write only those, as in any release. */
    private static void requirePermission(Caller caller, Rollback rollback) {
        if (!caller.may(Need.of(Verb.READ, AccessKind.CONFIG, rollback.range()))) {
            caller.require(Need.of(Verb.WRITE, AccessKind.CONFIG, rollback.range()));
        }
    }

    private static OpenRead newest(ApiRequest request, Duration timeout) {
        return new ReadLevel(false, 0, Optional.empty(), timeout).open(request.replica());
    }

    private Answer rollBack(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(ConfigResource.WRITE_PARAMETERS);
        WriteHeaders headers = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        JsonObject body = JsonObject.read(request, content, fields -> fields.only(FIELDS));
        Rollback rollback = Rollback.read(body);
        String comment = ReleaseBody.comment(body);
        boolean abortsRollouts = body.flag(ABORT_ROLLOUTS);
        request.trail().describe(phrase(rollback));
        request.trail().quote(comment);
        requirePermission(request.caller(), rollback);
        var aborts = new RolloutAborts(request, params.timeout());
        try {
            if (abortsRollouts) {
                aborts.abortWithin(rollback, comment, headers);
            }
            return revert(request, params, headers, content, body, rollback, aborts);
        } catch (Problem refusal) {
            if (aborts.done().isEmpty()) {
                request.trail().describe(phrase(rollback));
            } else {
                request.trail().describe(phrase(rollback) + " after aborting " + aborted(aborts));
                request.trail().progressed();
            }
            throw aborts.mentionedIn(refusal);
        }
    }

    private Answer revert(
            ApiRequest request,
            Params params,
            WriteHeaders headers,
            Bytes content,
            JsonObject body,
            Rollback rollback,
            RolloutAborts aborts) {
        long startNanos = agreements.nanos().getAsLong();
        var attempts = new ChangeAttempts(agreements, request, headers, content, params.timeout());
        var notes = new RollbackNotes(request, rollback, aborts);
        var scope = new ConfigScope(body.has("prefix"), rollback.range().start());
        var release = new ComputedRelease(agreements, attempts, scope, read -> {
            List<ConfigChange> changes = rollback.changes(new Planning(request, read));
            notes.collect(read, changes);
            return changes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ReleaseBody.read(request, body, changes)
                            .restoring(rollback.revision())
                            .proposal(request, params, Optional.empty()));
        });
        return switch (release.commit(params)) {
            case ComputedRelease.Ending.Unchanged(long revision, boolean replayed) -> {
                request.trail().describe(phrase(rollback) + effects(List.of(), aborts));
                JsonWriter json = new JsonWriter(64).object();
                ConfigChanges.paths(json, List.of());
                (replayed ? notes.ofReplay(attempts, List.of()) : notes).write(json);
                Answer answer = Answer.json(
                                200, json.name("revision").number(revision).end())
                        .revision(revision);
                yield replayed ? answer.header(Outcomes.REPLAY, "true") : answer;
            }
            case ComputedRelease.Ending.Released(ConfigChanges.Agreed agreed, List<ConfigChange> changes) -> {
                request.trail().describe(phrase(rollback) + effects(changes, aborts));
                List<ConfigChange> visible = changes.stream()
                        .filter(change -> request.caller().may(Need.of(Verb.READ, AccessKind.CONFIG, change.path())))
                        .toList();
                RollbackNotes shown = agreed.replayed() ? notes.ofReplay(attempts, changes) : notes;
                ConfigChanges.Agreed last = new RollbackTies(
                                agreements,
                                request,
                                params,
                                rollback,
                                scope,
                                ReleaseBody.comment(body),
                                headers,
                                content,
                                startNanos)
                        .resolve(attempts, agreed, shown::add);
                yield ConfigReleaseResource.answer(last, visible, shown::write);
            }
        };
    }

    private static String phrase(Rollback rollback) {
        String scope = rollback.scope().isEmpty() ? "the configuration" : AuditText.name(rollback.scope());
        return "roll back " + scope + " to revision " + rollback.revision();
    }

    private static String effects(List<ConfigChange> changes, RolloutAborts aborts) {
        return ", changing " + (changes.isEmpty() ? "no value" : ConfigPhrases.valuesOf(changes))
                + (aborts.done().isEmpty() ? "" : " and aborting " + aborted(aborts));
    }

    private static String aborted(RolloutAborts aborts) {
        return AuditText.list(aborts.done().stream()
                .map(rollout -> "roll-out " + rollout.id())
                .toList());
    }
}
