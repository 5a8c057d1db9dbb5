package dev.parley.http.api.plan;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.ReleaseTerms;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.intent.Rollback;
import dev.parley.coordination.config.intent.RolledBack;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.config.ChangeJson;
import dev.parley.http.api.config.ChangeProblems;
import dev.parley.http.api.config.ChangeRequests;
import dev.parley.http.api.config.ConfigPhrases;
import dev.parley.http.api.config.ConfigReleaseResource;
import dev.parley.http.api.config.ConfigResource;
import dev.parley.http.api.config.ReleaseBody;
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
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Rollout;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** {@code /v1/config-rollbacks}: gives a path or prefix the values of an earlier revision, and can abort the roll-outs within it. */
public final class ConfigRollbackResource implements Resource {
    private static final String ABORT_ROLLOUTS = "abort_rollouts";
    private static final List<String> FIELDS = Stream.concat(
                    IntentReader.ROLLBACK_FIELDS.stream(), Stream.of("comment", "unchanged", ABORT_ROLLOUTS))
            .toList();

    private final ConfigService service;

    public ConfigRollbackResource(ConfigService service) {
        this.service = service;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.conditional("/v1/config-rollbacks", RouteRights.some(AccessKind.CONFIG), AuditClass.CONTROL)
                        .post("roll back the configuration", this::rollBack));
    }

    private Answer rollBack(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        Params params = request.params(ConfigResource.WRITE_PARAMETERS);
        WriteHeaders headers = WriteHeaders.of(request);
        Bytes content = request.body(JsonObject.BODY_BYTES_MAX);
        JsonObject body = JsonObject.read(request, content, fields -> fields.only(FIELDS));
        Rollback rollback = IntentReader.rollbackAmong(body);
        ReleaseTerms terms = ReleaseBody.terms(request, params, body);
        boolean abortsRollouts = body.flag(ABORT_ROLLOUTS);
        request.trail().describe(phrase(rollback));
        request.trail().quote(terms.comment());
        ChangeContext context = ChangeRequests.context(request, headers, content, params.timeout());
        switch (service.rollBack(context, rollback, terms, abortsRollouts)) {
            case ChangeResult.Done<RolledBack>(RolledBack done) -> {
                request.trail().describe(phrase(rollback) + effects(done.changes(), done.aborted()));
                return answer(request.caller(), done);
            }
            case ChangeResult.Refused<RolledBack>(ChangeRefusal refusal) -> {
                if (refusal instanceof ChangeRefusal.AfterAborts partial) {
                    request.trail().describe(phrase(rollback) + " after aborting " + aborted(partial.aborted()));
                    request.trail().progressed();
                } else {
                    request.trail().describe(phrase(rollback));
                }
                throw ChangeProblems.of(request.caller(), refusal);
            }
        }
    }

    private static Answer answer(Caller caller, RolledBack done) {
        if (done.release().isPresent()) {
            List<ConfigChange> visible = done.changes().stream()
                    .filter(change -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, change.path())))
                    .toList();
            return ConfigReleaseResource.answer(done.release().get(), visible, json -> writeNotes(json, caller, done));
        }
        JsonWriter json = new JsonWriter(64).object();
        ChangeJson.paths(json, List.of());
        writeNotes(json, caller, done);
        json.name("revision").number(done.revision()).end();
        Answer answer = Answer.json(200, json).revision(done.revision());
        return done.replayed() ? answer.header(Outcomes.REPLAY, "true") : answer;
    }

    private static void writeNotes(JsonWriter json, Caller caller, RolledBack done) {
        if (!done.rollouts().all().isEmpty()) {
            new PlanJson(json, caller).writeRollouts(done.rollouts());
        }
        List<PlanWarning> warnings = new ArrayList<>(done.warnings());
        done.openTie()
                .ifPresent(tie -> warnings.add(tie.warning(
                        refusal -> ChangeProblems.of(caller, refusal).detail())));
        ChangeJson.warningsIfAny(json, warnings);
    }

    private static String phrase(Rollback rollback) {
        String scope = rollback.scope().isEmpty() ? "the configuration" : AuditText.name(rollback.scope());
        return "roll back " + scope + " to revision " + rollback.revision();
    }

    private static String effects(List<ConfigChange> changes, List<Rollout> aborts) {
        return ", changing " + (changes.isEmpty() ? "no value" : ConfigPhrases.valuesOf(changes))
                + (aborts.isEmpty() ? "" : " and aborting " + aborted(aborts));
    }

    private static String aborted(List<Rollout> aborts) {
        return AuditText.list(
                aborts.stream().map(rollout -> "roll-out " + rollout.id()).toList());
    }
}
