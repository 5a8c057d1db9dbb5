package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigProposer;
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
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.CommandNeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the {@code obstacles} of a dry run or a refusal: why the caller could not make the change now, although the change is valid. */
final class ChangeObstacles {
    private ChangeObstacles() {}

    private record Obstacle(ProblemType problem, String type, Key path, Outcome.Restricted refusal) {}

    static void write(
            JsonWriter json, Caller caller, OpenRead read, ConfigProposer.Request change, Optional<Census> census) {
        json.name("obstacles").array();
        firstForbidden(caller, change.paths(), change).ifPresent(path -> write(json, "permission-denied", path));
        List<Obstacle> restrictions = find(caller, read, change, census);
        if (!restrictions.isEmpty()
                && RollbackClaim.verify(caller, read, change).passesProtections()) {
            json.endArray().name("overridden").array();
        }
        restrictions.forEach(obstacle -> write(json, obstacle.type(), obstacle.path()));
        json.endArray();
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
            List<Obstacle> obstacles = find(request.caller(), read, change, census);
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
            return refusal.withDetail(refusal.detail() + others + emptied).with(json -> {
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

    private static List<Obstacle> find(
            Caller caller, OpenRead read, ConfigProposer.Request change, Optional<Census> census) {
        ProtectionCheck check = ProtectionCheck.ofPaths(read.view(), read.revision(), change.paths())
                .with(census);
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
