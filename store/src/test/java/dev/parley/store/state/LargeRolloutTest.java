package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A roll-out to more clients than it counts. */
final class LargeRolloutTest {
    private static final Key PATH = Key.of("a");

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private long id;

    private void beginWithFullCount(int level, Threshold rejected) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
        var change = new ConfigChange(PATH, Optional.of(Bytes.utf8("1")));
        var proposal = new Propose(List.of(change), new Propose.Quorum.Majority(), Precondition.NONE, "", 5_000);
        var stage = new Stage(new Audience(100, List.of()), Duration.ofHours(1));
        var plan = new RolloutPlan(List.of(stage), rejected, Threshold.NONE);
        Outcome outcome = script.run(new RolloutCommand.ProposeRollout(proposal, plan));
        id = assertInstanceOf(Outcome.Proposed.class, outcome).proposal();
        long since = script.revision();
        for (int client = 0; client < Limits.ROLLOUT_CLIENTS_MAX; client++) {
            script.run(new RolloutCommand.NoteReaders(id, since, List.of("early-" + client)));
        }
    }

    private State stateAfterReport(String client, boolean applied) {
        script.run(new ConfigCommand.ReportConfig(client, ConfigScope.path(PATH), script.revision(), applied, ""));
        return Rollouts.find(script.map, id).orElseThrow().state();
    }

    private long counted() {
        return Rollouts.tally(script.map, id).readers();
    }

    @Test
    void rejectionsByClientsBeyondTheLimitStopIt() {
        beginWithFullCount(EntryCodec.FORMAT_LEVEL, new Threshold(2, false));
        assertEquals(State.RUNNING, stateAfterReport("late-0", true));
        assertEquals(Limits.ROLLOUT_CLIENTS_MAX, counted());
        assertEquals(State.RUNNING, stateAfterReport("late-1", false));
        assertEquals(State.STOPPED, stateAfterReport("late-2", false));
    }

    @Test
    void aPercentageStaysWithTheClientsThatAreCounted() {
        beginWithFullCount(EntryCodec.FORMAT_LEVEL, new Threshold(20, true));
        assertEquals(State.RUNNING, stateAfterReport("late-1", false));
        assertEquals(Limits.ROLLOUT_CLIENTS_MAX, counted());
    }

    /** Nodes of earlier releases apply the same log, and must reach the same state. */
    @Test
    void theyAreIgnoredUntilAllNodesAreUpgraded() {
        beginWithFullCount(EntryCodec.LEVEL_OF_LATE_REJECTIONS - 1, new Threshold(1, false));
        assertEquals(State.RUNNING, stateAfterReport("late-1", false));
    }
}
