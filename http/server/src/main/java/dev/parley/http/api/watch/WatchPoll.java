package dev.parley.http.api.watch;

import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;

/** A watch that answers with the next message. */
record WatchPoll(WatchStream.Parts parts, WatchedRange range, WatchFeed feed) {
    /** How long a client that hung up goes unnoticed. */
    private static final Duration SLICE = Duration.ofMillis(500);

    /** @param confirm brings this node up to date before it says that nothing has changed, or throws a {@link Problem} */
    Answer answer(Duration wait, Runnable confirm) {
        long deadline = parts.nanos().getAsLong() + wait.toNanos();
        try (Watcher watcher = parts.watches()
                .open(parts.caller(), WatcherRegistry.Kind.LONG_POLL, range, feed, parts.openedAtMillis())) {
            while (true) {
                Optional<Answer> found = look();
                if (found.isPresent()) {
                    return found.get();
                }
                Duration left = Duration.ofNanos(deadline - parts.nanos().getAsLong());
                if (!left.isPositive() || watcher.isStopping() || parts.caller().hasExpired()) {
                    return lastLook(confirm);
                }
                watcher.await(parts.replica(), left.compareTo(SLICE) < 0 ? left : SLICE);
                watcher.delivered();
                requireClient();
            }
        }
    }

    private Answer lastLook(Runnable confirm) {
        try {
            confirm.run();
        } catch (Problem unconfirmed) {
            if (unconfirmed.type().status() != 503) {
                throw unconfirmed; // the caller may have lost its permission
            }
            return look().orElseThrow(() -> unconfirmed);
        }
        return look().orElseGet(this::nothing);
    }

    private void requireClient() {
        if (parts.clientGone().getAsBoolean()) {
            throw new Request.ClientGone(new EOFException("the client hung up while it waited for a change"));
        }
    }

    private Optional<Answer> look() {
        Turns.pause(); // Like a stream, a poll is not refused because one change wakes thousands.
        EventOutput output = parts.output();
        Optional<StateView> newest = output.view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        StateView view = newest.get();
        boolean handedOver = false;
        try {
            Step step = feed.step(view);
            while (step instanceof Step.Passed) {
                requireClient();
                step = feed.step(view);
            }
            return switch (step) {
                case Step.Changed changed -> {
                    handedOver = true;
                    yield Optional.of(Answer.of(200)
                            .revision(view.position().revision())
                            .unbuffered(Answer.JSON, new Body(output, feed)));
                }
                case Step.Gone(long compacted) -> throw Compaction.problem("from", compacted);
                case Step.AtEnd end -> Optional.empty();
                case Step.Passed passed -> Optional.empty();
            };
        } finally {
            if (!handedOver) {
                output.close();
            }
        }
    }

    private Answer nothing() {
        JsonWriter json = new JsonWriter(96);
        json.object().name("revision").number(feed.readRevision());
        json.name("events").array().endArray();
        json.name("next").number(feed.next()).end();
        return Answer.json(200, json);
    }

    /** Holds the state until it is written or given up. */
    private record Body(EventOutput output, WatchFeed feed) implements Answer.Stream {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            JsonWriter json = new JsonWriter(1 << 10);
            json.object();
            feed.write(json, out, output);
            output.closeView();
            json.name("next").number(feed.next()).end();
            json.writeTo(out);
        }

        @Override
        public void close() {
            output.close();
        }
    }
}
