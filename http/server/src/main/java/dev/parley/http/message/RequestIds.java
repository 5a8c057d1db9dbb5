package dev.parley.http.message;

import dev.parley.store.data.Texts;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What the logs of a client and of the nodes are joined by: the id of a request, and the trace that it is part of.
 *
 * <p>Each request has an id: the one that the client sent, when it can be sent back, or else a new one.
 */
public final class RequestIds {
    public static final String HEADER = "Parley-Request-Id";

    /** Of W3C Trace Context. Sent back, and sent along to other nodes that are asked while the request is served. */
    public static final String TRACE_HEADER = "traceparent";

    private static final int CHARS_MAX = 128;
    private static final Pattern TRACE = Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

    private final Supplier<String> fresh;

    public RequestIds(Supplier<String> fresh) {
        this.fresh = fresh;
    }

    /** Makes ids that follow a random one. They are no secrets, and to draw each would take a lock that all requests share. */
    public static Supplier<String> countingFrom(UUID first) {
        AtomicLong next = new AtomicLong(first.getLeastSignificantBits());
        return () -> new UUID(first.getMostSignificantBits(), next.getAndIncrement()).toString();
    }

    /** @param sent the value of {@link #HEADER} */
    public String of(Optional<String> sent) {
        return sent.filter(id -> Texts.isPrintableAscii(id, CHARS_MAX)).orElseGet(fresh);
    }

    /** The value of {@link #TRACE_HEADER}; empty when it was not sent, or is malformed. */
    public static Optional<String> trace(Request request) {
        if (!request.hasHeader(TRACE_HEADER)) {
            return Optional.empty();
        }
        return request.headerLines(TRACE_HEADER).stream()
                .limit(1)
                .filter(trace -> TRACE.matcher(trace).matches())
                .findFirst();
    }
}
