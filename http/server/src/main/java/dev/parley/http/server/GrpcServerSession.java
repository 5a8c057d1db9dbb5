package dev.parley.http.server;

import java.util.List;
import org.eclipse.jetty.http2.HTTP2Stream;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.frames.Frame;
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

/** An HTTP/2 session that sends fewer control frames than Jetty's own, because each one costs about as much as a small response. */
final class GrpcServerSession extends HTTP2ServerSession {
    private static final String CANCELLED = "cancelled by the client";

    private final BandwidthPings pings;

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
    public void onPing(PingFrame frame) {
        if (!frame.isReply() && frame.getPayloadAsLong() == BandwidthPings.PAYLOAD) {
            pings.onPing();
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
