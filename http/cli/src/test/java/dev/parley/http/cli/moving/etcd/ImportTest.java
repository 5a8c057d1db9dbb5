package dev.parley.http.cli.moving.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ImportTest {
    private final FakeEtcd etcd = new FakeEtcd();
    private final FakeEtcd parley = new FakeEtcd();
    private final List<String> progress = new ArrayList<>();

    private Import importing(String prefix) {
        return new Import(parley, progress::add, prefix);
    }

    private SideBySide copy(String prefix) throws IOException {
        return importing(prefix).copy(new RunningEtcd(etcd, prefix));
    }

    private void fill(int keys) {
        for (int i = 0; i < keys; i++) {
            etcd.put("k" + i, "v" + i);
        }
    }

    @Test
    void severalPagesBinaryKeysAndLeasesAreCopied() throws IOException {
        fill(3_000);
        etcd.leases.put(-5L, 60L);
        etcd.put(new Item(new byte[] {-1, 0, -2}, new byte[] {0}, -5));
        SideBySide found = copy("");
        assertTrue(found.isEqual(), () -> found.differences().toString());
        assertEquals(found.sourceText(), found.targetText());
        assertTrue(found.sourceText().startsWith("3001 keys"), found::sourceText);
        assertEquals(etcd.keys(), parley.keys());
        assertEquals(Map.of(-5L, 59L), parley.leases);
    }

    @Test
    void whatWasBrokenOffEndsRightWhenItIsRunAgain() throws IOException {
        fill(2_000);
        parley.put("a", "outside of the range");
        parley.put("l", "outside, too");
        parley.transactionsLeft = 5;
        assertTrue(assertThrows(MovingFailure.class, () -> copy("k")).mayPass());
        int copied = parley.items.size();
        assertTrue(copied > 500 && copied < 700, () -> copied + " keys");
        parley.transactionsLeft = Integer.MAX_VALUE;
        importing("k").requireNothingToLose(new RunningEtcd(etcd, "")); // what is there is as in etcd

        etcd.items.remove(etcd.items.firstKey()); // one that was copied
        etcd.put("k1", "changed");
        assertTrue(copy("k").isEqual());
        List<String> expected = new ArrayList<>(etcd.keys());
        expected.addFirst("a");
        expected.add("l");
        assertEquals(expected, parley.keys());
    }

    @Test
    void anImportThatIsInterruptedAtAnyWriteIsFinishedByTheNextRun() throws IOException {
        fill(400);
        etcd.leases.put(5L, 60L);
        etcd.put(new Item(new byte[] {'l'}, new byte[0], 5));
        int writes = 0;
        for (boolean wasInterrupted = true; wasInterrupted; writes++) {
            var target = new FakeEtcd();
            target.transactionsLeft = writes;
            try {
                importWithoutReplacing(etcd, target, "");
                wasInterrupted = false;
            } catch (MovingFailure interrupted) {
                target.transactionsLeft = Integer.MAX_VALUE;
                importWithoutReplacing(etcd, target, "");
            }
            assertEquals(etcd.keys(), target.keys());
            assertEquals(etcd.leases.keySet(), target.leases.keySet());
        }
        assertTrue(writes > 3, writes + " writes");
    }

    @Test
    void aPrefixIsImportedByUsersWhoMayReadNothingElse() throws IOException {
        FakeEtcd source = readableOnlyBelow("shop/");
        FakeEtcd target = readableOnlyBelow("shop/");
        source.put("other", "1");
        source.put("shop/a", "2");

        importWithoutReplacing(source, target, "shop/");

        assertEquals(List.of("shop/a"), target.keys());
    }

    @Test
    void aPrefixIsFollowedByAUserWhoMayNotListTheLeases() throws IOException {
        FakeEtcd source = readableOnlyBelow("shop/");
        source.leases.putAll(Map.of(4L, 600L, 5L, 600L, 6L, 600L));
        Map.of("other", 4L, "shop/ends", 5L, "shop/stays", 6L)
                .forEach(
                        (key, lease) -> source.put(new Item(key.getBytes(StandardCharsets.UTF_8), new byte[0], lease)));
        var hasReported = new AtomicBoolean();
        var importing =
                new Import(parley, line -> hasReported.compareAndSet(false, line.startsWith("following")), "shop/");

        SideBySide found = importing.follow(source, () -> {
            source.leases.remove(5L);
            return hasReported.get();
        });

        assertEquals(List.of(), found.differences());
        assertEquals(Map.of(6L, 600L), parley.leases);
        assertEquals(List.of("shop/stays"), parley.keys());
    }

    private static FakeEtcd readableOnlyBelow(String prefix) {
        var server = new FakeEtcd();
        server.readable = Range.prefix(prefix);
        return server;
    }

    private void importWithoutReplacing(FakeEtcd source, FakeEtcd target, String prefix) throws IOException {
        var importing = new Import(target, progress::add, prefix);
        importing.requireNothingToLose(new RunningEtcd(source, prefix));
        assertEquals(List.of(), importing.copy(new RunningEtcd(source, prefix)).differences());
    }

    @Test
    void keysThatWouldBeLostAreNamedAndKept() throws IOException {
        fill(10);
        parley.put("k3", "mine");
        parley.put("k33", "mine");
        String refusal = assertThrows(
                        MovingFailure.class, () -> importing("").requireNothingToLose(new RunningEtcd(etcd, "")))
                .getMessage();
        assertTrue(refusal.startsWith("nothing was changed"), refusal);
        assertTrue(refusal.contains("(2 in total): k3 differs, k33 is only in Parley"), refusal);
        assertEquals(List.of("k3", "k33"), parley.keys());
    }

    /** What came from etcd changes with it, and nothing else does. */
    @Test
    void whatIsWrittenToParleyMeanwhileIsKept() throws IOException {
        fill(300);
        Import importing = importing("");
        importing.requireNothingToLose(new RunningEtcd(etcd, ""));
        parley.put("k3", "mine");
        parley.put("new", "mine");
        List<String> different = List.of("k3 differs", "new is only in Parley");
        assertEquals(different, importing.copy(new RunningEtcd(etcd, "")).differences());
        etcd.put("k1", "changed");
        etcd.put("k3", "changed");
        etcd.items.remove(etcd.items.firstKey());
        assertEquals(different, importing.copy(new RunningEtcd(etcd, "")).differences());
        assertEquals("changed mine mine ", String.join(" ", values("k1", "k3", "new", "k0")));
    }

    private List<String> values(String... keys) {
        return Stream.of(keys).map(parley::value).toList();
    }

    @Test
    void whatIsWrittenToParleyIsKeptWhileEtcdIsFollowed() throws IOException {
        fill(3);
        Import importing = importing("");
        importing.requireNothingToLose(new RunningEtcd(etcd, ""));
        var begun = new AtomicBoolean();
        SideBySide found = importing.follow(etcd, () -> {
            if (!begun.getAndSet(true)) {
                parley.put("k2", "mine");
                etcd.put("k2", "changed");
                etcd.put("k1", "changed");
            }
            return parley.value("k1").equals("changed");
        });
        assertEquals(List.of("k2 differs"), found.differences());
        assertEquals("mine", parley.value("k2"));
    }

    /** A write whose answer was lost counts as the import's own. */
    @Test
    void aLostAnswerKeepsNothingFromChanging() throws IOException {
        fill(3);
        var lost = new AtomicBoolean();
        FakeEtcd distant = new FakeEtcd() {
            @Override
            public <T> T ask(String path, String body, Reader<T> reader) {
                T answer = super.ask(path, body, reader);
                if (path.equals("/v3/kv/txn") && !lost.getAndSet(true)) {
                    throw new MovingFailure("no answer", true);
                }
                return answer;
            }
        };
        Import importing = new Import(distant, progress::add, "");
        importing.requireNothingToLose(new RunningEtcd(etcd, ""));
        assertThrows(MovingFailure.class, () -> importing.copy(new RunningEtcd(etcd, "")));
        etcd.put("k1", "changed");
        SideBySide found = importing.copy(new RunningEtcd(etcd, ""));
        assertTrue(found.isEqual(), () -> found.differences().toString());
    }

    @Test
    void leasesAreKeptAliveWhileOthersAreGranted() throws IOException {
        etcd.leases.put(1L, 2L);
        etcd.leases.put(2L, 2L);
        var kept = new CountDownLatch(1);
        FakeEtcd slow = new FakeEtcd() {
            @Override
            public <T> T ask(String path, String body, Reader<T> reader) {
                if (path.equals("/v3/lease/keepalive")) {
                    kept.countDown();
                    return super.ask("/v3/lease/leases", body, reader);
                }
                if (path.equals("/v3/lease/grant") && !leases.isEmpty()) {
                    assertTrue(awaits(kept), "the first lease ends before the second is granted");
                }
                return super.ask(path, body, reader);
            }
        };
        assertTrue(new Import(slow, progress::add, "")
                .copy(new RunningEtcd(etcd, ""))
                .isEqual());
    }

    private static boolean awaits(CountDownLatch latch) {
        try {
            return latch.await(1, TimeUnit.MINUTES);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** The first key changes behind the back of the copy, and its history is gone. */
    @Test
    void aCopyGoesOnWhenEtcdHasGivenUpItsRevision() throws IOException {
        var pages = new AtomicInteger();
        FakeEtcd compacting = new FakeEtcd() {
            @Override
            public <T> T ask(String path, String body, Reader<T> reader) {
                if (body.contains("range_end") && pages.incrementAndGet() == 2) {
                    put("k0", "changed");
                    compact();
                }
                return super.ask(path, body, reader);
            }
        };
        for (int i = 0; i < 1_000; i++) {
            compacting.put("k" + i, "v");
        }
        assertTrue(importing("").copy(new RunningEtcd(compacting, "")).isEqual());
        assertEquals("changed", parley.value("k0"));
        assertEquals(1_000, parley.items.size());
    }

    /** The copy is lost between the writing and the comparison. */
    @Test
    void aDifferenceIsNamed() throws IOException {
        fill(2);
        FakeEtcd forgetful = new FakeEtcd() {
            @Override
            void put(Item item) {
                if (!item.name().equals("k1")) {
                    super.put(item);
                }
            }
        };
        SideBySide found = new Import(forgetful, progress::add, "").copy(new RunningEtcd(etcd, ""));
        assertFalse(found.isEqual());
        assertEquals(List.of("k1 is missing in Parley"), found.differences());
    }
}
