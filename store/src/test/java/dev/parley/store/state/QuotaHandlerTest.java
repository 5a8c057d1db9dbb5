package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.QuotaCommand.DeleteQuota;
import dev.parley.store.command.QuotaCommand.PutQuota;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.view.Quotas;
import dev.parley.store.view.Quotas.Amount;
import dev.parley.store.view.Quotas.Quota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class QuotaHandlerTest {
    private static final long ANY = PutQuota.UNLIMITED;

    private final StateScript script = new StateScript();

    private Outcome limit(String prefix, long keys, long bytes) {
        return script.run(new PutQuota(Bytes.utf8(prefix), keys, bytes));
    }

    private Quota quota(String prefix) {
        return Quotas.find(script.map, Bytes.utf8(prefix), script.revision()).orElseThrow();
    }

    private static Outcome full(String prefix, String what, long max, long used) {
        return new Outcome.QuotaExceeded(Bytes.utf8(prefix), what, max, used);
    }

    /** What there is, counted anew. */
    private Amount counted(Bytes prefix) {
        long[] counted = new long[2];
        script.map.scan(Keyspace.KV, KeyRange.prefix(prefix), script.revision(), false, (key, live) -> {
            counted[0]++;
            counted[1] += key.bytes().size() + live.value().size();
            return true;
        });
        return new Amount(counted[0], counted[1]);
    }

    @Test
    void aWriteThatAddsToWhatIsUsedUpIsRefusedAndChangesNothing() {
        limit("a/", 2, ANY);
        script.run(StateScript.put("a/1", "x"));
        script.run(StateScript.put("a/2", "x"));
        long revision = script.revision();

        assertEquals(full("a/", "keys", 2, 2), script.run(StateScript.put("a/3", "x")));

        assertEquals(revision, script.revision());
        assertEquals("(missing)", script.valueOf("a/3"));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/2", "a longer value")));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("b", "x")));
        script.run(StateScript.delete("a/1"));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/3", "x")));
        assertEquals(new Amount(2, 6 + 14 + 1), quota("a/").used());
    }

    @Test
    void keysAndValuesTogetherAreMeasured() {
        limit("a/", ANY, 10);
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/1", "1234567")));

        assertEquals(full("a/", "bytes", 10, 10), script.run(StateScript.put("a/1", "12345678")));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/1", "1")));
        assertEquals(full("a/", "bytes", 10, 4), script.run(StateScript.put("a/22", "123")));
    }

    @Test
    void everyWayToWriteAKeyIsHeldToIt() {
        script.run(StateScript.put("a/1", "x"));
        script.run(StateScript.put("a/2", "x"));
        long full = script.revision();
        script.run(StateScript.deletePrefix("a/", false));
        limit("a/", 1, ANY);
        var none = new LeaseChoice.None();
        List<Operation> both = List.of(
                new Operation.Put(Key.of("a/1"), Bytes.utf8("x"), "t", none),
                new Operation.Put(Key.of("a/2"), Bytes.utf8("x"), "t", none));
        EtcdTransaction.Request put =
                new EtcdTransaction.Request.Put(Key.of("a/9"), Optional.of(Bytes.utf8("x")), Optional.of(0L), false);
        EtcdTransaction.Request other =
                new EtcdTransaction.Request.Put(Key.of("a/8"), Optional.of(Bytes.utf8("x")), Optional.of(0L), false);

        Outcome refused = full("a/", "keys", 1, 0);
        assertEquals(refused, script.run(new Command.Transaction(List.of(), both, List.of())));
        assertEquals(refused, script.run(new EtcdTransaction(List.of(), List.of(put, other), List.of())));
        assertEquals(refused, script.run(new Command.Restore(KeyRange.prefix(Bytes.utf8("a/")), full)));
        assertEquals(Amount.NONE, quota("a/").used());
    }

    @Test
    void whatIsBelowItsUseLetsOnlyThatPassWhichAddsNothing() {
        for (int i = 0; i < 5; i++) {
            script.run(StateScript.put("a/" + i, "xx"));
        }
        limit("a/", 2, 4);

        assertEquals(full("a/", "keys", 2, 5), script.run(StateScript.put("a/new", "")));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/1", "y")));
        List<Operation> swap = List.of(
                new Operation.Delete(KeyRange.single(Key.of("a/2"))),
                new Operation.Put(Key.of("a/7"), Bytes.utf8("zz"), "t", new LeaseChoice.None()));
        assertInstanceOf(
                Outcome.TransactionDone.class, script.run(new Command.Transaction(List.of(), swap, List.of())));
        assertEquals(new Outcome.Deleted(script.revision() + 1, 5), script.run(StateScript.deletePrefix("a/", false)));
        assertEquals(Amount.NONE, quota("a/").used());
    }

    @Test
    void keysThatEndWithTheirLeaseMakeRoom() {
        limit("a/", 1, ANY);
        script.run(StateScript.put("a/1", "x", new LeaseChoice.Own(Duration.ofSeconds(5))));
        assertEquals(full("a/", "keys", 1, 1), script.run(StateScript.put("a/2", "x")));

        script.run(new LeaseCommand.RevokeLease(script.revision()));

        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/2", "x")));
    }

    @Test
    void theCountIsExactWhateverHappens() {
        List<Bytes> prefixes = List.of("", "a", "a/", "a/1", "b/", "é").stream()
                .map(Bytes::utf8)
                .toList();
        long refused = 0;
        for (int seed = 0; seed < 20; seed++) {
            StateScript fresh = new StateScript();
            SplittableRandom random = new SplittableRandom(seed);
            RandomCommands commands = new RandomCommands(random.split());
            long epoch = fresh.leadAtNewestLevel();
            for (int round = 0; round < 150; round++) {
                Bytes prefix = prefixes.get(random.nextInt(prefixes.size()));
                Command about = random.nextInt(4) == 0
                        ? new DeleteQuota(prefix)
                        : new PutQuota(prefix, random.nextInt(1, 6), random.nextInt(5, 40));
                List<Submission> batch = new ArrayList<>();
                for (int i = 0; i < 4; i++) {
                    batch.add(commands.submission(fresh.revision(), epoch));
                }
                batch.add(random.nextInt(5), Submission.of(about));
                refused += fresh.answers(batch.toArray(Submission[]::new)).stream()
                        .filter(answer -> answer.outcome() instanceof Outcome.QuotaExceeded)
                        .count();
                for (Quota quota : Quotas.all(fresh.map, fresh.revision())) {
                    long[] counted = new long[2];
                    fresh.map.scan(
                            Keyspace.KV, KeyRange.prefix(quota.prefix()), fresh.revision(), false, (key, live) -> {
                                counted[0]++;
                                counted[1] += key.bytes().size() + live.value().size();
                                return true;
                            });
                    assertEquals(new Amount(counted[0], counted[1]), quota.used(), "seed " + seed + " " + quota);
                }
            }
        }
        assertTrue(refused > 500, "only " + refused + " were refused");
    }

    @Test
    void manyKeysAreCountedInPiecesWhileOthersWrite() {
        int keys = 3 * Limits.KEYS_COUNTED_MAX + 10;
        for (int i = 0; i < keys; i += 100) {
            List<Operation> some = new ArrayList<>();
            for (int k = i; k < Math.min(keys, i + 100); k++) {
                some.add(new Operation.Put(Key.of("a/%05d".formatted(k)), Bytes.EMPTY, "t", new LeaseChoice.None()));
            }
            script.run(new Command.Transaction(List.of(), some, List.of()));
        }
        long epoch = script.lead();

        limit("a/", keys, ANY);
        assertEquals(Limits.KEYS_COUNTED_MAX, quota("a/").used().keys());
        assertTrue(!quota("a/").counted());
        script.run(StateScript.put("a/00000+", "counted at once"));
        script.run(StateScript.put("a/z", "counted later, and never refused before"));
        script.run(StateScript.delete("a/00001"));
        script.run(StateScript.delete("a/06000"));
        int pieces = 0;
        while (script.run(new LeaderCommand.CountQuotas(epoch)) instanceof Outcome.Acknowledged) {
            pieces++;
        }

        assertEquals(3, pieces);
        assertTrue(quota("a/").counted());
        assertEquals(counted(Bytes.utf8("a/")), quota("a/").used());
        assertEquals(full("a/", "keys", keys, keys), script.run(StateScript.put("a/more", "")));
    }

    @Test
    void aCountThatFinishedInCopiedTablesIsEnforcedAlthoughItMadeNoRevision() {
        int keys = Limits.KEYS_COUNTED_MAX + 1;
        for (int i = 0; i < keys; i++) {
            script.run(StateScript.put("a/" + i, ""));
        }
        long epoch = script.lead();
        limit("a/", 1, ANY);
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("a/early", "")));

        script.elsewhere(() -> script.run(new LeaderCommand.CountQuotas(epoch)));

        assertEquals(full("a/", "keys", 1, keys + 1), script.run(StateScript.put("a/late", "")));
    }

    @Test
    void aQuotaIsChangedAndDeletedOnlyWhileItIsAsTheClientSawIt() {
        assertEquals(new Outcome.QuotaStored(1, true), limit("a/", 5, ANY));
        assertEquals(new Outcome.QuotaStored(2, false), limit("a/", 6, ANY));
        var seen = new Precondition(new Match.OneOf(List.of(1L)), new Match.Absent());
        var delete = new DeleteQuota(Bytes.utf8("a/"));

        assertEquals(
                new Outcome.PreconditionFailed(Key.of("a/*"), 2), script.run(new Command.WhenMatches(seen, delete)));
        assertInstanceOf(Outcome.Acknowledged.class, script.run(delete));
        assertEquals(new Outcome.QuotaUnknown(Bytes.utf8("a/")), script.run(delete));
        assertEquals(List.of(), Quotas.all(script.map, script.revision()));
    }

    @Test
    void aRestoredClusterKeepsItsQuotasAndTheirCounts() {
        limit("a/", 1, ANY);
        script.run(StateScript.put("a/1", "x"));

        RestoreCleanup.begin(script.map);
        script.open("n2");

        assertEquals(full("a/", "keys", 1, 1), script.run(StateScript.put("a/2", "x")));
    }

    @Test
    void thereAreNoMoreThanSoMany() {
        for (int i = 0; i < CountedLimit.QUOTAS.max(); i++) {
            limit("q" + i, 1, ANY);
        }
        assertEquals(new Outcome.LimitReached("quotas", CountedLimit.QUOTAS.max()), limit("more", 1, ANY));
        assertInstanceOf(Outcome.QuotaStored.class, limit("q1", 2, ANY));
    }
}
