package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds proposals for tests of the state machine. */
final class ConfigProposalFixtures {
    private ConfigProposalFixtures() {}

    static ConfigChange put(String path, String json) {
        return new ConfigChange(Key.of(path), Optional.of(Bytes.utf8(json)));
    }

    static ConfigChange delete(String path) {
        return new ConfigChange(Key.of(path), Optional.empty());
    }

    static Propose release(ConfigChange... changes) {
        return new Propose(List.of(changes), new Propose.Quorum.Majority(), Command.Precondition.NONE, "why", 5_000);
    }

    static ConfigCommand.ProposeIfUnchanged ifUnchanged(String prefix, long since, ConfigChange... changes) {
        return new ConfigCommand.ProposeIfUnchanged(
                release(changes), Optional.empty(), new UnchangedSince(List.of(Bytes.utf8(prefix)), since));
    }

    /** Stages of one second. The roll-out stops at the first rejection, and at {@code silent} silent clients unless that is 0. */
    static RolloutPlan plan(int silent, Audience... audiences) {
        return new RolloutPlan(
                Stream.of(audiences)
                        .map(audience -> new RolloutPlan.Stage(audience, Duration.ofSeconds(1)))
                        .toList(),
                new RolloutPlan.Threshold(1, false),
                new RolloutPlan.Threshold(silent, false));
    }
}
