package dev.parley.http.api.plan;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigReleaseResource;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.config.ResultWarnings;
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
import dev.parley.http.plan.PlanWarning;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
        List<ConfigChange> changes;
        List<PlanWarning> warnings = new ArrayList<>();
        RolloutList rollouts;
        long revision;
        try (OpenRead read = newest(request, params.timeout())) {
            var planning = new Planning(request, read);
            revision = read.revision();
            changes = proposedBefore(read, headers.idempotency(request, content))
                    .orElseGet(() -> rollback.changes(planning));
            if (!changes.isEmpty() || aborts.done().isEmpty()) {
                warnings.addAll(rollback.warnings(planning, changes));
            }
            warnings.addAll(ResultWarnings.of(request, read, changes, true));
            rollouts =
                    new RolloutList(aborts.done(), rollback.rollouts(planning).all());
        }
        Consumer<JsonWriter> notes = json -> {
            if (!rollouts.all().isEmpty()) {
                rollouts.write(json, request.caller());
            }
            if (!warnings.isEmpty()) {
                ResultWarnings.write(json, warnings);
            }
        };
        String done = phrase(rollback) + effects(changes, aborts);
        if (changes.isEmpty()) {
            request.trail().describe(done);
            JsonWriter json = new JsonWriter(64).object();
            ConfigChanges.paths(json, changes);
            notes.accept(json);
            return Answer.json(200, json.name("revision").number(revision).end())
                    .revision(revision);
        }
        List<ConfigChange> visible = changes.stream()
                .filter(change -> request.caller().may(Need.of(Verb.READ, AccessKind.CONFIG, change.path())))
                .toList();
        ReleaseBody release = ReleaseBody.read(request, body, changes).restoring(rollback.revision());
        Answer answer =
                ConfigReleaseResource.agree(agreements, request, params, headers, content, release, visible, notes);
        request.trail().describe(done);
        return answer;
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

    /** Once a rollback is committed, nothing differs any more, but a repetition of its request must still get the first response. */
    private static Optional<List<ConfigChange>> proposedBefore(OpenRead read, Optional<Submission.Idempotency> sent) {
        return sent.flatMap(request -> ConfigProposals.proposedBy(read.view(), request))
                .map(ConfigProposal::changes);
    }
}
