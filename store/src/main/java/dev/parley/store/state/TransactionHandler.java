package dev.parley.store.state;

import dev.parley.store.command.Command.Comparison;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.Command.Transaction;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.Outcome.TransactionDone;
import dev.parley.store.command.Outcome.TransactionDone.Result;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.data.Key;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Version.Live;
import dev.parley.store.state.PendingChanges.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One transaction: compares, collects the changes of one branch, answers, and only then writes. A refusal leaves nothing behind. */
final class TransactionHandler {
    private final BatchContext run;
    private final PendingChanges pending;
    private final long answerBytesMax;
    private long answerBytes = OutcomeCodec.FRAME_SIZE_BOUND;

    /** One delete alone was more than a command may do. */
    private boolean rangeLeft;

    private TransactionHandler(BatchContext run, long answerBytesMax) {
        this.run = run;
        this.pending = new PendingChanges(run);
        this.answerBytesMax = answerBytesMax;
    }

    /** @param answerBytesMax what the results may measure together */
    static Outcome transact(BatchContext run, String author, Transaction transaction, long answerBytesMax) {
        return new TransactionHandler(run, answerBytesMax).transact(author, transaction);
    }

    private Outcome transact(String author, Transaction transaction) {
        boolean succeeded = succeeds(transaction);
        List<Operation> branch = succeeded ? transaction.success() : transaction.failure();
        Optional<Outcome> refusal = leaseNotFound(branch);
        List<Result> results = new ArrayList<>(branch.size());
        for (int i = 0; i < branch.size() && refusal.isEmpty(); i++) {
            results.add(perform(branch.get(i)));
            refusal = sizeRefusal();
        }
        refusal = refusal.or(pending::refusal);
        return refusal.orElseGet(() -> new TransactionDone(succeeded, pending.commit(author), List.copyOf(results)));
    }

    /** The operations it would do now. */
    static List<Operation> branch(BatchContext run, Transaction transaction) {
        return new TransactionHandler(run, 0).succeeds(transaction) ? transaction.success() : transaction.failure();
    }

    private boolean succeeds(Transaction transaction) {
        return transaction.comparisons().stream().allMatch(this::holds);
    }

    private Optional<Outcome> leaseNotFound(List<Operation> branch) {
        for (Operation operation : branch) {
            if (operation instanceof Operation.Put put) {
                Optional<Outcome> refusal = LeaseHandler.choiceRefusal(run, put.lease());
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Outcome> sizeRefusal() {
        if (rangeLeft || pending.weight() > Limits.KEYS_PER_COMMAND_MAX) {
            return Optional.of(new Outcome.RangeTooLarge(Limits.KEYS_PER_COMMAND_MAX));
        }
        return answerBytes > answerBytesMax
                ? Optional.of(new Outcome.AnswerTooLarge(answerBytesMax))
                : Optional.empty();
    }

    private Result perform(Operation operation) {
        answerBytes += OutcomeCodec.RESULT_SIZE_BOUND;
        return switch (operation) {
            case Operation.Put put -> {
                Live stored = pending.put(put.key(), put.value(), put.contentType(), leaseOf(put.lease()));
                yield new Result.Put(pending.revision(), stored.version(), stored.version() == 1);
            }
            case Operation.Get get -> new Result.Get(pending.live(get.key()).map(live -> item(get.key(), live)));
            case Operation.Delete delete -> {
                PendingChanges.Cleared cleared = pending.delete(delete.range());
                rangeLeft |= cleared.more();
                yield new Result.Deleted(cleared.keys());
            }
            case Operation.Range range -> range(range);
        };
    }

    private static long leaseOf(LeaseChoice choice) {
        return switch (choice) {
            case LeaseChoice.None none -> LeaseId.NONE;
            case LeaseChoice.Existing existing -> existing.lease();
            case LeaseChoice.Own own -> throw new IllegalStateException("a transaction unexpectedly created a lease");
        };
    }

    private Result.Range range(Operation.Range range) {
        List<Item> items = new ArrayList<>();
        boolean[] more = {false};
        pending.scan(range.range(), (key, live) -> {
            more[0] = items.size() == range.limit();
            if (!more[0]) {
                items.add(item(key, live));
            }
            return !more[0] && answerBytes <= answerBytesMax;
        });
        return new Result.Range(List.copyOf(items), more[0]);
    }

    private Item item(Key key, Live live) {
        answerBytes += OutcomeCodec.sizeBound(key, live);
        return new Item(key, live);
    }

    private boolean holds(Comparison comparison) {
        return switch (comparison) {
            case Comparison.OfNumber of ->
                of.relation().holds(Long.compare(numberOf(of, pending.before(of.key())), of.operand()));
            case Comparison.OfValue of ->
                pending.live(of.key())
                        .map(live -> of.relation().holds(live.value().compareTo(of.operand())))
                        .orElse(false);
        };
    }

    private static long numberOf(Comparison.OfNumber comparison, Numbers numbers) {
        return switch (comparison.field()) {
            case VERSION -> numbers.version();
            case CREATE_REVISION -> numbers.createRevision();
            case MOD_REVISION -> numbers.modRevision();
        };
    }
}
