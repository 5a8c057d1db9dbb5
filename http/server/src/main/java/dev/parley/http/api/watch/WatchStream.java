package dev.parley.http.api.watch;

import com.google.common.collect.Comparators;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.poll.EventWriter;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.message.Answer;
import dev.parley.http.message.HeapShare;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** A watch as a stream of server-sent events. Reads the next revisions only when the ones before are written. */
final class WatchStream implements Answer.Stream {
    /** The size of a snapshot's messages. It stays below 64 KiB, which a response sends even when memory is short. */
    private static final int PAGE_BYTES = 63 << 10;

    /** What a watcher keeps while nothing happens. */
    private static final int IDLE_BYTES_MAX = 128;

    /**
     * @param nanos a monotonic clock
     * @param openedAtMillis wall clock, for people
     * @param silenceMax a bookmark comes after it
     * @param clientGone whether the client hung up
     */
    record Parts(
            Caller caller,
            Replica replica,
            WatcherRegistry watches,
            LongSupplier nanos,
            long openedAtMillis,
            Duration silenceMax,
            BooleanSupplier clientGone,
            HeapShare.Part heap) {
        EventOutput output() {
            var memory = new StreamMemory(heap, nanos, () -> watches.isStopping() || clientGone.getAsBoolean());
            return new EventOutput(replica, memory, watches.segments(), 0);
        }
    }

    private final Parts parts;
    private final WatchedRange range;
    private final WatchFeed feed;
    private final Optional<String> form;
    private final Optional<WatchSnapshot> snapshot;
    private final JsonWriter json = new JsonWriter(IDLE_BYTES_MAX);
    private final Watcher watcher;
    private final ResumeCheck check;
    private final PositionCheck.Deadline deadline;
    private final AtomicBoolean mustCheckClient = new AtomicBoolean();
    private boolean begun;
    private long writtenNanos;

    /** @param snapshot comes first; the feed begins behind it */
    WatchStream(
            Parts parts,
            WatchedRange range,
            WatchFeed feed,
            Optional<WatchSnapshot> snapshot,
            ResumeCheck check,
            PositionCheck.Deadline deadline) {
        this.deadline = deadline;
        this.check = check;
        this.parts = parts;
        this.range = range;
        this.feed = feed;
        this.form = feed.form();
        this.snapshot = snapshot;
        this.watcher =
                parts.watches().open(parts.caller(), WatcherRegistry.Kind.SSE, range, feed, parts.openedAtMillis());
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        Semaphore more = new Semaphore(0);
        while (writeNext(out, more::release)) {
            more.acquireUninterruptibly();
        }
    }

    /** A thread that waits costs more memory than all the rest of a watcher, so while nothing happens there is none. */
    @Override
    public boolean writeNext(OutputStream out, Runnable again) throws IOException {
        if (begun) {
            // A hang-up ends the rest without the replica's answer, so reading on would pass every revision since the
            // rest began.
            if (hasHungUp()) {
                return false;
            }
            OptionalLong historyStart = check.refute();
            if (historyStart.isPresent()) {
                lagged(historyStart.getAsLong(), out);
                return false;
            }
            watcher.skipUnchanged();
        } else if (!begin(out)) {
            return false;
        }
        while (!watcher.isStopping()) {
            if (!writeWhatIsThere(out)) {
                return false;
            }
            if (hasHungUp()) {
                return false;
            }
            Duration untilDeadline = deadline.left();
            if (!untilDeadline.isPositive()) {
                closing(PositionCheck.FAILURE, out);
                throw new Answer.Dismissal();
            }
            Duration silence = Duration.ofNanos(parts.nanos().getAsLong() - writtenNanos);
            Duration left = Comparators.min(parts.silenceMax().minus(silence), untilDeadline);
            if (left.isPositive()) {
                boolean checksFirst = check.isPending() && left.compareTo(ResumeCheck.INTERVAL) > 0;
                watcher.rest(parts.replica(), checksFirst ? ResumeCheck.INTERVAL : left, again);
                if (mustCheckClient.get()) {
                    watcher.wake(); // the hint came too early to end the rest
                }
                return true;
            }
            if (parts.clientGone().getAsBoolean()) {
                return false;
            }
            // The client connects again, and then gets the refusal that a new watch gets.
            Optional<String> obstacle = obstacle();
            if (obstacle.isPresent()) {
                closing(obstacle.get(), out);
                return false;
            }
            bookmark();
            flush(out);
        }
        json.ascii("event: closing\ndata: {}\n\n");
        flush(out);
        return false;
    }

    private Optional<String> obstacle() {
        if (feed.keyspace() != Keyspace.CONFIG) {
            return Optional.empty();
        }
        try (EventOutput output = parts.output()) {
            return output.view().flatMap(feed::obstacle);
        }
    }

    private void closing(String detail, OutputStream out) throws IOException {
        json.ascii("event: closing\ndata: ").object();
        json.name("detail").text(detail).end().ascii("\n\n");
        flush(out);
    }

    /** Ends the stream without waiting for the next bookmark if the client has hung up. Any thread; does not block. */
    void checkClientSoon() {
        mustCheckClient.set(true);
        watcher.wake();
    }

    private boolean hasHungUp() {
        return mustCheckClient.getAndSet(false) && parts.clientGone().getAsBoolean();
    }

    private boolean begin(OutputStream out) throws IOException {
        begun = true;
        json.ascii(EventWriter.RETRY);
        if (snapshot.isPresent() && !writeSnapshot(snapshot.get(), out)) {
            return false;
        }
        bookmark(parts.replica().log());
        flush(out);
        return true;
    }

    @Override
    public void close() {
        watcher.close();
    }

    /** @return false when the watch is at its end */
    private boolean writeWhatIsThere(OutputStream out) throws IOException {
        while (!watcher.isStopping()) {
            Turns.pause();
            Step step = writeChunk(out);
            watcher.delivered();
            switch (step) {
                case Step.AtEnd end -> {
                    return true;
                }
                case Step.Gone(long compacted) -> {
                    lagged(compacted, out);
                    return false;
                }
                case Step.Changed changed -> throw new IllegalStateException("a change was not written");
                case Step.Passed passed -> bookmarkWhenDue(out);
            }
        }
        return true;
    }

    /** What somebody else who watches the same has read from here on need not be read again. */
    private Step writeChunk(OutputStream out) throws IOException {
        RecentMessages recent = parts.watches().recent();
        long from = feed.readRevision();
        Optional<RecentMessages.Messages> written = form.flatMap(asked -> recent.find(asked, from));
        if (written.isPresent()) {
            out.write(written.get().bytes());
            writtenNanos = parts.nanos().getAsLong();
            feed.skip(written.get().upTo());
            return written.get().last();
        }
        try (EventOutput output = parts.output()) {
            Step step = readChunk(out, output);
            output.closeView();
            if (json.size() > 0) {
                if (form.isPresent() && json.isWhole()) {
                    recent.add(
                            form.get(), from, new RecentMessages.Messages(json.toBytes(), feed.readRevision(), step));
                }
                flush(out);
            }
            return step;
        }
    }

    private Step readChunk(OutputStream out, EventOutput output) throws IOException {
        do {
            Step step = output.view().map(feed::step).orElseGet(Step.AtEnd::new);
            if (!(step instanceof Step.Changed)) {
                return step;
            }
            json.ascii("id: " + (feed.next() - 1) + "\ndata: ").object();
            feed.write(json, out, output);
            json.end().ascii("\n\n");
        } while (!isChunkFull(output));
        return new Step.Passed();
    }

    /** While memory is short, a stream sends what it has before its buffer would need any. */
    private boolean isChunkFull(EventOutput output) {
        return !json.isWhole()
                || json.size() >= EventOutput.PIECE_BYTES
                || !output.mayBuffer(json.size() + HeapShare.UNCOUNTED_BYTES / 2);
    }

    private void bookmarkWhenDue(OutputStream out) throws IOException {
        if (parts.nanos().getAsLong() - writtenNanos >= parts.silenceMax().toNanos()) {
            bookmark();
            flush(out);
        }
    }

    private void bookmark() {
        bookmark(Optional.empty());
    }

    /** @param log repeats a header of the response, which an {@code EventSource} cannot read */
    private void bookmark(Optional<UUID> log) {
        json.ascii("event: bookmark\nid: " + (feed.next() - 1) + "\ndata: ").object();
        feed.writePlace(json);
        log.ifPresent(id -> json.name("log").text(id.toString()));
        json.end().ascii("\n\n");
    }

    private void lagged(long compacted, OutputStream out) throws IOException {
        writeLagged(json, compacted);
        flush(out);
    }

    static void writeLagged(JsonWriter json, long compacted) {
        json.ascii("event: lagged\ndata: ").object();
        json.name("compacted_revision").number(compacted).end().ascii("\n\n");
    }

    private void flush(OutputStream out) throws IOException {
        json.writeTo(out);
        json.clear(IDLE_BYTES_MAX);
        out.flush();
        writtenNanos = parts.nanos().getAsLong();
    }

    // -- the snapshot ---------------------------------------------------------------------------------------------

    private boolean writeSnapshot(WatchSnapshot first, OutputStream out) throws IOException {
        Optional<KeyRange> rest = Optional.of(first.range());
        while (rest.isPresent()) {
            Turns.pause();
            try (EventOutput output = parts.output()) {
                Optional<Long> compacted = output.view().map(ClusterState::compactionRevision);
                if (compacted.isEmpty()) {
                    return false;
                }
                if (first.revision() < compacted.get()) {
                    output.closeView();
                    lagged(compacted.get(), out);
                    return false;
                }
                rest = first.page(json, out, output, rest.get(), PAGE_BYTES);
                output.closeView();
                flush(out);
            }
        }
        return true;
    }
}
