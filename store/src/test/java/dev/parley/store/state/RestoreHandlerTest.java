package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class RestoreHandlerTest {
    private static final KeyRange PREFIX = KeyRange.prefix(Bytes.utf8("p/"));

    private final StateScript script = new StateScript();

    private Outcome.Restored restore(KeyRange range, long revision) {
        return assertInstanceOf(Outcome.Restored.class, script.run(new Command.Restore(range, revision)));
    }

    /** @return how many revisions it took */
    private int restoreAll(long revision) {
        long before = script.revision();
        KeyRange range = PREFIX;
        for (int parts = 0; parts < 100; parts++) {
            Optional<Bytes> next = restore(range, revision).next();
            if (next.isEmpty()) {
                return (int) (script.revision() - before);
            }
            range = new KeyRange(next.get(), PREFIX.end());
        }
        throw new AssertionError("it never ends");
    }

    @Test
    void changedDeletedAndAddedKeysAreAsTheyWereAgainInOneRevision() {
        script.run(StateScript.put("p/changed", "old"));
        script.run(StateScript.put("p/deleted", "old"));
        script.run(StateScript.put("p/same", "old"));
        long then = script.revision();
        script.run(StateScript.put("p/changed", "new"));
        script.run(StateScript.delete("p/deleted"));
        script.run(StateScript.put("p/added", "new"));
        script.run(StateScript.put("p/same", "old"));
        script.run(StateScript.put("other", "new"));
        long before = script.revision();

        assertEquals(new Outcome.Restored(before + 1, 2, 1, Optional.empty(), 0), restore(PREFIX, then));
        assertEquals("old", script.valueOf("p/changed"));
        assertEquals("old", script.valueOf("p/deleted"));
        assertEquals("(missing)", script.valueOf("p/added"));
        assertEquals("new", script.valueOf("other"));
        assertEquals(3, script.map.revision(before + 1).orElseThrow().changes().size());
    }

    @Test
    void whatDoesNotDifferMakesNoRevision() {
        script.run(StateScript.put("p/k", "v"));
        long then = script.revision();
        script.run(StateScript.put("p/k", "other"));
        script.run(StateScript.put("p/k", "v"));
        assertEquals(new Outcome.Restored(3, 0, 0, Optional.empty(), 0), restore(PREFIX, then));
        assertEquals(3, script.revision());
    }

    private long grant() {
        return ((Outcome.LeaseGranted) script.run(new LeaseCommand.GrantLease(Duration.ofMinutes(1)))).lease();
    }

    private void put(String key, String value, long lease) {
        script.run(StateScript.put(key, value, new Command.LeaseChoice.Existing(lease)));
    }

    private long leaseOf(String key) {
        return script.map
                .liveAt(Keyspace.KV, Key.of(key), Long.MAX_VALUE)
                .orElseThrow()
                .lease();
    }

    @Test
    void atLevel25WhatIsBroughtBackIsInNoLease() {
        script.run(new LeaderCommand.RaiseFormatLevel(script.leadUpgraded(), 25));
        long ended = grant();
        long alive = grant();
        put("p/ended", "old", ended);
        put("p/alive", "old", alive);
        script.run(StateScript.put("p/leased-since", "old"));
        long then = script.revision();
        script.run(new LeaseCommand.RevokeLease(ended));
        script.run(StateScript.delete("p/alive"));
        put("p/leased-since", "old", alive);

        assertEquals(new Outcome.Restored(script.revision() + 1, 2, 0, Optional.empty(), 0), restore(PREFIX, then));
        assertEquals(LeaseId.NONE, leaseOf("p/ended"));
        assertEquals(LeaseId.NONE, leaseOf("p/alive"));
        assertEquals(alive, leaseOf("p/leased-since"));
    }

    @Test
    void aKeyGetsItsLivingLeaseBackAndEndsWithIt() {
        script.leadAtNewestLevel();
        long lease = grant();
        put("p/deleted", "old", lease);
        put("p/made-permanent", "old", lease);
        script.run(StateScript.put("p/leased-since", "old"));
        long then = script.revision();
        script.run(StateScript.delete("p/deleted"));
        script.run(StateScript.put("p/made-permanent", "old"));
        put("p/leased-since", "old", lease);

        assertEquals(new Outcome.Restored(script.revision() + 1, 3, 0, Optional.empty(), 0), restore(PREFIX, then));
        assertEquals(3, keysWith("old"));
        script.run(new LeaseCommand.RevokeLease(lease));
        assertEquals(1, keysWith("old"));
        assertEquals("old", script.valueOf("p/leased-since"));
    }

    @Test
    void aKeyWhoseLeaseHasEndedIsLeftAloneAndCounted() {
        script.leadAtNewestLevel();
        long ended = grant();
        List.of("p/gone", "p/moved", "p/registered-again").forEach(key -> put(key, "old", ended));
        long then = script.revision();
        script.run(new LeaseCommand.RevokeLease(ended));
        long successor = grant();
        put("p/moved", "new", successor);
        put("p/registered-again", "old", successor);

        assertEquals(new Outcome.Restored(script.revision(), 0, 0, Optional.empty(), 2), restore(PREFIX, then));
        assertEquals("(missing)", script.valueOf("p/gone"));
        assertEquals("new", script.valueOf("p/moved"));
        assertEquals(successor, leaseOf("p/registered-again"));
    }

    @Test
    void aLaterLeaseWithTheSameIdDoesNotInheritKeys() {
        script.leadAtNewestLevel();
        var grant = new EtcdGrantLease(77, Duration.ofMinutes(1));
        script.run(grant);
        put("p/k", "old", 77);
        long then = script.revision();
        script.run(new LeaseCommand.RevokeLease(77));
        assertInstanceOf(Outcome.LeaseGranted.class, script.run(grant));

        assertEquals(1, restore(PREFIX, then).skipped());
        assertEquals("(missing)", script.valueOf("p/k"));
    }

    @Test
    void aRevisionThatIsGoneOrToComeIsRefused() {
        script.run(StateScript.put("p/k", "v"));
        script.run(StateScript.put("p/k", "w"));
        assertEquals(new Outcome.RevisionAhead(2), script.run(new Command.Restore(PREFIX, 3)));
        script.run(new Command.Compact(2));
        assertEquals(new Outcome.RevisionGone(2), script.run(new Command.Restore(PREFIX, 1)));
        assertEquals("w", script.valueOf("p/k"));
    }

    private void putMany(int count, String value) {
        for (int from = 0; from < count; from += 128) {
            List<Command.Operation> puts = new ArrayList<>();
            for (int i = from; i < Math.min(count, from + 128); i++) {
                puts.add(new Command.Operation.Put(
                        Key.of(String.format("p/%06d", i)), Bytes.utf8(value), "t", new Command.LeaseChoice.None()));
            }
            script.run(new Command.Transaction(List.of(), puts, List.of()));
        }
    }

    private long keysWith(String value) {
        long[] count = {0};
        script.map.scan(Keyspace.KV, PREFIX, Long.MAX_VALUE, false, (key, live) -> {
            count[0] += live.value().utf8().equals(value) ? 1 : 0;
            return true;
        });
        return count[0];
    }

    @Test
    void tenThousandKeysAreOneRevision() {
        putMany(10_000, "old");
        long then = script.revision();
        putMany(10_000, "new");
        assertEquals(1, restoreAll(then));
        assertEquals(10_000, keysWith("old"));
    }

    @Test
    void moreTakeSeveral() {
        putMany(10_001, "old");
        long then = script.revision();
        script.run(StateScript.deletePrefix("p/", true));
        script.run(StateScript.deletePrefix("p/", true));
        assertEquals(2, restoreAll(then));
        assertEquals(10_001, keysWith("old"));
    }

    /** Both of the two scans behind it end early, at different keys. */
    @Test
    @Tag("slow")
    void noKeyIsForgottenWhereAPartEnds() {
        putMany(45_000, "old");
        long then = script.revision();
        for (int i = 0; i < 45_000; i += 9_000) {
            script.run(StateScript.put(String.format("p/%06d", i), "new"));
            script.run(StateScript.delete(String.format("p/%06d", i + 1)));
            script.run(StateScript.put(String.format("p/%06dx", i + 2), "added"));
        }
        for (int i = 1_000; i < 9_000; i++) {
            script.run(StateScript.delete(String.format("p/%06d", i)));
        }
        assertTrue(restoreAll(then) > 1);
        assertEquals(45_000, keysWith("old"));
        assertEquals(0, keysWith("added"));
    }

    @Test
    @Tag("slow")
    void largeValuesTakeSeveralToo() {
        String large = "x".repeat(1_000_000);
        for (int i = 0; i < 20; i++) {
            script.run(StateScript.put("p/" + i, large));
        }
        long then = script.revision();
        script.run(StateScript.deletePrefix("p/", true));
        assertEquals(2, restoreAll(then));
        assertEquals(20, keysWith(large));
    }

    @Test
    void valuesThatAreTooLargeToKeepAreComparedToo() {
        String old = "x".repeat(1_000_000);
        for (int i = 0; i < 7; i++) {
            script.run(StateScript.put("p/" + i, old));
        }
        long then = script.revision();
        script.run(StateScript.put("p/5", old));
        script.run(StateScript.put("p/6", "y".repeat(old.length())));

        assertEquals(1, restore(PREFIX, then).restored());
        assertEquals(7, keysWith(old));
    }

    /** Comparing costs time as well: one command must not hold up all others for gigabytes that did not change. */
    @Test
    @Tag("slow")
    void valuesThatDoNotDifferAreComparedInParts() {
        Bytes large = Bytes.wrap(new byte[Limits.VALUE_BYTES_MAX]);
        int compared = Limits.VALUE_BYTES_COMPARED_MAX / Limits.VALUE_BYTES_MAX + 1;
        for (int i = 0; i < compared + 3; i++) {
            script.run(new Command.Put(
                    Key.of("p/" + (1_000 + i)), large, "t", new Command.LeaseChoice.None(), Command.Precondition.NONE));
        }
        long newest = script.revision();

        Bytes next = Bytes.utf8("p/" + (1_000 + compared - 1) + "\0");
        assertEquals(new Outcome.Restored(newest, 0, 0, Optional.of(next), 0), restore(PREFIX, newest));
        assertEquals(
                new Outcome.Restored(newest, 0, 0, Optional.empty(), 0),
                restore(new KeyRange(next, PREFIX.end()), newest));
    }
}
