package dev.parley.http.api.watch;

import com.google.common.collect.Comparators;
import dev.parley.http.api.answer.Compaction;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** One watch of a WebSocket, on a thread of its own. Ends when it is told to, or when compaction overtakes it. */
final class SocketWatch {
    /** A frame is copied into a string, which can take two bytes a character, and from there into a buffer. */
    private static final int FRAME_COPIES = 3;

    private final WatchSocket.Parts parts;
    private final WatchId id;
    private final Watcher watcher;
    private final PositionCheck.Deadline deadline;
    private final AtomicBoolean over;
    private final WatchSocket socket;
    private final BiConsumer<WatchId, Optional<Problem>> gone;
    private final CompletableFuture<Void> created = new CompletableFuture<>();
    private long sentNanos;
    private Optional<Problem> problem = Optional.empty();

    /**
     * @param watcher closed by this; ends when {@code over} is set
     * @param gone called once, at the end
     */
    SocketWatch(
            WatchSocket.Parts parts,
            WatchId id,
            Watcher watcher,
            PositionCheck.Deadline deadline,
            AtomicBoolean over,
            WatchSocket socket,
            BiConsumer<WatchId, Optional<Problem>> gone) {
        this.parts = parts;
        this.id = id;
        this.watcher = watcher;
        this.deadline = deadline;
        this.over = over;
        this.socket = socket;
        this.gone = gone;
    }

    /** Starts the watch's thread. The result completes when the client has been told of the watch. */
    CompletableFuture<Void> start() {
        Thread.ofVirtual().name("parley-watch").start(this::run);
        return created;
    }

    /** Any thread. */
    void end() {
        over.set(true);
        watcher.wake();
    }

    private void run() {
        try (watcher) {
            parts.inTurns().execute(this::confirmAndCatchUp);
            while (!watcher.isStopping() && problem.isEmpty()) {
                parts.inTurns().execute(this::sendWhatIsThere);
                Duration silence = Duration.ofNanos(parts.ambient().nanos().getAsLong() - sentNanos);
                Duration left = parts.silenceMax().minus(silence);
                if (problem.isPresent()) {
                    break;
                }
                Duration untilDeadline = deadline.left();
                if (!untilDeadline.isPositive()) {
                    socket.dismiss();
                    break;
                }
                if (left.isPositive()) {
                    watcher.await(parts.replica(), Comparators.min(left, untilDeadline));
                    watcher.delivered();
                } else {
                    note("bookmark");
                }
            }
        } finally {
            created.complete(null);
            gone.accept(id, problem);
        }
    }

    private void confirmAndCatchUp() {
        Turns.take();
        note("created");
        created.complete(null);
        sendWhatIsThere();
    }

    private void note(String what) {
        JsonWriter json = begin();
        json.name(what).bool(true);
        watcher.feed().writePlace(json);
        parts.replica().log().ifPresent(log -> json.name("log").text(log.toString()));
        json.end();
        send(json::writeTo, () -> {});
    }

    private JsonWriter begin() {
        JsonWriter json = new JsonWriter(256);
        id.writeTo(json.object().name("id"));
        return json;
    }

    private void send(WatchSocket.Message message, Runnable beforeWaiting) {
        socket.send(message, beforeWaiting);
        sentNanos = parts.ambient().nanos().getAsLong();
    }

    private void sendWhatIsThere() {
        while (!watcher.isStopping() && problem.isEmpty()) {
            Turns.pause();
            try (EventOutput output = output()) {
                switch (output.view().map(watcher.feed()::step).orElseGet(Step.AtEnd::new)) {
                    case Step.AtEnd end -> {
                        watcher.delivered();
                        return;
                    }
                    case Step.Gone(long compacted) -> problem = Optional.of(Compaction.problem("from", compacted));
                    case Step.Passed passed -> {
                        output.closeView();
                        bookmarkWhenDue();
                    }
                    case Step.Changed changed -> send(out -> writeEvents(out, output), output::closeView);
                }
            }
            watcher.delivered();
        }
    }

    private void writeEvents(OutputStream out, EventOutput output) throws IOException {
        JsonWriter json = begin();
        try {
            watcher.feed().write(json, out, output);
            output.closeView();
            json.end().writeTo(out);
        } catch (EventOutput.Overtaken overtaken) {
            if (!json.isWhole()) {
                throw overtaken; // a part of the message has been sent
            }
            problem = Optional.of(Compaction.problem("from", overtaken.compactionRevision));
        }
    }

    /** A cancelled watch still finishes its message, because half a message would end the whole connection. */
    private EventOutput output() {
        WatcherRegistry watches = parts.desk().watches();
        var memory = new StreamMemory(parts.heap(), parts.ambient().nanos(), watches::isStopping);
        return new EventOutput(parts.replica(), memory, watches.segments(), FRAME_COPIES);
    }

    private void bookmarkWhenDue() {
        if (parts.ambient().nanos().getAsLong() - sentNanos
                >= parts.silenceMax().toNanos()) {
            note("bookmark");
        }
    }
}
