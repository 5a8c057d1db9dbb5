package dev.parley.consistency.scenario;

import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.run.TestContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Watches a prefix, and resumes at the next node when a stream ends. The events can total gigabytes, so it only counts them. */
final class CountingWatch implements AutoCloseable {
    private static final Duration STREAM_TIME = Duration.ofHours(1);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final TestContext context;
    private final String prefix;
    private final EventStream streams;
    private final Thread reader;
    private volatile Progress progress;

    /** @param balance the number of puts minus the number of deletions, up to and including the revision */
    private record Progress(long revision, long balance) {}

    CountingWatch(TestContext context, String prefix, long afterRevision) {
        this.context = context;
        this.prefix = prefix;
        progress = new Progress(afterRevision, 0);
        Machine first = context.anyMachine();
        List<Machine> machines = context.cluster().machines();
        streams = new EventStream(first.credentials());
        reader = Thread.ofVirtual().unstarted(() -> watch(machines, machines.indexOf(first)));
        reader.start();
    }

    private void watch(List<Machine> machines, int first) {
        for (int turn = first; !Thread.currentThread().isInterrupted(); turn++) {
            String path = "/v1/watch?prefix=" + prefix + "&from=" + (progress.revision() + 1);
            streams.read(
                    HttpRequest.newBuilder(
                            machines.get(turn % machines.size()).url().resolve(path)),
                    (lines, last) -> count(lines),
                    STREAM_TIME,
                    message -> false);
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** A message counts only once its empty line has arrived, because a stream can break in the middle of a revision. */
    private void count(BufferedReader lines) throws IOException {
        long revision = progress.revision();
        long balance = progress.balance();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("id: ")) {
                revision = Long.parseLong(line.substring("id: ".length()));
            } else if (line.isEmpty()) {
                progress = new Progress(revision, balance);
            } else {
                balance += occurrences(line, "\"type\":\"put\"") - occurrences(line, "\"type\":\"delete\"");
            }
        }
    }

    private static int occurrences(String line, String text) {
        int count = 0;
        for (int at = line.indexOf(text); at >= 0; at = line.indexOf(text, at + 1)) {
            count++;
        }
        return count;
    }

    /** Reports a violation unless the number of puts minus the number of deletions reaches this value. */
    void expectBalance(long expected) {
        if (!Polling.await(() -> progress.balance() == expected, Crowd.TIMEOUT)) {
            context.reportViolation(
                    "missed-event",
                    "Up to revision " + progress.revision() + ", the puts minus the deletions in a watch of " + prefix
                            + " were " + progress.balance() + " instead of " + expected + ".");
        }
    }

    @Override
    public void close() {
        reader.interrupt();
        streams.close();
    }
}
