package dev.parley.http.api.watch;

import dev.parley.http.api.answer.Compaction;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.StreamMemory;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Turns;
import dev.parley.store.watch.WatchCursor.Step;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One watch of a WebSocket, on a thread of its own. Ends when it is told to, or when compaction overtakes it. */
final class SocketWatch {
    private final WatchSocket.Parts parts;
    private final WatchId id;
    private final Watcher watcher;
    private final AtomicBoolean over;
    private final Consumer<WatchSocket.Message> sender;
    private final BiConsumer<WatchId, Optional<Problem>> gone;
    private final CompletableFuture<Void> created = new CompletableFuture<>();
    private long sentNanos;
    private Optional<Problem> problem = Optional.empty();

    /**
     * @param watcher closed by this; ends when {@code over} is set
     * @param sender returns when the connection has taken the message
     * @param gone called once, at the end
     */
    SocketWatch(
            WatchSocket.Parts parts,
            WatchId id,
            Watcher watcher,
            AtomicBoolean over,
            Consumer<WatchSocket.Message> sender,
            BiConsumer<WatchId, Optional<Problem>> gone) {
        this.parts = parts;
        this.id = id;
        this.watcher = watcher;
        this.over = over;
        this.sender = sender;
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
                parts.inTurns().execute(() -> problem = sendWhatIsThere());
                Duration silence = Duration.ofNanos(parts.ambient().nanos().getAsLong() - sentNanos);
                Duration left = parts.silenceMax().minus(silence);
                if (problem.isPresent()) {
                    break;
                }
                if (left.isPositive()) {
                    watcher.await(parts.replica(), left);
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
        problem = sendWhatIsThere();
    }

    private void note(String what) {
        JsonWriter json = begin();
        json.name(what).bool(true);
        watcher.feed().writePlace(json);
        parts.replica().log().ifPresent(log -> json.name("log").text(log.toString()));
        json.end();
        send(json::writeTo);
    }

    private JsonWriter begin() {
        JsonWriter json = new JsonWriter(256);
        id.writeTo(json.object().name("id"));
        return json;
    }

    private void send(WatchSocket.Message message) {
        sender.accept(message);
        sentNanos = parts.ambient().nanos().getAsLong();
    }

    /** @return why the watch is at its end */
    private Optional<Problem> sendWhatIsThere() {
        while (!watcher.isStopping()) {
            Optional<StateView> newest = parts.replica().view();
            if (newest.isEmpty()) {
                return Optional.empty();
            }
            try (StateView view = newest.get()) {
                switch (watcher.feed().step(view)) {
                    case Step.AtEnd end -> {
                        watcher.delivered();
                        return Optional.empty();
                    }
                    case Step.Gone(long compacted) -> {
                        return Optional.of(Compaction.problem("from", compacted));
                    }
                    case Step.Passed passed -> bookmarkWhenDue();
                    case Step.Changed changed ->
                        send(out -> {
                            JsonWriter json = begin();
                            watcher.feed().write(json, view, output(out));
                            json.end().writeTo(out);
                        });
                }
            }
            watcher.delivered();
        }
        return Optional.empty();
    }

    /** A cancelled watch still finishes its message, because half a message would end the whole connection. */
    private EventOutput output(OutputStream out) {
        WatcherRegistry watches = parts.desk().watches();
        return watches.output(
                out, new StreamMemory(parts.heap(), parts.ambient().nanos(), watches::isStopping));
    }

    private void bookmarkWhenDue() {
        if (parts.ambient().nanos().getAsLong() - sentNanos
                >= parts.silenceMax().toNanos()) {
            note("bookmark");
        }
    }
}
