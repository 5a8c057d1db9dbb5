package dev.parley.client.failover;

import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The daemon threads on which requests block. The pool grows on demand, and never rejects a task. */
public final class RequestThreads extends ThreadPoolExecutor {
    static final RequestThreads SHARED = new RequestThreads();

    public RequestThreads() {
        super(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "parley-request");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Ends each thread as soon as it is idle. Unlike a shutdown, this lets the requests that are under way clean up. */
    public void retire() {
        setKeepAliveTime(1, TimeUnit.NANOSECONDS);
    }
}
