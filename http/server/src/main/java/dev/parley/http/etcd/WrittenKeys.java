package dev.parley.http.etcd;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.EtcdTransaction.Request;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.List;
import java.util.TreeSet;

/**
 * What a transaction may write. A key may be put once, and not be deleted too; deletes may overlap, and so may the branches of one
 * comparison, of which only one is done.
 */
final class WrittenKeys {
    private final TreeSet<Bytes> puts = new TreeSet<>();
    private final RangeSet<Bytes> deletes = TreeRangeSet.create();

    private WrittenKeys() {}

    /** @throws EtcdFailure when a key is written twice */
    static void check(EtcdTransaction transaction) {
        ofBothBranches(transaction);
    }

    private static WrittenKeys ofBothBranches(EtcdTransaction transaction) {
        WrittenKeys both = of(transaction.success());
        WrittenKeys otherwise = of(transaction.failure());
        both.puts.addAll(otherwise.puts);
        both.deletes.addAll(otherwise.deletes);
        return both;
    }

    private static WrittenKeys of(List<Request> requests) {
        WrittenKeys all = new WrittenKeys();
        for (Request request : requests) {
            WrittenKeys one = new WrittenKeys();
            switch (request) {
                case Request.Put put -> one.puts.add(put.key().bytes());
                case Request.DeleteRange delete -> one.delete(delete.range());
                case Request.Nested nested -> one = ofBothBranches(nested.transaction());
                case Request.Range range -> {}
            }
            all.add(one);
        }
        return all;
    }

    private void delete(KeyRange range) {
        if (!range.isEmpty()) {
            deletes.add(range.end()
                    .map(end -> Range.closedOpen(range.start(), end))
                    .orElseGet(() -> Range.atLeast(range.start())));
        }
    }

    private void add(WrittenKeys other) {
        boolean meets = other.puts.stream().anyMatch(key -> puts.contains(key) || deletes.contains(key))
                || other.deletes.asRanges().stream().anyMatch(this::putsWithin);
        if (meets) {
            throw EtcdFailure.invalid("duplicate key given in txn request");
        }
        puts.addAll(other.puts);
        deletes.addAll(other.deletes);
    }

    private boolean putsWithin(Range<Bytes> range) {
        Bytes first = puts.ceiling(range.lowerEndpoint());
        return first != null && range.contains(first);
    }
}
