package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.plan;
import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stage that no client read pauses a roll-out that stops on silence. */
final class UnreadStageTest {
    private static final Audience ZONE_A = new Audience(100, List.of("zone=a"));
    private static final Audience ZONE_B = new Audience(100, List.of("zone=b"));
    private static final Audience EVERYBODY = new Audience(100, List.of());

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();
    private long id;

    private void upgrade() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
    }

    private void begin(RolloutPlan plan) {
        tick();
        Outcome outcome = script.run(new RolloutCommand.ProposeRollout(release(put("a", "1")), plan));
        id = assertInstanceOf(Outcome.Proposed.class, outcome).proposal();
    }

    private void tick() {
        script.clockMillis += 2_000;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
    }

    private Rollout rollout() {
        return Rollouts.find(script.map, id).orElseThrow();
    }

    private String afterTick() {
        tick();
        return rollout().state() + " " + rollout().begun().size();
    }

    private void readAndApply(String client) {
        long since = rollout().begun().getLast().revision();
        script.run(new RolloutCommand.NoteReaders(id, since, List.of(client)));
        script.run(new ConfigCommand.ReportConfig(client, ConfigScope.path(Key.of("a")), since, true, ""));
    }

    private void goOn() {
        script.run(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.CONTINUE, ""));
    }

    @Test
    void eachUnreadStagePausesOnceAndSaysWhy() {
        upgrade();
        begin(plan(1, ZONE_A, ZONE_B));
        assertEquals("PAUSED 1", afterTick());
        assertTrue(
                rollout().reason().startsWith("no client read stage 1"),
                rollout().reason());
        assertEquals("PAUSED 1", afterTick());

        goOn();
        assertEquals("RUNNING 2", afterTick());
        assertEquals("PAUSED 2", afterTick());
        goOn();
        assertEquals("FINISHED 2", afterTick());
    }

    @Test
    void theReadersOfAnEarlierStageDoNotHideAWrongLabel() {
        upgrade();
        begin(plan(1, ZONE_A, ZONE_B));
        readAndApply("web-1");
        assertEquals("RUNNING 2", afterTick());
        assertEquals("PAUSED 2", afterTick());
    }

    @Test
    void aStageThatIncludesAnEarlierReaderWasRead() {
        upgrade();
        begin(plan(1, ZONE_A, EVERYBODY));
        readAndApply("web-1");
        assertEquals("RUNNING 2", afterTick());
        assertEquals("FINISHED 2", afterTick());
    }

    @Test
    void aLabelThatNoClientHasPausesEvenWithoutSilent() {
        upgrade();
        begin(plan(0, ZONE_A));
        assertEquals("PAUSED 1", afterTick());
        assertTrue(rollout().reason().contains("(zone=a)"), rollout().reason());
    }

    @Test
    void aStageThatRepeatsTheLabelsOfAnEarlierReaderWasRead() {
        upgrade();
        begin(plan(0, ZONE_A, ZONE_A));
        readAndApply("web-1");
        assertEquals("RUNNING 2", afterTick());
        assertEquals("FINISHED 2", afterTick());
    }

    @Test
    void belowLevel9AnUnreadStageEndsWithoutSilent() {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_TRIALS - 1));
        begin(plan(0, ZONE_A));
        assertEquals("FINISHED 1", afterTick());
    }

    @Test
    void duringAnUpgradeAnUnreadStageEndsAsOnTheOlderNodes() {
        begin(plan(1, ZONE_A));
        assertEquals("FINISHED 1", afterTick());
    }

    @Test
    void forgettingAnOldRolloutLeavesALaterOneOfTheSamePathAlone() {
        upgrade();
        begin(plan(0, ZONE_A));
        script.run(new RolloutCommand.SteerRollout(id, RolloutCommand.Wish.ABORT, ""));
        begin(plan(0, EVERYBODY));
        for (int i = 0; i < Limits.ROLLOUTS_KEPT_MAX; i++) {
            script.run(new RolloutCommand.ProposeRollout(release(put("p" + i, "1")), plan(0, ZONE_A)));
            script.run(new RolloutCommand.SteerRollout(
                    Rollouts.underWay(script.map).getLast(), RolloutCommand.Wish.ABORT, ""));
        }
        assertEquals("FINISHED 1", afterTick());
        assertTrue(script.map
                .liveAt(Keyspace.CONFIG, Key.of("a"), script.revision())
                .isPresent());
    }
}
