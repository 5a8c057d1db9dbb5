package dev.parley.store.view;

import dev.parley.store.command.Outcome;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.RangeRead;
import dev.parley.store.command.RangeRead.Content;
import dev.parley.store.command.RangeRead.Order;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Answers a {@link RangeRead} while it visits the live keys of its range in their order. Of a sorted range with a limit it holds
 * no more items than it returns.
 */
public final class RangeReader implements MapView.Visitor {
    private final RangeRead read;
    private final LongPredicate room;
    private final Comparator<Item> order;

    /** The last by the order comes first, if they do not come in the order anyway. */
    private final Queue<Item> chosen;

    private long chosenBytes;
    private long count;
    private long wanted;

    /** @param room whether there is room for items of so many bytes, by {@link OutcomeCodec#sizeBound}; asked again as they grow */
    public RangeReader(RangeRead read, LongPredicate room) {
        this.read = read;
        this.room = room;
        this.order = orderOf(read);
        this.chosen = read.comesInOrder() ? new ArrayDeque<>() : new PriorityQueue<>(order.reversed());
    }

    /**
     * Reads keys of users, and no more values than it returns if they come in order. The outcome is a refusal when that revision cannot be
     * read.
     *
     * @param room throws when there is none, see the constructor
     * @param known how many keys the range has at that revision, if it was counted before
     */
    public static Answer read(MapView view, RangeRead read, LongConsumer room, OptionalLong known) {
        long newest = ClusterState.revision(view);
        Optional<Outcome.Refused> refusal = revisionRefusal(view, newest, read);
        if (refusal.isPresent()) {
            return new Answer.Refused(refusal.get());
        }
        RangeReader reader = new RangeReader(read, bytes -> {
            room.accept(bytes);
            return true;
        });
        long revision = read.revision() == 0 ? newest : read.revision();
        if (read.content() == Content.COUNT && read.range().onlyKey().isEmpty()) {
            reader.count = known.orElseGet(() -> count(view, read.range(), revision));
        } else if (read.limit() > 0 && read.comesInOrder()) {
            reader.readPage(view, revision, known);
        } else {
            scan(view, read.range(), revision, reader);
        }
        return new Answer.Read(newest, reader.found());
    }

    /** Goes on until it knows that there is another page, and only counts what is behind. */
    private void readPage(MapView view, long revision, OptionalLong known) {
        Key[] last = new Key[1];
        scan(view, read.range(), revision, (key, live) -> {
            last[0] = key;
            return visit(key, live) && wanted <= read.limit();
        });
        if (wanted > read.limit()) {
            count = known.orElseGet(() -> count + count(view, read.range().behind(last[0]), revision));
        }
    }

    private static long count(MapView view, KeyRange range, long revision) {
        return range.isEmpty() ? 0 : view.count(Keyspace.KV, range, revision);
    }

    /** Visits the keys of users in their order. One key is looked up, which takes less than a scan. */
    public static void scan(MapView view, KeyRange range, long revision, MapView.Visitor visitor) {
        Optional<Key> only = range.onlyKey();
        if (only.isPresent()) {
            view.liveAt(Keyspace.KV, only.get(), revision).ifPresent(live -> visitor.visit(only.get(), live));
        } else if (!range.isEmpty()) {
            view.scan(Keyspace.KV, range, revision, false, visitor);
        }
    }

    public sealed interface Answer {
        /** @param newest revision of the view */
        record Read(long newest, RangeRead.Found found) implements Answer {}

        record Refused(Outcome.Refused why) implements Answer {}
    }

    /** Why the revision cannot be read. */
    public static Optional<Outcome.Refused> revisionRefusal(MapView view, long newest, RangeRead read) {
        if (read.revision() > newest) {
            return Optional.of(new Outcome.RevisionAhead(newest));
        }
        if (read.revision() == 0) {
            return Optional.empty();
        }
        long compacted = ClusterState.compactionRevision(view);
        return read.revision() < compacted ? Optional.of(new Outcome.RevisionGone(compacted)) : Optional.empty();
    }

    private static Comparator<Item> orderOf(RangeRead read) {
        Comparator<Item> order =
                switch (read.order()) {
                    case KEY -> Comparator.comparing(Item::key);
                    case VERSION ->
                        Comparator.comparingLong(item -> item.version().version());
                    case CREATE_REVISION ->
                        Comparator.comparingLong(item -> item.version().createRevision());
                    case MOD_REVISION ->
                        Comparator.comparingLong(item -> item.version().modRevision());
                    case VALUE -> Comparator.comparing(item -> item.version().value());
                };
        return (read.descending() ? order.reversed() : order).thenComparing(Item::key);
    }

    @Override
    public boolean visit(Key key, Live live) {
        count++;
        if (read.content() != Content.COUNT
                && read.created().contains(live.createRevision())
                && read.modified().contains(live.modRevision())) {
            wanted++;
            choose(new Item(key, read.order() == Order.VALUE ? live : shown(live)));
        }
        return !isTooLarge();
    }

    private void choose(Item item) {
        if (read.limit() > 0 && chosen.size() == read.limit()) {
            if (order.compare(item, chosen.element()) > 0) {
                return;
            }
            chosenBytes -= sizeOf(chosen.remove());
        }
        chosenBytes += sizeOf(item);
        chosen.add(item);
    }

    private static long sizeOf(Item item) {
        return OutcomeCodec.sizeBound(item.key(), item.version());
    }

    private Live shown(Live live) {
        return read.content() == Content.VALUES
                ? live
                : new Live(
                        live.createRevision(),
                        live.modRevision(),
                        live.version(),
                        live.lease(),
                        live.contentType(),
                        Bytes.EMPTY);
    }

    /** The items measure more than they may. */
    public boolean isTooLarge() {
        return !room.test(chosenBytes);
    }

    /** What the items measure. */
    public long bytes() {
        return chosenBytes;
    }

    public RangeRead.Found found() {
        List<Item> items = new ArrayList<>(chosen);
        items.sort(order);
        if (read.order() == Order.VALUE) {
            items.replaceAll(item -> new Item(item.key(), shown(item.version())));
        }
        return new RangeRead.Found(items, read.limit() > 0 && wanted > read.limit(), count);
    }
}
