package dev.parley.client;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What a client must end when it is closed. Thread-safe; no lock is held while a resource closes. */
final class OpenResources {
    private final Set<BackgroundLoop> loops = ConcurrentHashMap.newKeySet();
    private final Map<Object, Runnable> others = new ConcurrentHashMap<>();
    private final Runnable disconnect;
    private volatile boolean acceptsLoops = true;
    private volatile boolean acceptsOthers = true;

    OpenResources(Runnable disconnect) {
        this.disconnect = disconnect;
    }

    void add(BackgroundLoop loop) {
        loops.add(loop);
        if (!acceptsLoops) {
            loop.stop();
        }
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
        others.remove(resource);
    }

    /** The loops end first, because a singleton's task may need its locks and bindings until it has stopped. */
    void close() {
        acceptsLoops = false;
        loops.forEach(BackgroundLoop::stop);
        loops.forEach(BackgroundLoop::close);
        acceptsOthers = false;
        others.values().forEach(Runnable::run);
        others.clear();
        disconnect.run();
    }
}
