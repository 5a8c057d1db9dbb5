package dev.parley.store.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeSize;
import dev.parley.store.command.RangeRead;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.memory.AnswerMemory;
import dev.parley.store.replica.HandDriven.Promise;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.Leases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CostlyCommandsTest {
    private static final KeyRange MANY = KeyRange.prefix(Bytes.utf8("many/"));

    private final HandDriven node = HandDriven.start();
    private final Memory memory = new Memory();

    private static final class Memory implements AnswerMemory {
        long limit = Long.MAX_VALUE;
        long held;

        @Override
        public boolean reserve(long bytes) {
            return take(bytes);
        }

        @Override
        public boolean take(long bytes) {
            boolean fits = held + bytes <= limit;
            held += fits ? bytes : 0;
            return fits;
        }

        @Override
        public void release(long bytes) {
            held -= bytes;
        }
    }

    private static Operation put(String key, int valueBytes, LeaseChoice lease) {
        return new Operation.Put(Key.of(key), Bytes.wrap(new byte[valueBytes]), "", lease);
    }

    private static Command transaction(List<Operation> operations) {
        return new Command.Transaction(List.of(), operations, List.of());
    }

    private static Command joinAndRead(Operation read) {
        return transaction(List.of(put("joined", 1, new LeaseChoice.None()), read));
    }

    private void load(String prefix, int keys, int valueBytes, LeaseChoice lease) {
        for (int from = 0; from < keys; from += 100) {
            node.done(transaction(IntStream.range(from, Math.min(keys, from + 100))
                    .mapToObj(i -> put(prefix + i, valueBytes, lease))
                    .toList()));
        }
    }

    private long leaseWithKeys(int keys, Duration ttl) {
        long lease = ((Outcome.LeaseGranted) node.done(new LeaseCommand.GrantLease(ttl))).lease();
        load("leased/" + lease + "/", keys, 1, new LeaseChoice.Existing(lease));
        return lease;
    }

    private Promise<Result> submit(Command command) {
        Promise<Result> promise = new Promise<>();
        long deadline = node.time.nowNanos() + HandDriven.PATIENCE.toNanos();
        node.core.submit(Submission.of(command), deadline, memory, promise::set);
        return promise;
    }

    private boolean isCostly(Command command) {
        return CostlyCommands.isCostly(
                CostEstimate.of(command, node.core.state(), node.core.status().revision(), new KeySampling()));
    }

    @Test
    void aCommandIsCostlyByWhatItFindsInTheState() {
        List<Command> commands = List.of(
                new Command.DeleteRange(MANY, true),
                transaction(List.of(new Operation.Delete(MANY))),
                joinAndRead(new Operation.Range(MANY, 1_000)),
                joinAndRead(new Operation.Get(Key.of("large0"))),
                EtcdTransaction.of(new EtcdTransaction.Request.Range(RangeRead.of(MANY))),
                EtcdTransaction.of(new EtcdTransaction.Request.Nested(EtcdTransaction.of(
                        new EtcdTransaction.Request.Put(Key.of("large0"), Optional.empty(), Optional.empty(), true)))));
        load("many/", 20, 100, new LeaseChoice.None());
        load("large", 1, 10_000, new LeaseChoice.None());
        commands.forEach(command -> assertFalse(isCostly(command), command.toString()));
        assertFalse(isCostly(new LeaseCommand.RevokeLease(leaseWithKeys(20, Duration.ofHours(1)))));

        load("many/", 300, 100, new LeaseChoice.None());
        load("large", 1, 500_000, new LeaseChoice.None());

        commands.forEach(command -> assertTrue(isCostly(command), command.toString()));
        assertTrue(isCostly(new LeaseCommand.RevokeLease(leaseWithKeys(300, Duration.ofHours(1)))));
        assertFalse(isCostly(joinAndRead(new Operation.Range(MANY, 10))), "a short page of a large range");
    }

    @Test
    void aPutOvertakesCostlyCommandsAndAllOfThemAreApplied() {
        load("many/", 300, 1, new LeaseChoice.None());
        Command restore = new Command.Restore(MANY, node.core.status().revision());
        List<Promise<Result>> restores =
                Stream.generate(() -> submit(restore)).limit(50).toList();

        node.submitted(HandDriven.put("bystander", "1"));

        assertTrue(restores.stream().filter(Promise::isKept).count() <= 2);
        node.until(() -> restores.stream().allMatch(Promise::isKept));
        restores.forEach(promise -> assertInstanceOf(Result.Decided.class, promise.get()));
    }

    @Test
    void largeLeasesThatExpireTogetherEndAFewAtATime() {
        List<Long> leases = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            leases.add(leaseWithKeys(5_000, Duration.ofSeconds(5)));
        }
        node.core.seekLeadership(true); // a new leader starts the clocks of all leases at once

        node.until(() -> Leases.count(node.core.state()) < leases.size());

        assertTrue(Leases.count(node.core.state()) >= leases.size() - 2);
        node.until(() -> Leases.count(node.core.state()) == 0);
    }

    @Test
    void aCommandWaitsForTheMemoryOfItsAnswerAndKeepsOnlyWhatItUses() {
        load("many/", 300, 1_000, new LeaseChoice.None());
        memory.limit = 0;
        Promise<Result> waiting = submit(joinAndRead(new Operation.Range(MANY, 1_000)));
        node.run(Duration.ofSeconds(1));
        assertEquals(Optional.empty(), node.value("joined"));

        memory.limit = Long.MAX_VALUE;
        node.until(waiting::isKept);

        Outcome outcome = assertInstanceOf(Result.Decided.class, waiting.get()).outcome();
        assertEquals(OutcomeSize.of(outcome), memory.held);
        assertTrue(memory.held > 300_000);
    }

    @Test
    void aCommandThatGetsNoMemoryInTimeIsRefusedAndNeverApplied() {
        load("many/", 300, 1_000, new LeaseChoice.None());
        memory.limit = 0;
        Promise<Result> waiting = submit(joinAndRead(new Operation.Range(MANY, 1_000)));

        node.until(waiting::isKept);
        memory.limit = Long.MAX_VALUE;
        node.run(Duration.ofSeconds(1));

        assertEquals(new Result.NotApplied(Refusal.TIMED_OUT), waiting.get());
        assertEquals(Optional.empty(), node.value("joined"));
    }

    @Test
    void aBurstOfLargeValuesAfterManySmallOnesIsNoticedWithinAFewCommands() {
        load("large", 1, 500_000, new LeaseChoice.None());
        for (int i = 0; i < KeySampling.AFTER_LARGE; i++) {
            submit(joinAndRead(new Operation.Get(Key.of("joined"))));
        }
        node.run(Duration.ofSeconds(1));
        Command large = joinAndRead(new Operation.Get(Key.of("large0")));
        memory.limit = 0;

        List<Promise<Result>> burst =
                Stream.generate(() -> submit(large)).limit(100).toList();
        node.run(Duration.ofSeconds(1));

        assertEquals(
                KeySampling.EVERY - 1, burst.stream().filter(Promise::isKept).count());
    }

    @Test
    void anAnswerThatOutgrowsItsEstimateAndTheMemoryIsUnknownRatherThanRefused() {
        memory.limit = 0;
        submit(transaction(List.of(put("large", 500_000, new LeaseChoice.None()))));
        Promise<Result> reading = submit(joinAndRead(new Operation.Get(Key.of("large"))));

        node.until(reading::isKept);

        assertEquals(new Result.Unknown(), reading.get());
        assertTrue(node.value("joined").isPresent());
    }
}
