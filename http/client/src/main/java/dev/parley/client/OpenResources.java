package dev.parley.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** What a client must end when it is closed. Thread-safe; no lock is held while a resource closes. */
final class OpenResources {
    private final Set<BackgroundLoop> loops = ConcurrentHashMap.newKeySet();
    private final Set<TermRunner> runs = ConcurrentHashMap.newKeySet();
    private final Set<StopCallbacks> stops = ConcurrentHashMap.newKeySet();
    private final Map<Object, Runnable> others = new ConcurrentHashMap<>();
    private final Runnable disconnect;
    private final Duration grace;
    private volatile boolean acceptsLoops = true;
    private volatile boolean acceptsOthers = true;

    /** @param grace how long a run may take to stop */
    OpenResources(Runnable disconnect, Duration grace) {
        this.grace = grace;
        this.disconnect = disconnect;
    }

    void add(BackgroundLoop loop) {
        loops.add(loop);
        if (!acceptsLoops) {
            loop.stop();
        }
    }

    /** Adds a run on one of the program's own threads. */
    void add(TermRunner run) {
        runs.add(run);
    }

    /** Adds callbacks that must run while their lock is still held. */
    void add(StopCallbacks callbacks) {
        stops.add(callbacks);
    }

    /** @throws ParleyException if the client has been closed, after closing the resource */
    void add(Object resource, Runnable close) {
        others.put(resource, close);
        if (!acceptsOthers) {
            close.run();
            throw ParleyException.closed();
        }
    }

    void remove(Object resource) {
        loops.remove(resource);
        runs.remove(resource);
        stops.remove(resource);
        others.remove(resource);
    }

    boolean stopTasks() {
        List<BackgroundLoop> tasks =
                loops.stream().filter(loop -> !loop.isObserver()).toList();
        tasks.forEach(BackgroundLoop::stop);
        tasks.forEach(BackgroundLoop::close);
        return !tasks.isEmpty();
    }

    /** The loops end first, because a singleton's task may need its locks and bindings until it has stopped. */
    void close() {
        acceptsLoops = false;
        loops.forEach(BackgroundLoop::stop);
        List<CompletableFuture<Boolean>> stopping =
                runs.stream().map(run -> run.stop(grace)).toList();
        loops.forEach(BackgroundLoop::close);
        stopping.forEach(CompletableFuture::join);
        stops.forEach(StopCallbacks::begin);
        stops.forEach(StopCallbacks::finish);
        acceptsOthers = false;
        others.values().forEach(Runnable::run);
        others.clear();
        disconnect.run();
    }
}
