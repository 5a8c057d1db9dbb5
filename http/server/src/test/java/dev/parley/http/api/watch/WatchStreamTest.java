package dev.parley.http.api.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.FixedView;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.message.HeapShare;
import dev.parley.http.server.FixedReplica;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class WatchStreamTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final WatcherRegistry watches = new WatcherRegistry(stopping::get);

    private WatchStream stream(FixedView view, long from) {
        return stream(view, from, true);
    }

    private WatchStream stream(FixedView view, long from, boolean withValue) {
        KeyRange range = KeyRange.single(Key.of("k"));
        FixedReplica replica = new FixedReplica(any -> new Result.Unknown(), new Reading.Ready(view, 0));
        // each look at the clock takes a second
        LongSupplier clock = () -> nanos.addAndGet(1_000_000_000L);
        var feed = new KeyFeed(
                new WatchCursor(new Watch(range, Watch.Filter.ALL), from),
                new WatchEvents(Keyspace.KV, withValue, false, false));
        return new WatchStream(
                new WatchStream.Parts(
                        Caller.ANYBODY,
                        replica,
                        watches,
                        clock,
                        0,
                        Duration.ofSeconds(3),
                        () -> false,
                        HeapShare.UNBOUNDED),
                new WatchedRange(range, List.of()),
                feed,
                Optional.empty(),
                new ResumeCheck(replica, feed, 0),
                PositionCheck.Deadline.NEVER);
    }

    private static String run(WatchStream stream, ByteArrayOutputStream out) throws IOException {
        try (stream) {
            stream.writeTo(out);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void silenceIsBrokenByBookmarksUntilTheNodeStops() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                stopping.set(toString(StandardCharsets.UTF_8).split("event: bookmark", -1).length == 4);
            }
        };
        String text = run(stream(FixedView.ofPuts("k", 1, 0), 2), out);
        String bookmark = "event: bookmark\nid: 1\ndata: {\"revision\":1}\n\n";
        assertEquals("retry: 1000\n\n" + bookmark.repeat(3) + "event: closing\ndata: {}\n\n", text);
        assertEquals(List.of(), watches.list());
    }

    private ByteArrayOutputStream untilTheFirstSilence() {
        stopping.set(false);
        return new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                stopping.set(toString(StandardCharsets.UTF_8).split("event: bookmark", -1).length == 3);
            }
        };
    }

    @Test
    void whatOneHasReadIsNotReadAgainByWhoWatchesTheSameInTheSameForm() throws IOException {
        String first = run(stream(FixedView.ofPuts("k", 3, 0), 2), untilTheFirstSilence());
        assertTrue(first.contains("id: 2\ndata: ") && first.contains("\"v3\""), first);
        FixedView withoutRecords = FixedView.ofPuts("other", 3, 0);
        assertEquals(first, run(stream(withoutRecords, 2), untilTheFirstSilence()));

        String fromElsewhere = run(stream(withoutRecords, 3), untilTheFirstSilence());
        assertFalse(fromElsewhere.contains("\"v3\""), fromElsewhere);
        String inAnotherForm = run(stream(withoutRecords, 2, false), untilTheFirstSilence());
        assertFalse(inAnotherForm.contains("id: 2\ndata: "), inAnotherForm);
    }

    @Test
    void whoIsOvertakenByCompactionIsToldSoAtTheEnd() throws IOException {
        String text = run(stream(FixedView.ofPuts("k", 9, 5), 2), new ByteArrayOutputStream());
        assertTrue(text.endsWith("event: lagged\ndata: {\"compacted_revision\":5}\n\n"), text);
    }

    @Test
    void whatAClientHeldIsFreedWhenAWriteFails() {
        WatchStream stream = stream(FixedView.ofPuts("k", 9, 0), 1);
        assertThrows(
                IOException.class,
                () -> stream.writeTo(new java.io.OutputStream() {
                    @Override
                    public void write(int unit) throws IOException {
                        assertEquals(1, watches.list().size());
                        throw new IOException("gone");
                    }
                }));
        stream.close();
        assertEquals(List.of(), watches.list());
    }
}
