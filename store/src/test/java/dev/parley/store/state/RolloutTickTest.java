package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.Rollouts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many roll-outs that are due at the same tick. */
final class RolloutTickTest {
    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private void raise(int level) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
        tick();
    }

    private void tick() {
        script.clockMillis += 1_000;
        assertInstanceOf(Outcome.Done.class, script.run(new LeaderCommand.Tick(epoch, script.clockMillis)));
    }

    /** The comment is stored with each path, and makes a few paths as heavy as half a tick's work. */
    private long begin(String application, boolean isHeavy) {
        List<ConfigCommand.ConfigChange> changes = IntStream.range(0, isHeavy ? RolloutTick.WORK_MAX / 2 / 8 : 1)
                .mapToObj(i -> put(application + "/prod/p" + i, "1"))
                .toList();
        var proposal = new ConfigCommand.Propose(
                changes,
                new ConfigCommand.Propose.Quorum.Majority(),
                Command.Precondition.NONE,
                "c".repeat(7 << 10),
                5_000);
        var plan = ConfigProposalFixtures.plan(0, new Audience(100, List.of()));
        return ((Outcome.Proposed) script.run(new RolloutCommand.ProposeRollout(proposal, plan))).proposal();
    }

    private int underWay() {
        return Rollouts.underWay(script.map).size();
    }

    private State stateOf(long id) {
        return Rollouts.find(script.map, id).orElseThrow().state();
    }

    @Test
    void heavyRolloutsAreSpreadOverSeveralTicks() {
        raise(EntryCodec.FORMAT_LEVEL);
        IntStream.range(0, 5).forEach(i -> begin("app" + i, true));
        for (int left : List.of(3, 1, 0)) {
            tick();
            assertEquals(left, underWay());
        }
    }

    @Test
    void lightRolloutsAllEndInOneTick() {
        raise(EntryCodec.FORMAT_LEVEL);
        IntStream.range(0, CountedLimit.ROLLOUTS.max()).forEach(i -> begin("app" + i, false));
        tick();
        assertEquals(0, underWay());
    }

    @Test
    void rolloutsThatWaitForReportsDoNotStarveALaterOne() {
        raise(EntryCodec.FORMAT_LEVEL);
        List<Long> waiting = List.of(begin("a", true), begin("b", true));
        for (long id : waiting) {
            long age = ClusterClock.ageMillis(script.map);
            script.run(new RolloutCommand.ReportTrial(id, script.revision(), "c", "s", TrialStatus.TRYING, "", age));
        }
        long later = begin("c", false);
        tick();
        assertEquals(State.RUNNING, stateOf(later));
        tick();
        assertEquals(State.FINISHED, stateOf(later));
        assertEquals(waiting, Rollouts.underWay(script.map));
    }

    @Test
    void theFormerLevelEndsAllInOneTick() {
        raise(EntryCodec.LEVEL_OF_BOUNDED_WORK - 1);
        IntStream.range(0, 3).forEach(i -> begin("app" + i, true));
        tick();
        assertEquals(0, underWay());
        assertEquals(0, script.map.count(Keyspace.CONFIG_ROLLOUT_PATHS, KeyRange.ALL, script.revision()));
    }

    @Test
    void aRolloutFromBeforeTheUpgradeFinishes() {
        raise(EntryCodec.LEVEL_OF_BOUNDED_WORK - 1);
        long id = begin("old", false);
        raise(EntryCodec.FORMAT_LEVEL);
        assertEquals(State.FINISHED, stateOf(id));
        assertTrue(script.map
                .liveAt(Keyspace.CONFIG, Key.of("old/prod/p0"), script.revision())
                .isPresent());
    }
}
