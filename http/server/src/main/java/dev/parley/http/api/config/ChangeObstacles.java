package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.ProtectionAnswers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.CommandNeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the {@code obstacles} of a dry run or a refusal: why the caller could not make the change now, although the change is valid. */
public final class ChangeObstacles {
    private static final String SUGGESTED_STAGES = "suggested_stages";

    private ChangeObstacles() {}

    private record Obstacle(ProblemType problem, String type, Key path, Outcome.Restricted refusal) {}

    static void write(
            JsonWriter json, Caller caller, OpenRead read, ConfigProposer.Request change, Optional<Census> census) {
        json.name("obstacles").array();
        firstForbidden(caller, change.paths(), change).ifPresent(path -> write(json, "permission-denied", path));
        ProtectionCheck check = protections(read, change, census);
        List<Obstacle> restrictions = find(caller, check, change);
        if (!restrictions.isEmpty()
                && RollbackClaim.verify(caller, read, change).passesProtections()) {
            json.endArray().name("overridden").array();
        }
        restrictions.forEach(obstacle -> write(json, obstacle.type(), obstacle.path()));
        json.endArray();
        if (restrictions.stream().anyMatch(obstacle -> obstacle.problem() == ProblemType.NEEDS_ROLLOUT)) {
            ConfigJson.stages(json, SUGGESTED_STAGES, check.suggestedStages(), List.of());
        }
    }

    /** Adds stages that all protections accept to the refusal of a change that needs a roll-out, in the members that a plan has. */
    public static Problem withStages(Problem refusal, ProtectionCheck check) {
        List<RolloutPlan.Stage> suggested = check.suggestedStages();
        Optional<List<RolloutPlan.Stage>> defaults = check.defaultStages();
        return refusal.with(json -> {
            ConfigJson.stages(json, SUGGESTED_STAGES, suggested, List.of());
            defaults.ifPresent(stages -> ConfigJson.stages(json, "stages", stages, List.of()));
        });
    }

    /** Adds everything else that the change lacks to its refusal, so that one more attempt is enough. */
    static Problem explained(
            Problem refusal, ApiRequest request, ConfigProposer.Request change, Optional<Census> census) {
        if (refusal.type() == ProblemType.NOT_AN_APPROVER) {
            return ProtectionAnswers.ofUntried(refusal);
        }
        if (!Set.of(ProblemType.FROZEN, ProblemType.NEEDS_REVIEW, ProblemType.NEEDS_ROLLOUT)
                .contains(refusal.type())) {
            return refusal;
        }
        Outcomes.Asked asked = ConfigChanges.asked(request.caller(), change.command());
        try (OpenRead read = new ReadLevel(true, 0, Optional.empty(), change.timeout()).open(request.replica())) {
            ProtectionCheck check = protections(read, change, census);
            List<Obstacle> obstacles = find(request.caller(), check, change);
            String others = obstacles.stream()
                    .filter(obstacle -> obstacle.problem() != refusal.type())
                    .map(obstacle -> " " + ProtectionAnswers.requirement(obstacle.refusal(), asked))
                    .collect(Collectors.joining());
            String emptied = RollbackClaim.verify(request.caller(), read, change)
                    .emptiedLayer()
                    .map(layer -> " The incident permission does not apply, because "
                            + (layer.isEmpty() ? "the configuration" : layer)
                            + " was empty at that revision, or would be empty afterwards.")
                    .orElse("");
            Problem advised = check.planRefusal(change.plan()).isPresent() ? withStages(refusal, check) : refusal;
            return advised.withDetail(refusal.detail() + others + emptied).with(json -> {
                json.name("obstacles").array();
                for (Obstacle obstacle : obstacles) {
                    json.object().name("type").text(obstacle.type());
                    if (asked.readable().test(obstacle.path())) {
                        json.name("path").text(obstacle.path().toString());
                    }
                    json.end();
                }
                json.endArray();
            });
        } catch (Problem unavailable) {
            return refusal;
        }
    }

    private static ProtectionCheck protections(OpenRead read, ConfigProposer.Request change, Optional<Census> census) {
        return ProtectionCheck.ofPaths(read.view(), read.revision(), change.paths())
                .with(census);
    }

    private static List<Obstacle> find(Caller caller, ProtectionCheck check, ConfigProposer.Request change) {
        List<Obstacle> obstacles = new ArrayList<>();
        if (check.freezeRefusal().orElse(null) instanceof Outcome.Frozen frozen) {
            obstacles.add(new Obstacle(ProblemType.FROZEN, "frozen", frozen.path(), frozen));
        }
        if (check.approvalRefusal(caller.user(), 0).orElse(null) instanceof Outcome.NeedsReview review) {
            obstacles.add(new Obstacle(ProblemType.NEEDS_REVIEW, "needs-review", review.path(), review));
        }
        if (check.planRefusal(change.plan()).orElse(null) instanceof Outcome.NeedsRollout rollout) {
            obstacles.add(new Obstacle(ProblemType.NEEDS_ROLLOUT, "needs-rollout", rollout.path(), rollout));
        }
        return obstacles;
    }

    private static Optional<Key> firstForbidden(Caller caller, List<Key> paths, ConfigProposer.Request change) {
        return Stream.concat(
                        paths.stream().filter(path -> !caller.may(Need.of(Verb.WRITE, AccessKind.CONFIG, path))),
                        ApplicationSchemas.redefinedBy(change.changes()).stream()
                                .filter(application ->
                                        !caller.may(CommandNeeds.ofApplicationSchema(application, caller::may)))
                                .map(ApplicationSchemas::pathOf))
                .findFirst();
    }

    private static void write(JsonWriter json, String type, Key path) {
        json.object().name("type").text(type).name("path").text(path.toString()).end();
    }
}
