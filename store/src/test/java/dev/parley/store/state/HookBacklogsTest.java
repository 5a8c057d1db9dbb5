package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Limits;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.LimitCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What becomes of the events that leave the cluster's list before their hooks have received them. */
final class HookBacklogsTest {
    private static final String FROZEN = "config_frozen";
    private static final String REGISTERED = "process_registered";
    private static final int LISTED = Limits.CLUSTER_EVENTS_MAX;

    private final StateScript script = new StateScript();
    private final long epoch = script.leadUpgraded();

    private void begin(int level, Access.Mode mode) {
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
        for (String user : List.of("ann", "orders")) {
            script.run(new AccessCommand.PutUser(user, List.of(Access.ROOT), ""));
        }
        as(Submission.OPERATOR, new AccessCommand.SetMode(mode.ordinal()));
    }

    private Outcome as(String user, Command command) {
        return script.run(Submission.of(command).by(user));
    }

    private void save(String user, String id, String event) {
        assertInstanceOf(Outcome.HookStored.class, as(user, new HookCommand.PutHook(id, event, "http://pager/", 0)));
    }

    /** Adds the events in one batch, and returns their sequences. */
    private List<Long> happen(String name, int count, int bytes) {
        long first = ClusterEvents.next(script.map);
        var run = new BatchContext(
                script.map, script.index, "n1", script.clockMillis, script.clockMillis, new ApplyCache());
        var field = new ClusterEvents.Field("comment", "x".repeat(bytes));
        IntStream.range(0, count).forEach(i -> run.addEvent(name, "", LivenessCommand.Origin.NONE, field));
        run.end();
        return LongStream.range(first, first + count).boxed().toList();
    }

    private Hooks.Hook hook(String id) {
        return Hooks.find(script.map, id, script.revision()).orElseThrow();
    }

    private Optional<Long> next(String id) {
        return Hooks.nextEvent(script.map, hook(id), Hooks.notified(script.map, id))
                .map(ClusterEvents.ClusterEvent::sequence);
    }

    private void confirm(String id, long sequence) {
        var notified = new LeaderCommand.HookNotified(epoch, id, hook(id).created(), sequence);
        assertInstanceOf(Outcome.Acknowledged.class, script.run(notified));
    }

    private List<Long> deliver(String id, int countMax) {
        List<Long> delivered = new ArrayList<>();
        for (Optional<Long> next = next(id); next.isPresent() && delivered.size() < countMax; next = next(id)) {
            confirm(id, next.get());
            delivered.add(next.get());
        }
        return delivered;
    }

    private long missed(String id) {
        return Hooks.missed(script.map, id).count();
    }

    private int cells(Bytes prefix) {
        List<Bytes> names = new ArrayList<>();
        script.map.cells(prefix, (name, content) -> names.add(name));
        return names.size();
    }

    private long backlogs() {
        return new LimitCheck(script.map, script.revision())
                .used(CountedLimit.HOOK_BACKLOG)
                .orElseThrow();
    }

    @ParameterizedTest
    @EnumSource(names = {"OFF", "ENFORCE"})
    void otherEventsAndOtherHooksCostAHookNothing(Access.Mode mode) {
        begin(EntryCodec.FORMAT_LEVEL, mode);
        save("ann", "pager", FROZEN);
        save("orders", "own-pager", FROZEN);
        IntStream.range(0, 20).forEach(i -> save("orders", "all-" + i, REGISTERED));
        save("ann", "inventory", REGISTERED);
        List<Long> freezes = happen(FROZEN, 3, 10);

        List<Long> registrations = happen(REGISTERED, LISTED + Limits.HOOK_BACKLOG_MAX, 10);

        assertEquals(CountedLimit.HOOK_BACKLOG.max(), backlogs());
        assertEquals(
                "orders",
                new LimitCheck(script.map, script.revision())
                        .largestHolders(CountedLimit.HOOK_BACKLOG, 1)
                        .getFirst()
                        .user());
        assertEquals(freezes, deliver("pager", 10));
        assertEquals(freezes, deliver("own-pager", 10));
        assertEquals(0, missed("inventory"));
        assertEquals(Optional.of(registrations.getFirst()), next("inventory"));
        assertTrue(missed("all-0") > 0);
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"OFF", "ENFORCE"})
    @Tag("shift-8")
    void everyWantedEventIsDeliveredInOrderOrCounted(Access.Mode mode) {
        begin(EntryCodec.FORMAT_LEVEL, mode);
        var random = new SplittableRandom(mode.ordinal());
        List<String> ids = IntStream.range(0, 9).mapToObj(i -> "h" + i).toList();
        ids.forEach(id -> save(
                random.nextInt(3) == 0 ? "ann" : "orders",
                id,
                List.of("*", FROZEN, REGISTERED).get(random.nextInt(3))));
        Map<String, Long> owed = new HashMap<>();
        for (int step = 0; step < 60; step++) {
            String name = random.nextInt(4) == 0 ? FROZEN : REGISTERED;
            long count = happen(name, random.nextInt(400), random.nextInt(5) == 0 ? 5_000 : 10)
                    .size();
            ids.stream().filter(id -> hook(id).wants(name)).forEach(id -> owed.merge(id, count, Long::sum));
            String served = ids.get(random.nextInt(ids.size()));
            owed.merge(served, (long) -deliver(served, random.nextInt(100)).size(), Long::sum);
            assertTrue(backlogs() <= CountedLimit.HOOK_BACKLOG.max());
        }

        for (String id : ids) {
            long missed = missed(id);
            assertTrue(missed > 0, "the case is too small to lose anything");
            assertEquals(owed.get(id), deliver(id, Integer.MAX_VALUE).size() + missed, id);
            assertEquals(missed, missed(id));
        }
        assertEquals(LISTED, cells(SystemKeys.EVENTS));
        assertEquals(0, cells(SystemKeys.HOOK_BACKLOGS));
    }

    @Test
    void anEventThatArrivesAfterItWasDroppedIsNotMissed() {
        begin(EntryCodec.FORMAT_LEVEL, Access.Mode.OFF);
        save("ann", "pager", FROZEN);
        long retried = happen(FROZEN, 3, 10).getFirst();
        happen(FROZEN, LISTED + Limits.HOOK_BACKLOG_MAX, 10);
        assertEquals(3, missed("pager"));

        confirm("pager", retried);

        assertEquals(2, missed("pager"));
    }

    @Test
    void savingAHookResetsItsLossesAndOwesItNoEventThatItDidNotWant() {
        begin(EntryCodec.FORMAT_LEVEL, Access.Mode.ENFORCE);
        save("ann", "pager", FROZEN);
        script.run(new RecordHookResult("pager", hook("pager").revision(), "degraded", "", 4, 1));
        assertEquals(4, missed("pager"));
        happen(REGISTERED, 10, 10);

        save("ann", "pager", "*");

        assertEquals(0, missed("pager"));
        assertEquals(Optional.empty(), next("pager"));
    }

    @Test
    void aNodesLossesCountOnceHoweverOftenTheyAreReported() {
        begin(EntryCodec.FORMAT_LEVEL, Access.Mode.ENFORCE);
        save("ann", "pager", "*");
        long revision = hook("pager").revision();
        for (int total : List.of(3, 3, 5, 4, 5)) {
            script.run(new RecordHookResult("pager", revision, "degraded", "", total, 1));
        }
        assertEquals(5, missed("pager"));

        script.run(new RecordHookResult("pager", revision, "degraded", "", 2, 2));
        assertEquals(7, missed("pager"));
        var ofOtherNode = new Hooks.Missed.NodeTotal("other", 2, 2);
        assertEquals(9, Hooks.missed(script.map, "pager").with(ofOtherNode, 0).count());
    }

    @Test
    void aBacklogEndsWithItsHookItsInterestOrItsCluster() {
        begin(EntryCodec.FORMAT_LEVEL, Access.Mode.ENFORCE);
        save("ann", "deleted", "*");
        save("ann", "changed", "*");
        List<Long> freezes = happen(FROZEN, 2, 10);
        happen(REGISTERED, LISTED + 50, 10);

        as("ann", new HookCommand.DeleteHook("deleted"));
        save("ann", "changed", FROZEN);

        assertEquals(LISTED + 2, cells(SystemKeys.EVENTS));
        assertEquals(Optional.of(freezes.getFirst()), next("changed"));
        script.run(new RecordHookResult("changed", hook("changed").revision(), "degraded", "", 1, 1));
        RestoreCleanup.begin(script.map);
        assertEquals(0, cells(SystemKeys.EVENTS) + cells(SystemKeys.HOOK_BACKLOGS) + cells(SystemKeys.HOOKS_MISSED));
    }

    @Test
    void withoutEnforcementBacklogsBeginOneLevelLater() {
        begin(EntryCodec.LEVEL_OF_SHARES, Access.Mode.OFF);
        script.run(new HookCommand.PutHook("pager", FROZEN, "http://pager/", 0));
        List<Long> freezes = happen(FROZEN, LISTED + 1, 10);
        assertEquals(0, backlogs());

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_BOUNDED_WORK));
        happen(REGISTERED, LISTED, 10);

        assertEquals(freezes.subList(1, freezes.size()), deliver("pager", Integer.MAX_VALUE));
        assertEquals(1, missed("pager"));
    }

    @Test
    void backlogsBeginWithTheirFormatLevel() {
        begin(EntryCodec.LEVEL_OF_SHARES - 1, Access.Mode.ENFORCE);
        save("ann", "pager", FROZEN);
        List<Long> freezes = happen(FROZEN, LISTED + 1, 10);
        assertEquals(LISTED, cells(SystemKeys.EVENTS));
        assertEquals(0, cells(SystemKeys.HOOK_BACKLOGS) + cells(SystemKeys.HOOKS_MISSED));

        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_SHARES));
        happen(REGISTERED, LISTED, 10);

        assertEquals(freezes.subList(1, freezes.size()), deliver("pager", Integer.MAX_VALUE));
    }
}
