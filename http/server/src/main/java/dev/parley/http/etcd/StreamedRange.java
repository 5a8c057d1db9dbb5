package dev.parley.http.etcd;

import dev.parley.http.etcd.message.KeyValue;
import dev.parley.store.command.Outcome.Item;
import dev.parley.store.command.RangeRead;
import dev.parley.store.command.RangeRead.Content;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version.Live;
import dev.parley.store.view.RangeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The result of a range read, fetched in batches so that it never has to fit into memory. Every pass yields the same keys. A range that is
 * sorted by anything but the key has to be sorted in memory first; only its values are streamed.
 */
final class StreamedRange {
    /** A batch ends with the first key that takes it beyond this size. */
    static final int BATCH_BYTES = 512 << 10;

    /** The memory that a key's objects take in addition to its bytes. */
    private static final int OVERHEAD_BYTES = 200;

    private final PinnedView pinned;
    private final RangeRead read;
    private final long revision;
    private final CallScope scope;
    private Optional<RangeRead.Found> sorted = Optional.empty();

    /** @param read whose revision exists in the pinned view */
    StreamedRange(PinnedView pinned, RangeRead read, CallScope scope) {
        this.pinned = pinned;
        this.read = read;
        this.revision = pinned.pin(read.revision());
        this.scope = scope;
    }

    /** The same read with other content, or at another revision. */
    static RangeRead with(RangeRead read, long revision, Content content) {
        return new RangeRead(
                read.range(),
                revision,
                read.limit(),
                read.order(),
                read.descending(),
                read.created(),
                read.modified(),
                content);
    }

    /**
     * Passes the result to the consumer, which may wait for the client.
     *
     * @return whether the limit left out keys
     */
    boolean forEachBatch(Consumer<List<KeyValue>> consumer) {
        LastBatch last = forEachBatchButLast(consumer);
        if (!last.keys().isEmpty()) {
            consumer.accept(last.keys());
        }
        return last.more();
    }

    /**
     * @param keys empty only if the whole result is empty
     * @param more whether the limit left out keys
     */
    record LastBatch(List<KeyValue> keys, boolean more) {}

    /** As {@link #forEachBatch}, but returns the last batch instead of passing it to the consumer. */
    LastBatch forEachBatchButLast(Consumer<List<KeyValue>> consumer) {
        if (read.content() == Content.COUNT || read.range().isEmpty()) {
            return new LastBatch(List.of(), false);
        }
        Pass pass = new Pass();
        while (true) {
            if (scope.over().getAsBoolean()) {
                throw EtcdFailure.stopped();
            }
            List<KeyValue> batch = pinned.read(pass::nextBatch);
            if (pass.isFinished) {
                return new LastBatch(batch, pass.hasMore);
            }
            consumer.accept(batch);
        }
    }

    private RangeRead.Found sortedKeys(MapView view) {
        if (sorted.isEmpty()) {
            RangeRead keys = with(read, revision, Content.KEYS);
            sorted = Optional.of(
                    switch (RangeReader.read(view, keys, new AnswerRoom(scope.heap()), OptionalLong.empty())) {
                        case RangeReader.Answer.Read result -> result.found();
                        case RangeReader.Answer.Refused refused -> throw EtcdFailure.of(refused.why());
                    });
        }
        return sorted.get();
    }

    private final class Pass {
        private KeyRange remaining = read.range();
        private List<KeyValue> batch = List.of();
        private long batchBytes;
        private long returned;
        private boolean isFinished;
        private boolean hasMore;

        List<KeyValue> nextBatch(MapView view) {
            batch = new ArrayList<>();
            batchBytes = 0;
            isFinished = true;
            if (read.order() == RangeRead.Order.KEY) {
                view.scan(Keyspace.KV, remaining, revision, read.descending(), this::visit);
            } else {
                lookUp(view, sortedKeys(view));
            }
            return batch;
        }

        /** Looks one key past a full batch, to learn whether that batch is the last. */
        private boolean visit(Key key, Live live) {
            if (!read.created().contains(live.createRevision())
                    || !read.modified().contains(live.modRevision())) {
                return true;
            }
            if (read.limit() > 0 && returned == read.limit()) {
                hasMore = true;
                return false;
            }
            if (batchBytes >= BATCH_BYTES) {
                isFinished = false;
                return false;
            }
            add(key, live);
            if (batchBytes >= BATCH_BYTES) {
                remaining = read.descending()
                        ? new KeyRange(remaining.start(), Optional.of(key.bytes()))
                        : remaining.behind(key);
            }
            return true;
        }

        private void lookUp(MapView view, RangeRead.Found keys) {
            hasMore = keys.more();
            while (batchBytes < BATCH_BYTES && returned < keys.items().size()) {
                Item item = keys.items().get((int) returned);
                add(item.key(), view.liveAt(Keyspace.KV, item.key(), revision).orElseThrow());
            }
            isFinished = returned == keys.items().size();
        }

        private void add(Key key, Live live) {
            KeyValue whole = KeyAnswers.keyValue(key, live);
            KeyValue shown = read.content() == Content.VALUES
                    ? whole
                    : whole.toBuilder().clearValue().build();
            batch.add(shown);
            batchBytes += OVERHEAD_BYTES + shown.getSerializedSize();
            returned++;
        }
    }
}
