package dev.parley.store.replica;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.OutcomeSize;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RangeRead;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Leases;
import java.util.List;

/**
 * Estimates what a command will cost beyond its own size, from a small sample of the state. The estimate only decides when the command is
 * proposed, so a wrong one costs time, and changes no outcome.
 *
 * <p>Both branches of a transaction count. Writes of single keys do not, because what they replace had to pass the log too.
 */
final class CostEstimate {
    /** A range that has more than the sample is taken to have as many keys as the command may touch. */
    private static final int SAMPLE_KEYS = 128;

    private static final long SAMPLE_BYTES = 1 << 20;

    /** A key that is only compared is never sampled, because that would double the reads of most transactions. */
    private static final int UNSAMPLED_KEY_WORK = 8;

    private static final long ALL = Limits.KEYS_PER_COMMAND_MAX;

    /**
     * @param work the keys that apply reads or changes; a large value counts as {@link Limits#VALUE_BYTES_PER_KEY} says
     * @param answerBytes see {@link OutcomeSize}
     */
    record Cost(long work, long answerBytes) {
        static final Cost NONE = new Cost(0, 0);
    }

    private final MapView state;
    private final long revision;
    private final KeySampling sampling;
    private boolean hasReadKey;
    private long work;
    private long answerBytes;
    private long sampledKeys;
    private long sampledBytes;

    private CostEstimate(MapView state, long revision, KeySampling sampling) {
        this.state = state;
        this.revision = revision;
        this.sampling = sampling;
    }

    /** @param revision the state's newest */
    static Cost of(Command command, MapView state, long revision, KeySampling sampling) {
        return switch (command.unconditional()) {
            case Command.Put put -> Cost.NONE;
            case Command.Transaction transaction ->
                new CostEstimate(state, revision, sampling).add(transaction).cost();
            case EtcdTransaction transaction ->
                new CostEstimate(state, revision, sampling).add(transaction).cost();
            case Command.DeleteRange delete ->
                new CostEstimate(state, revision, sampling)
                        .delete(delete.range())
                        .cost();
            // What a restore brings back is in the history, so the present state says nothing about it.
            case Command.Restore restore -> new Cost(ALL, 0);
            case LeaseCommand.RevokeLease revoke -> ofEnding(revoke.lease(), state);
            case LeaderCommand.ExpireLease expire -> ofEnding(expire.lease(), state);
            case QuotaCommand.PutQuota quota ->
                new CostEstimate(state, revision, sampling)
                        .count(KeyRange.prefix(quota.prefix()))
                        .cost();
            default -> Cost.NONE;
        };
    }

    private static Cost ofEnding(long lease, MapView state) {
        return new Cost(
                Leases.find(state, lease)
                        .map(found -> found.keys() + found.claims())
                        .orElse(0),
                0);
    }

    private Cost cost() {
        return new Cost(work, Math.min(answerBytes, Limits.TRANSACTION_ANSWER_BYTES_MAX));
    }

    private CostEstimate add(Command.Transaction transaction) {
        work += (long) UNSAMPLED_KEY_WORK * transaction.comparisons().size();
        addOperations(transaction.success());
        addOperations(transaction.failure());
        return this;
    }

    private void addOperations(List<Operation> operations) {
        for (Operation operation : operations) {
            switch (operation) {
                case Operation.Put put -> {}
                case Operation.Get get -> read(KeyRange.single(get.key()), 1, 1);
                case Operation.Range range -> read(range.range(), range.limit(), range.limit());
                case Operation.Delete delete -> delete(delete.range());
            }
        }
    }

    private CostEstimate add(EtcdTransaction transaction) {
        for (EtcdTransaction.Compare comparison : transaction.comparisons()) {
            if (comparison.range().onlyKey().isPresent()) {
                work += UNSAMPLED_KEY_WORK;
            } else {
                read(comparison.range(), ALL, 0);
            }
        }
        transaction.success().forEach(this::add);
        transaction.failure().forEach(this::add);
        return this;
    }

    private void add(Request request) {
        switch (request) {
            case Request.Put put -> {
                if (put.previous() || put.value().isEmpty()) {
                    read(KeyRange.single(put.key()), 1, put.previous() ? 1 : 0);
                }
            }
            case Request.DeleteRange delete when delete.previous() -> read(delete.range(), ALL, ALL);
            case Request.DeleteRange delete -> delete(delete.range());
            // etcd counts the whole range, whatever the limit is.
            case Request.Range(RangeRead read) -> read(read.range(), ALL, returnedMax(read));
            case Request.Nested(EtcdTransaction nested) -> add(nested);
        }
    }

    private static long returnedMax(RangeRead read) {
        if (read.content() == RangeRead.Content.COUNT) {
            return 0;
        }
        return read.limit() == 0 ? ALL : read.limit();
    }

    private CostEstimate count(KeyRange range) {
        read(range, Limits.KEYS_COUNTED_MAX, 0);
        return this;
    }

    private CostEstimate delete(KeyRange range) {
        if (range.onlyKey().isEmpty()) {
            read(range, ALL, 0);
        }
        return this;
    }

    private void read(KeyRange range, long keysMax, long returnedMax) {
        if (range.isEmpty()) {
            return;
        }
        if (!hasReadKey && range.onlyKey().isPresent()) {
            hasReadKey = true;
            if (!sampling.isDue()) {
                work += UNSAMPLED_KEY_WORK;
                return;
            }
        }
        long keysBefore = sampledKeys;
        long bytesBefore = sampledBytes;
        if (!isSampleFull()) {
            state.scan(Keyspace.KV, range, revision, false, (key, live) -> {
                long bytes = OutcomeSize.of(key, live);
                sampling.found(bytes);
                sampledKeys++;
                sampledBytes += bytes;
                return sampledKeys - keysBefore < keysMax && !isSampleFull();
            });
        }
        long found = sampledKeys - keysBefore;
        long keys = !isSampleFull() ? found : range.onlyKey().isPresent() ? 1 : keysMax;
        if (keys > 0) {
            long bytesPerKey = found > 0 ? (sampledBytes - bytesBefore) / found : sampledBytes / sampledKeys;
            work += keys * (1 + bytesPerKey / Limits.VALUE_BYTES_PER_KEY);
            answerBytes += Math.min(keys, returnedMax) * bytesPerKey;
        }
    }

    private boolean isSampleFull() {
        return sampledKeys >= SAMPLE_KEYS || sampledBytes >= SAMPLE_BYTES;
    }
}
