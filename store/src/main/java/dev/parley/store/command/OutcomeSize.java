package dev.parley.store.command;

import dev.parley.store.command.Outcome.EtcdTransactionDone.Response;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.Outcome.TransactionDone.Result;
import dev.parley.store.data.Key;
import dev.parley.store.data.Version;
import java.util.List;

/** Estimates the heap that an outcome takes for what it has read from the state. The rest of an outcome is no larger than its command. */
public final class OutcomeSize {
    /** The objects around the bytes of one item. */
    private static final int ITEM_BYTES = 128;

    /** A holder or a waiter of a lock, with a typical owner. */
    private static final int CLAIM_BYTES = 192;

    private OutcomeSize() {}

    public static long of(Outcome outcome) {
        if (outcome instanceof Outcome.Stored) {
            return 0; // most outcomes, which are spared the search below
        }
        return switch (outcome) {
            case Outcome.TransactionDone done -> ofResults(done.results());
            case Outcome.EtcdTransactionDone done -> ofResponses(done.responses());
            case Outcome.Replayed replayed -> of(replayed.first());
            case Outcome.LockHeld held ->
                (long) CLAIM_BYTES * (held.holders().size() + held.waiting().size());
            case Outcome.LockAbandoned left ->
                (long) CLAIM_BYTES * (left.holders().size() + left.waiting().size());
            default -> 0;
        };
    }

    /** Returns what a key with its value adds to an outcome. */
    public static long of(Key key, Version.Live version) {
        return ITEM_BYTES + OutcomeCodec.sizeBound(key, version);
    }

    private static long ofResults(List<Result> results) {
        long bytes = 0;
        for (Result result : results) {
            if (result instanceof Result.Get get) {
                bytes += get.item().map(OutcomeSize::of).orElse(0L);
            } else if (result instanceof Result.Range range) {
                bytes += ofItems(range.items());
            }
        }
        return bytes;
    }

    private static long ofResponses(List<Response> responses) {
        long bytes = 0;
        for (Response response : responses) {
            bytes += switch (response) {
                case Response.Put put -> put.previous().map(OutcomeSize::of).orElse(0L);
                case Response.Deleted deleted -> ofItems(deleted.previous());
                case Response.Range range -> ofItems(range.found().items());
                case Response.Nested nested -> ofResponses(nested.responses());
            };
        }
        return bytes;
    }

    private static long ofItems(List<Item> items) {
        return items.stream().mapToLong(OutcomeSize::of).sum();
    }

    private static long of(Item item) {
        return of(item.key(), item.version());
    }
}
