package dev.parley.coordination.process.host;

import com.google.common.collect.MapMaker;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.LineBuffer;
import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.coordination.process.ProcessHost.LogListener;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Texts;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the processes of this node say. Whoever says something only puts it into the bounded buffer of the process; one thread
 * writes it to files and then tells those who follow, so that a listener sees the files' lines and the new ones without a gap.
 */
final class Outputs implements AutoCloseable {
    static final int TEXT_CHARS_MAX = 8_192;
    static final int NEWEST_MAX = 10_000;

    /** What waits of one process to be written, at most. */
    private static final int LINES_WAITING_MAX = 2_000;

    private static final int CHARS_WAITING_MAX = 1 << 20;
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);

    private final MemoryAccount memory = MemoryAccount.limitedTo(MemoryBudget.PROCESS_OUTPUT.bytes());
    private final OutputConfig config;
    private final LongSupplier epochMillis;

    /** A voice lives for as long as a sink, a follower or a task refers to it. A later one continues from the files. */
    private final Map<String, Voice> voices = new MapMaker().weakValues().makeMap();

    private final Mutex voicesLock = new Mutex();
    private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
    private final Map<String, List<LogListener>> listeners = new HashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final AtomicBoolean isSweepQueued = new AtomicBoolean();
    private final Thread writer =
            Thread.ofPlatform().daemon().name("process-output").unstarted(this::write);

    private sealed interface Task {
        /** The voice has lines to be written. At most one waits for each voice. */
        record Write(Voice voice) implements Task {}

        /** @param next number of the first line that the listener is told of as a new one */
        record Follow(Voice voice, int newest, long next, LogListener listener) implements Task {}

        record Leave(String name, LogListener listener) implements Task {}

        record Sweep(Supplier<Optional<Set<String>>> processes) implements Task {}

        record End() implements Task {}
    }

    Outputs(OutputConfig config, LongSupplier epochMillis) {
        this.config = config;
        this.epochMillis = epochMillis;

        writer.start();
    }

    /** One process's lines. */
    private final class Voice {
        private final String name;
        private final OutputFiles files;
        private final LineBuffer waiting = new LineBuffer(LINES_WAITING_MAX, CHARS_WAITING_MAX, memory);
        private final AtomicBoolean announced = new AtomicBoolean();
        private final Mutex order = new Mutex();
        private long next;
        private long written; // of the writer's thread alone

        Voice(String name) {
            this.name = name;
            this.files = OutputFiles.of(config, name);
            this.written = files.lastNumber();
            this.next = written + 1;
        }

        /** Number of the next line. */
        long next() {
            return order.get(() -> next);
        }

        void say(String stream, String text) {
            String line = Texts.wellFormed(Texts.shortened(text, TEXT_CHARS_MAX))
                    .replace('\n', ' ')
                    .replace('\r', ' ');
            // The lines wait in the order of their numbers.
            order.run(() -> waiting.add(new LogLine(next++, epochMillis.getAsLong(), stream, line)));
            if (announced.compareAndSet(false, true)) {
                tasks.add(new Task.Write(this));
            }
        }

        /** Writes what waits and tells those who follow. */
        void write() {
            announced.set(false); // first: what is said from here on is announced again
            List<LogLine> lines = waiting.take();
            if (!lines.isEmpty()) {
                files.append(lines);
                written = lines.getLast().number();
                for (LogListener listener : List.copyOf(listeners.getOrDefault(name, List.of()))) {
                    tell(name, listener, lines);
                }
            }
        }
    }

    Kind.LogSink sink(String name) {
        return voice(name)::say;
    }

    /** Locked so that a process never has two voices, which would give two lines the same number. */
    private Voice voice(String name) {
        return voicesLock.get(() -> voices.computeIfAbsent(name, Voice::new));
    }

    /** Whether anything of this process is still kept in memory. */
    boolean remembers(String name) {
        return voices.containsKey(name);
    }

    /** The writer's thread looks up the processes and deletes, so a process that starts meanwhile loses nothing. */
    void deleteAllBut(Supplier<Optional<Set<String>>> processes) {
        if (isSweepQueued.compareAndSet(false, true)) {
            tasks.add(new Task.Sweep(processes));
        }
    }

    AutoCloseable follow(String name, int newest, LogListener listener) {
        Voice voice = voice(name);
        tasks.add(new Task.Follow(voice, Math.clamp(newest, 0, NEWEST_MAX), voice.next(), listener));
        return () -> tasks.add(new Task.Leave(voice.name, listener));
    }

    private void write() {
        while (true) {
            Task task;
            try {
                task = tasks.take();
            } catch (InterruptedException stop) {
                return;
            }
            switch (task) {
                case Task.Write(Voice voice) -> voice.write();
                case Task.Follow follow -> begin(follow);
                case Task.Leave(String name, LogListener listener) -> leave(name, listener);
                case Task.Sweep(var processes) -> {
                    isSweepQueued.set(false);
                    OutputFiles.deleteAllBut(config.directory(), processes);
                }
                case Task.End end -> {
                    voices.values().forEach(Voice::write);
                    return;
                }
            }
        }
    }

    /** What was said before the call is written by now; what was said since then may be, too. */
    private void begin(Task.Follow follow) {
        Voice voice = follow.voice();
        listeners.computeIfAbsent(voice.name, none -> new ArrayList<>()).add(follow.listener());
        int since = (int) Math.max(0, voice.written + 1 - follow.next());
        List<LogLine> lines = voice.files.newest(follow.newest() + since);
        int before = (int)
                lines.stream().filter(line -> line.number() < follow.next()).count();
        int tooOld = Math.max(0, before - follow.newest());
        tell(voice.name, follow.listener(), lines.subList(tooOld, before));
        follow.listener().caughtUp();
        if (listeners.getOrDefault(voice.name, List.of()).contains(follow.listener())) {
            tell(voice.name, follow.listener(), lines.subList(before, lines.size()));
        }
    }

    /** A listener that fails is told nothing more. */
    private void tell(String name, LogListener listener, List<LogLine> lines) {
        try {
            lines.forEach(listener::line);
        } catch (RuntimeException broken) {
            leave(name, listener);
        }
    }

    private void leave(String name, LogListener listener) {
        listeners.computeIfPresent(name, (same, left) -> {
            left.remove(listener);
            return left.isEmpty() ? null : left;
        });
    }

    /** Waits for what was said to be written, at most two seconds. May be called twice. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            tasks.add(new Task.End());
            try {
                writer.join(LAST_WORDS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
