package dev.parley.http.server.grpc;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.eclipse.jetty.http2.BufferingFlowControlStrategy;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.WindowUpdateFrame;
import org.jspecify.annotations.Nullable;

/**
 * Jetty's flow control for one connection, plus reservations that let a unary response leave in a single write. Thread-safe.
 *
 * <p>When a message and its trailers share a write, Jetty queues both at once, and the trailers overtake the message unless it is sent in
 * one DATA frame at the first attempt. Looking at the windows is not enough to rule that out, because other streams and the client's
 * settings can close them before the frame's turn comes. A reservation holds because:
 *
 * <ul>
 *   <li>it is granted only if the connection's window covers the message and all other data that is queued;
 *   <li>a later write that the window does not cover is queued only after the reserved messages have left;
 *   <li>a reserved stream is exempt when the client lowers its initial window size, since the message was accepted before that.
 * </ul>
 */
final class SendWindows extends BufferingFlowControlStrategy {
    /** Jetty's default. */
    private static final float BUFFER_RATIO = 0.5F;

    private final Set<Integer> reserved = new HashSet<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private long queuedBytes;
    private int initialStreamWindow = DEFAULT_WINDOW_SIZE;

    SendWindows() {
        super(BUFFER_RATIO);
    }

    /**
     * Reserves the windows for the first and only message of a stream. If this succeeds, the caller writes the message and then calls
     * {@link #written}.
     */
    synchronized boolean reserve(int stream, int bytes, IntSupplier connectionWindow) {
        if (bytes > Math.min(Frame.DEFAULT_MAX_SIZE, initialStreamWindow)
                || queuedBytes + bytes > connectionWindow.getAsInt()
                || !deferred.isEmpty()) {
            return false;
        }
        queuedBytes += bytes;
        reserved.add(stream);
        return true;
    }

    /** Starts a write without a reservation, as soon as it cannot take a reserved part of the window. {@link #written} must follow. */
    void write(int bytes, IntSupplier connectionWindow, Runnable start) {
        synchronized (this) {
            queuedBytes += bytes;
            if (!reserved.isEmpty() && queuedBytes > connectionWindow.getAsInt()) {
                deferred.add(start);
                return;
            }
        }
        start.run();
    }

    /** Reports that a write has succeeded or failed. */
    void written(int stream, int bytes) {
        List<Runnable> due;
        synchronized (this) {
            queuedBytes -= bytes;
            reserved.remove(stream);
            if (!reserved.isEmpty() || deferred.isEmpty()) {
                return;
            }
            due = List.copyOf(deferred);
            deferred.clear();
        }
        due.forEach(Runnable::run);
    }

    /** A smaller window applies before Jetty learns of it and a larger one afterwards, so a reservation never assumes too much. */
    @Override
    public void updateInitialStreamWindow(Session session, int window, boolean local) {
        if (!local) {
            synchronized (this) {
                initialStreamWindow = Math.min(initialStreamWindow, window);
            }
        }
        super.updateInitialStreamWindow(session, window, local);
        if (!local) {
            synchronized (this) {
                initialStreamWindow = window;
            }
        }
    }

    @Override
    public void onWindowUpdate(Session session, @Nullable Stream stream, WindowUpdateFrame frame) {
        if (frame.getWindowDelta() >= 0 || !isReserved(frame.getStreamId())) {
            super.onWindowUpdate(session, stream, frame);
        }
    }

    private synchronized boolean isReserved(int stream) {
        return reserved.contains(stream);
    }
}
