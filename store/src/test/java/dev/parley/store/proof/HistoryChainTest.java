package dev.parley.store.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LogEntry;
import dev.parley.store.data.Bytes;
import dev.parley.store.proof.HistoryChain.Relation;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class HistoryChainTest {

    private static HistoryChain append(HistoryChain chain, String content, boolean opens, int elections) {
        HistoryChain.Head head = chain.head();
        return chain.append(
                head.index() + 1,
                head.epoch() + elections,
                Bytes.utf8(content),
                opens,
                head.revision() + (opens ? 0 : 2));
    }

    private static HistoryChain grow(HistoryChain start, int entries, Random random) {
        HistoryChain chain = start;
        for (int count = 0; count < entries; count++) {
            chain = append(
                    chain, "entry " + random.nextLong(), random.nextInt(10) == 0, random.nextInt(20) == 0 ? 1 : 0);
        }
        return chain;
    }

    private static void assertRelation(Relation expected, HistoryChain one, HistoryChain other) {
        assertEquals(expected, one.relationTo(other));
        assertEquals(expected, other.relationTo(one));
    }

    @Test
    void aNodeThatOnlyLagsIsConsistent() {
        var random = new Random(1);
        for (int round = 0; round < 300; round++) {
            HistoryChain lagging = grow(HistoryChain.EMPTY, 1 + random.nextInt(100), random);
            HistoryChain current = grow(lagging, random.nextInt(100), random);

            assertRelation(Relation.CONSISTENT, lagging, current);
            assertEquals(lagging.head().revision(), current.commonRevision(lagging));
        }
    }

    @Test
    void aForkAtARestartOrAnElectionIsLocatedExactly() {
        var random = new Random(2);
        for (int round = 0; round < 300; round++) {
            HistoryChain shared = grow(HistoryChain.EMPTY, 1 + random.nextInt(50), random);
            boolean restart = random.nextBoolean();
            HistoryChain original = grow(shared, 1 + random.nextInt(30), random);
            HistoryChain fork = grow(append(shared, "fork", restart, restart ? 0 : 1), random.nextInt(30), random);

            assertRelation(Relation.DIVERGED, original, fork);
            assertEquals(shared.head().revision(), original.commonRevision(fork));
            assertEquals(shared.head().revision(), fork.commonRevision(original));
        }
    }

    @Test
    void identicalLaterEntriesDoNotHideAFork() {
        HistoryChain shared = append(HistoryChain.EMPTY, "first", true, 0);
        HistoryChain one = append(append(shared, "a", false, 0), "same", true, 1);
        HistoryChain other = append(append(shared, "b", false, 0), "same", true, 1);

        assertRelation(Relation.DIVERGED, one, other);
        assertRelation(Relation.DIVERGED, one, append(other, "more", false, 0));
    }

    @Test
    void chainsThatBeganAtDifferentEntriesHaveDiverged() {
        Bytes content = Bytes.utf8("first");
        assertRelation(
                Relation.DIVERGED,
                HistoryChain.EMPTY.append(5, 1, content, false, 3),
                HistoryChain.EMPTY.append(9, 1, content, false, 3));
    }

    @Test
    void nothingIsKnownBeforeTheOldestCheckpoint() {
        HistoryChain old = append(HistoryChain.EMPTY, "first", true, 0);
        HistoryChain current = old;
        while (current.terms().size() < HistoryChain.TERMS_MAX) {
            current = append(current, "restart", true, 0);
        }
        assertRelation(Relation.CONSISTENT, old, current);

        current = append(current, "restart", true, 0);
        assertEquals(HistoryChain.TERMS_MAX, current.terms().size());
        assertRelation(Relation.UNKNOWN, old, current);
        assertRelation(Relation.UNKNOWN, HistoryChain.EMPTY, current);
    }

    @Test
    void anEntrysOwnChecksumDoesNotWeakenTheHash() {
        var random = new Random(3);
        Set<Long> hashes = new HashSet<>();
        for (int count = 0; count < 3_000; count++) {
            Bytes entry = EntryCodec.encode(new LogEntry.Open(new UUID(0, random.nextLong()), "n1"));
            hashes.add(HistoryChain.EMPTY.append(1, 0, entry, true, 0).head().hash());
        }
        assertEquals(3_000, hashes.size());
    }

    /** A release that hashed differently would see conflicts during every rolling upgrade. */
    @Test
    void theHashIsPartOfTheStoredFormat() {
        assertEquals(
                0xe9b4bd9f2d0c8a10L,
                append(HistoryChain.EMPTY, "123456789", true, 0).head().hash());
    }
}
