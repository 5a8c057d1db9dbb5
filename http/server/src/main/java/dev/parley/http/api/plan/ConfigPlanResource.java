package dev.parley.http.api.plan;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.edit.ChangeSource;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanRefusal;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.edit.Promotion;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.config.ChangeEffect;
import dev.parley.http.api.config.ConfigChanges;
import dev.parley.http.api.config.DryRun;
import dev.parley.http.api.config.ReleaseBody;
import dev.parley.http.api.config.ResultWarnings;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.rollout.RolloutBody;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.Resource;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.audit.AuditClass;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.turns.Turns;
import io.javalin.http.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * {@code /v1/config-plans}: says what a change would do, and changes nothing. Each kind of change only decides on its entries, as a
 * {@link Draft}. The checks, the effect, the obstacles and the warnings then follow from those entries in the same way for all kinds.
 */
public final class ConfigPlanResource implements Resource {
    private static final List<String> KINDS = List.of(
            "changes", "set", "edit", "assign", "apply", "promote", "undo", "rollback", "rename", "remove", "review");
    private static final List<String> ROLLOUT_FIELDS = List.of("stages", "stop_when", "healthy", "untried");
    private static final List<String> RELEASE_FIELDS = List.of("changes", "unchanged", "restores");

    private final ConfigChanges changes;
    private final SecretCopies secrets;

    public ConfigPlanResource(ConfigChanges changes, SecretCopies secrets) {
        this.changes = changes;
        this.secrets = secrets;
    }

    @Override
    public List<Route> routes() {
        return List.of(Route.conditional("/v1/config-plans", RouteRights.ANY_USER, AuditClass.PLANS)
                .fencing(Route.Fencing.NEEDLESS)
                .post("preview a change of the configuration", this::plan));
    }

    private Answer plan(Context ctx) {
        ApiRequest request = ApiRequest.of(ctx);
        if (!request.caller().may(new Need.Somewhere(Verb.WRITE, AccessKind.CONFIG))) {
            request.caller().require(new Need.Somewhere(Verb.READ, AccessKind.CONFIG));
        }
        Params params = request.params(List.of("timeout", UnsealGuard.PARAMETER, ChangeEffect.VALUES));
        JsonObject body = JsonObject.read(request, request.body(JsonObject.BODY_BYTES_MAX), Function.identity());
        String kind = kindOf(body);
        try (OpenRead read = new ReadLevel(false, 0, Optional.empty(), params.timeout()).open(request.replica())) {
            Turns.take();
            var planning = new Planning(request, read);
            JsonWriter json = new JsonWriter(1 << 10, request.heap()).object();
            json.name("revision").number(read.revision());
            if (kind.equals("review")) {
                new ReviewPlan(planning, changes.censuses().directory(), changes.nanos())
                        .write(json, body.requiredText(kind), params);
            } else if (kind.equals("apply") && body.object(kind).flag(ApplyFiles.COMPARE_ONLY)) {
                ApplyFiles.read(body.object(kind)).writeComparison(json, planning);
            } else {
                write(json, planning, params, body, draft(planning, kind, body));
            }
            return Answer.json(200, json.end()).revision(read.revision());
        } catch (UnrepresentableConfig tooLarge) {
            throw Problem.of(ProblemType.ANSWER_TOO_LARGE, "The change cannot be planned. " + tooLarge.sentence());
        } catch (PlanRefusal refusal) {
            String detail = String.valueOf(refusal.getMessage());
            throw switch (refusal.reason()) {
                case UNKNOWN_NAME -> Problem.field("/promote/names", detail);
                case PATH_CONFLICT -> Problem.of(ProblemType.PATH_CONFLICT, detail);
                case TOO_LARGE -> Problem.of(ProblemType.BODY_TOO_LARGE, "/apply", detail);
                case WOULD_UNSEAL -> Problem.of(ProblemType.WOULD_UNSEAL, detail);
            };
        }
    }

    private static String kindOf(JsonObject body) {
        body.only(Stream.of(KINDS, RELEASE_FIELDS, ROLLOUT_FIELDS)
                .flatMap(List::stream)
                .distinct()
                .toList());
        List<String> named = KINDS.stream().filter(body::has).toList();
        if (named.size() != 1) {
            throw Problem.field("/changes", "Specify exactly one of " + String.join(", ", KINDS) + ".");
        }
        List<String> own = named.contains("changes") ? RELEASE_FIELDS : named;
        body.only(
                named.contains("review")
                        ? own
                        : Stream.concat(own.stream(), ROLLOUT_FIELDS.stream()).toList());
        return named.getFirst();
    }

    private Draft draft(Planning planning, String kind, JsonObject body) {
        return switch (kind) {
            case "set" -> SetEntry.read(body.object(kind)).draft(planning);
            case "edit" -> EditEntries.read(planning, body.object(kind)).draft(planning);
            case "assign" -> AssignValues.read(body.object(kind)).draft(planning);
            case "apply" -> ApplyFiles.read(body.object(kind)).draft(planning);
            case "promote" -> Promote.read(body.object(kind)).draft(planning, secrets);
            case "undo" -> Undo.read(body.object(kind)).draft(planning);
            case "rollback" ->
                Rollback.read(body.object(kind).only(Rollback.FIELDS)).draft(planning);
            case "rename" -> WholeApplication.rename(planning, body.object(kind), secrets);
            case "remove" -> WholeApplication.remove(planning, body.object(kind));
            default -> Draft.ofEdit(ReleaseBody.read(planning.request(), body).changes());
        };
    }

    private void write(JsonWriter json, Planning planning, Params params, JsonObject body, Draft draft) {
        var lists = new PlanJson(planning, json);
        Stream<String> scope =
                Stream.concat(draft.guarded().stream(), draft.changes().stream().map(change -> change.path()
                        .toString()));
        var rollouts = RolloutList.of(planning, scope.toList(), draft.rolledBack());
        List<PlanWarning> warnings = new ArrayList<>(draft.warnings());
        boolean isBlind = isBlind(planning, body, draft);
        if (!draft.changes().isEmpty()) {
            ReleaseBody release = releaseOf(planning, body, draft);
            var effect = new ResultWarnings(planning.request(), draft.changes(), sourceOf(planning, body));
            if (isBlind) {
                warnings.addAll(effect.previewBlindly(json, planning.read()));
            } else {
                check(json, planning, params, body, release, rollouts.abortedIds());
                warnings.addAll(effect.preview(json, planning.read(), Occasion.PLAN));
            }
            lists.writeRelease(release, restores(body, draft));
        }
        if (!draft.comment().isEmpty()) {
            json.name("comment").text(draft.comment());
        }
        if (draft.origin() instanceof Draft.Origin.Promoted(Promotion.Result promotion)) {
            lists.writePromotion(promotion);
        } else {
            lists.writeEntries(isBlind ? List.of() : draft.changes());
        }
        rollouts.write(json, planning.caller());
        ResultWarnings.write(json, warnings);
    }

    private static ChangeSource sourceOf(Planning planning, JsonObject body) {
        return switch (kindOf(body)) {
            case "apply", "promote" -> ChangeSource.FILES;
            case "undo", "rollback", "rename", "remove" -> ChangeSource.STORED;
            default -> ReleaseBody.sourceOf(planning.request(), body);
        };
    }

    /** A script that may only write can plan its entries without being refused, and learns nothing from that plan. */
    private static boolean isBlind(Planning planning, JsonObject body, Draft draft) {
        List<Key> paths = draft.changes().stream().map(ConfigChange::path).toList();
        if (paths.stream().allMatch(planning::mayRead)
                || Stream.of("changes", "set", "edit", "assign").noneMatch(body::has)) {
            return false;
        }
        paths.forEach(path -> planning.caller().require(Need.of(Verb.WRITE, AccessKind.CONFIG, path)));
        return true;
    }

    private static Optional<Long> restores(JsonObject body, Draft draft) {
        return draft.origin() instanceof Draft.Origin.Restore restore
                ? Optional.of(restore.revision()).filter(revision -> revision > 0)
                : body.number("restores", 1, Numbers.MAX);
    }

    private static ReleaseBody releaseOf(Planning planning, JsonObject body, Draft draft) {
        if (body.has("changes")) {
            return ReleaseBody.read(planning.request(), body).restoring(body);
        }
        ReleaseBody release = ReleaseBody.of(planning.request(), draft.changes(), "");
        if (!draft.guarded().isEmpty()) {
            release = release.onlyIf(new UnchangedSince(
                    draft.guarded().stream().map(Bytes::utf8).toList(),
                    planning.read().revision()));
        }
        return restores(body, draft).map(release::restoring).orElse(release);
    }

    private void check(
            JsonWriter json,
            Planning planning,
            Params params,
            JsonObject body,
            ReleaseBody release,
            Set<Long> aborted) {
        ApiRequest request = planning.request();
        Optional<RolloutPlan> stages = ROLLOUT_FIELDS.stream().noneMatch(body::has)
                ? Optional.empty()
                : Optional.of(RolloutBody.plan(
                        body,
                        () -> RolloutBody.defaultStages(
                                request, params.timeout(), release.changes(), Optional.empty())));
        ConfigProposer.Request change = release.proposal(request, params, stages);
        var dryRun = new DryRun(changes, request);
        dryRun.requireAllowed(change);
        dryRun.describe(
                json,
                planning.read(),
                change,
                body.texts("untried", Limits.LABELS_MAX),
                params.flag(ChangeEffect.VALUES) ? DryRun.Detail.VALUES : DryRun.Detail.EFFECT,
                aborted);
        if (stages.isEmpty()) {
            ProtectionCheck.ofPaths(planning.read().view(), planning.read().revision(), change.paths())
                    .defaultStages()
                    .ifPresent(defaults -> ConfigJson.stages(json, "stages", defaults, List.of()));
        }
    }
}
