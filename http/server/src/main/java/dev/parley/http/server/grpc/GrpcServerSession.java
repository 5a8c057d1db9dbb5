package dev.parley.http.server.grpc;

import java.util.List;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Stream;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.generator.Generator;
import org.eclipse.jetty.http2.parser.ServerParser;
import org.eclipse.jetty.http2.server.internal.HTTP2ServerSession;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.NanoTime;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP/2 session for gRPC. It sends fewer control frames than Jetty's own, because each one costs about as much as a small response, and
 * it can send its client away without failing a call.
 */
public final class GrpcServerSession extends HTTP2ServerSession {
    private static final String CANCELLED = "cancelled by the client";

    /** The payload of the ping that follows the first GOAWAY. */
    private static final long LEAVE_PING = 1;

    private final BandwidthPings pings;
    private volatile boolean hasSentSettings;
    private volatile boolean isAskedToLeave;

    // These two fields are guarded by the lock.
    private final Object lock = new Object();
    private int lastAcceptedStream;
    private boolean refusesStreams;

    GrpcServerSession(
            Scheduler scheduler,
            EndPoint endPoint,
            ServerParser parser,
            Generator generator,
            ServerSessionListener listener) {
        super(scheduler, endPoint, parser, generator, listener, new SendWindows());
        pings = new BandwidthPings(
                NanoTime::now, // the clock of the scheduler
                scheduler::schedule,
                () -> super.onPing(new PingFrame(BandwidthPings.PAYLOAD, false)));
    }

    BandwidthPings pings() {
        return pings;
    }

    @Override
    public void onPreface() {
        super.onPreface();
        hasSentSettings = true;
    }

    /**
     * Begins the shutdown of RFC 9113, section 6.8. The first GOAWAY refuses nothing. The second one follows when the answer to a ping proves
     * that no call is on its way any more; Jetty's {@link #shutdown} would not wait for that. One thread may call this method repeatedly.
     */
    public void askToLeave() {
        if (hasSentSettings && !isAskedToLeave && !isClosed()) {
            isAskedToLeave = true;
            // Jetty sends pings ahead of all queued frames.
            Callback thenPing = Callback.from(() -> ping(new PingFrame(LEAVE_PING, false), Callback.NOOP));
            frames(null, List.of(GoAwayFrame.GRACEFUL), thenPing);
        }
    }

    /**
     * Sends the final GOAWAY. The client repeats every call after the one that this frame names, so none of those calls may start. Jetty's
     * {@link #close} could miss a call that another thread is accepting.
     */
    public void refuseNewCalls() {
        int last;
        synchronized (lock) {
            refusesStreams = true;
            last = lastAcceptedStream;
        }
        goAway(new GoAwayFrame(last, ErrorCode.NO_ERROR.code, null), Callback.NOOP);
    }

    @Override
    protected @Nullable HTTP2Stream createRemoteStream(int streamId, MetaData.Request request) {
        if (accept(streamId)) {
            return super.createRemoteStream(streamId, request);
        }
        updateLastRemoteStreamId(streamId); // Jetty then discards the stream's data.
        frames(null, List.of(new ResetFrame(streamId, ErrorCode.REFUSED_STREAM_ERROR.code)), Callback.NOOP);
        return null;
    }

    private boolean accept(int streamId) {
        synchronized (lock) {
            if (!refusesStreams) {
                lastAcceptedStream = streamId;
            }
            return !refusesStreams;
        }
    }

    @Override
    public void onPing(PingFrame frame) {
        if (!frame.isReply() && frame.getPayloadAsLong() == BandwidthPings.PAYLOAD) {
            pings.onPing();
        } else if (frame.isReply() && isAskedToLeave) {
            refuseNewCalls();
        } else {
            super.onPing(frame);
        }
    }

    @Override
    public void onReset(ResetFrame frame) {
        Stream stream = getStream(frame.getStreamId());
        if (stream != null) {
            stream.setAttribute(CANCELLED, true);
        }
        super.onReset(frame);
    }

    /** grpcio can cancel a call before it has sent the headers. Like etcd, and unlike RFC 9113, this session spares the other calls. */
    @Override
    protected void onResetForUnknownStream(ResetFrame frame) {}

    /** Jetty answers a client's reset with a reset of its own, although RFC 9113, section 5.4.2, rules that out. */
    @Override
    public void frames(@Nullable HTTP2Stream stream, List<? extends Frame> frames, Callback callback) {
        if (stream != null && frames.getFirst() instanceof ResetFrame && stream.getAttribute(CANCELLED) != null) {
            callback.succeeded();
        } else {
            super.frames(stream, frames, callback);
        }
    }
}
