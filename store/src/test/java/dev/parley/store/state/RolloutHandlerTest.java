package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version.Live;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.ClientMap;
import dev.parley.store.rollout.ConfigClient;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.rollout.RolloutPlan.Stage;
import dev.parley.store.rollout.RolloutPlan.Threshold;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.Rollout.State;
import dev.parley.store.view.Rollouts;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the model of many clients does not reach: limits, backups, and reports that come before the reading is known. */
final class RolloutHandlerTest {
    private static final ConfigClient ZONE_A = new ConfigClient("web-1", List.of("zone=a"));

    private final StateScript script = new StateScript();

    RolloutHandlerTest() {
        script.lead();
    }

    private static Propose proposal(String path, String json) {
        var change = new ConfigChange(Key.of(path), Optional.of(Bytes.utf8(json)));
        return new Propose(List.of(change), new Propose.Quorum.Majority(), Precondition.NONE, "", 5_000);
    }

    private Outcome begin(String path, String json) {
        return begin(path, json, Duration.ofHours(1));
    }

    private Outcome begin(String path, String json, Duration length) {
        Stage stage = new Stage(new Audience(100, List.of("zone=a")), length);
        RolloutPlan plan = new RolloutPlan(List.of(stage), new Threshold(1, false), Threshold.NONE);
        return script.run(new RolloutCommand.ProposeRollout(proposal(path, json), plan));
    }

    private long begun(String path, String json) {
        return begun(path, json, Duration.ofHours(1));
    }

    private long begun(String path, String json, Duration length) {
        return assertInstanceOf(Outcome.Proposed.class, begin(path, json, length))
                .proposal();
    }

    private void abort(long id) {
        script.run(new RolloutCommand.SteerRollout(id, Wish.ABORT, ""));
    }

    private ClientMap seen() {
        return new ClientMap(script.map, ZONE_A, ClientMap.Reader.NOBODY);
    }

    private State state(long id) {
        return Rollouts.find(script.map, id).orElseThrow().state();
    }

    private void report(String client, long revision) {
        script.run(new ConfigCommand.ReportConfig(client, ConfigScope.path(Key.of("a")), revision, false, "no"));
    }

    @Test
    void aBackupThatBeginsAClusterGivesEveryClientItsFormerValueBack() {
        script.run(proposal("a", "1"));
        long id = begun("a", "2");
        WatchCursor watch =
                new WatchCursor(new Watch(Keyspace.CONFIG, KeyRange.ALL, Watch.Filter.ALL), script.revision() + 1);

        long restored = RestoreCleanup.begin(script.map);

        assertInstanceOf(WatchCursor.Step.Passed.class, watch.step(seen(), restored)); // over the gap
        assertEquals(new WatchCursor.Step.Changed(restored, List.of(Key.of("a"))), watch.step(seen(), restored));
        Live value = seen().liveAt(Keyspace.CONFIG, Key.of("a"), restored).orElseThrow();
        assertEquals("1", ConfigEntry.of(value).json().utf8());
        assertEquals(State.ABORTED, state(id));
        assertEquals(List.of(), Rollouts.underWay(script.map));
    }

    @Test
    void aWatchThatPassesOverAStageDoesNotMakeItsClientAReader() {
        long id = begun("a", "2");
        List<Long> read = new ArrayList<>();
        ClientMap map = new ClientMap(script.map, ZONE_A, (rollout, client, since) -> read.add(rollout));

        assertEquals(
                script.revision(), map.revision(script.revision()).orElseThrow().revision());
        assertEquals(List.of(), read);

        Live value = map.liveAt(Keyspace.CONFIG, Key.of("a"), script.revision()).orElseThrow();
        assertEquals("2", ConfigEntry.of(value).json().utf8());
        assertEquals(List.of(id), read);
    }

    /** The leader ticks every 8 s while nothing happens. */
    @Test
    void aStageIsNotShorterBecauseTheLastTickIsLongAgo() {
        long epoch = script.index;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
        script.clockMillis += 7_000;
        long id = begun("a", "2", Duration.ofSeconds(3));
        script.clockMillis += 2_900;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
        assertEquals(State.RUNNING, state(id));
        script.clockMillis += 100;
        script.run(new LeaderCommand.Tick(epoch, script.clockMillis));
        assertEquals(State.FINISHED, state(id));
    }

    @Test
    void aRejectionCountsThatComesBeforeTheReadingIsKnown() {
        long id = begun("a", "2");
        long since = script.revision();
        report("web-1", since + 5); // more than there is: refused
        script.run(StateScript.put("k", "v"));
        report("web-1", script.revision()); // not the revision of a stage, and nothing tells its labels
        assertEquals(State.RUNNING, state(id));

        script.run(new RolloutCommand.NoteReaders(id, since, List.of("web-1")));

        assertEquals(State.STOPPED, state(id));
    }

    @Test
    void whoeverRejectsAnOlderRevisionStopsNothing() {
        script.run(proposal("a", "1"));
        long old = script.revision();
        long id = begun("a", "2");
        script.run(new RolloutCommand.NoteReaders(id, script.revision(), List.of("web-1")));
        report("web-1", old);
        report("web-2", old);
        assertEquals(State.RUNNING, state(id));
        report("web-1", old + 2);
        assertEquals(State.STOPPED, state(id));
    }

    @Test
    void aPathThatWasTakenBackTooOftenMustChangeForAllFirst() {
        for (int i = 0; i < Limits.TAKEN_BACK_MAX; i++) {
            abort(begun("a", "2"));
        }
        assertEquals(new Outcome.LimitReached("rollouts-taken-back", Limits.TAKEN_BACK_MAX), begin("a", "2"));
        script.run(proposal("a", "3"));
        abort(begun("a", "2"));
    }

    @Test
    void theOldestThatEndedGoesWithWhatItLeftOfPathsThatDoNotExist() {
        long first = begun("gone", "1");
        script.run(new RolloutCommand.NoteReaders(first, script.revision(), List.of("web-1")));
        abort(first);
        for (int i = 1; i < Limits.ROLLOUTS_KEPT_MAX; i++) {
            abort(begun("p" + i, "1"));
        }
        assertTrue(script.map
                .liveAt(Keyspace.CONFIG_TRAIL, Key.of("gone"), Long.MAX_VALUE)
                .isPresent());
        abort(begun("p", "1"));
        assertEquals(Optional.empty(), Rollouts.find(script.map, first));
        assertEquals(Optional.empty(), Rollouts.reader(script.map, first, "web-1"));
        assertEquals(Optional.empty(), script.map.liveAt(Keyspace.CONFIG_TRAIL, Key.of("gone"), Long.MAX_VALUE));
    }
}
