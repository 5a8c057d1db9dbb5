package dev.parley.http.cli.shared.client;

import dev.parley.store.view.Rollout;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Interprets the state of a roll-out in a response. All tests are false for a state that is absent, or that only a newer node knows. */
public final class RolloutStates {
    private RolloutStates() {}

    public static boolean isUnderWay(JsonNode state) {
        return matches(state, Rollout.State::isUnderWay);
    }

    public static boolean isFinished(JsonNode state) {
        return matches(state, Rollout.State.FINISHED::equals);
    }

    public static boolean isReverted(JsonNode state) {
        return matches(state, Rollout.State::isReverted);
    }

    private static boolean matches(JsonNode state, Predicate<Rollout.State> test) {
        return Stream.of(Rollout.State.values()).filter(test).anyMatch(known -> known.name()
                .equalsIgnoreCase(state.asString("")));
    }
}
