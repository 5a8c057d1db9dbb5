package dev.parley.http.message;

import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One request, as it was sent. Used by the thread that serves it. */
public class Request {
    /** The type that curl gives to the body of {@code -d} when its user names none. */
    public static final String CURLS_DEFAULT = "application/x-www-form-urlencoded";

    /** The type that browsers give to a text that a page sends with {@code fetch}, JSON too, when the page names none. */
    public static final String FETCHS_DEFAULT = "text/plain";

    /** How much of an unwanted body is read and thrown away, so that the client gets to read the answer. */
    private static final long DISCARDED_BYTES_MAX = 16 << 20;

    /** How long a whole body may take to arrive: one minute. */
    private static final long BODY_NANOS_MAX = 60_000_000_000L;

    /** The client closed the connection, so there is nobody to answer. */
    public static final class ClientGone extends RuntimeException {
        private static final long serialVersionUID = 1;

        public ClientGone(Throwable cause) {
            // Every cancelled stream ends this way, and nobody reads the stack trace.
            super(String.valueOf(cause), cause, false, false);
        }
    }

    /**
     * What a request consists of, but for its body.
     *
     * @param path raw, from the first slash on, without the query
     * @param query raw, without the question mark; empty when there is none
     * @param hasFragment whether the target had a number sign; what stood behind it is lost
     * @param headers names and values in turn, in the order sent
     */
    public record Head(String method, String path, String query, boolean hasFragment, List<String> headers) {}

    /** The client, at the other end of the connection. */
    public interface Client {
        /**
         * The body as it arrives; called once at most. The first read gives a client that asked for it leave to send the body. Reads
         * throw {@link BodyFailure} when the client can be told what is wrong.
         */
        InputStream body();

        /** Whether the client has closed the connection. Never blocks. Allowed only when the whole body has been read. */
        boolean isGone();

        /**
         * Runs the listener at most once, when {@link #isGone} may have become true. A later call replaces the listener, which must not
         * block. This is only a hint, so the caller still has to check from time to time.
         */
        default void whenPossiblyGone(Runnable listener) {}

        /** Where it is, or the proxy before it; empty when nobody knows. */
        default String address() {
            return "";
        }

        /** Empty unless certificates identify users on this node. */
        default Optional<ClientCertificate> certificate() {
            return Optional.empty();
        }

        /**
         * Has the connection belong to a user, if it belongs to nobody yet.
         *
         * @param take returns what is to be run when the connection ends; what it throws comes through
         */
        default void belongTo(Supplier<Runnable> take) {}

        /** Charges the connection and the request to a user's share of the node. @throws Problem if that share is used up */
        default void chargeTo(Claimant claimant) {}
    }

    private Head head;
    private final String id;
    private final Client client;
    private final RequestLimits limits;
    private final HeapShare.Part heap;
    private final LongSupplier nanos;
    private final WaitTime waits;
    private Optional<InputStream> body = Optional.empty();
    private boolean bodyAtEnd;

    /** @param nanos a monotonic clock */
    public Request(Head head, String id, Client client, RequestLimits limits, HeapShare.Part heap, LongSupplier nanos) {
        this.head = head;
        this.id = id;
        this.client = client;
        this.limits = limits;
        this.heap = heap;
        this.nanos = nanos;
        this.waits = new WaitTime(nanos);
    }

    /** What this request waits for on purpose goes through it. */
    public WaitTime waits() {
        return waits;
    }

    /** See {@link Client#belongTo}. */
    public void belongTo(Supplier<Runnable> take) {
        client.belongTo(take);
    }

    /** As {@link Client#chargeTo}, including what this request holds of the heap. */
    public void chargeTo(Claimant claimant) {
        heap.belongTo(claimant);
        client.chargeTo(claimant);
    }

    /** What this request holds of the heap. */
    public HeapShare.Part heap() {
        return heap;
    }

    /** Whether the client closed the connection, see {@link Client#isGone}. */
    public boolean isClientGone() {
        return client.isGone();
    }

    /** As {@link #isClientGone}, but allowed at any time. Always false while a part of the body is unread. */
    public boolean isAbandoned() {
        return (bodyAtEnd || !hasBody()) && client.isGone();
    }

    /** See {@link Client#whenPossiblyGone}. */
    public void whenClientPossiblyGone(Runnable listener) {
        client.whenPossiblyGone(listener);
    }

    /** See {@link Client#address}. */
    public String address() {
        return client.address();
    }

    /** See {@link Client#certificate}. */
    public Optional<ClientCertificate> certificate() {
        return client.certificate();
    }

    public RequestLimits limits() {
        return limits;
    }

    public String method() {
        return head.method();
    }

    public String id() {
        return id;
    }

    /** Whether the request may change something. */
    public boolean changes() {
        return changes(head.method());
    }

    /** Whether a request of this method may change something. */
    public static boolean changes(String method) {
        return switch (method) {
            case "GET", "HEAD", "OPTIONS", "TRACE" -> false;
            default -> true;
        };
    }

    /** Reads where the client left a stream of events, see {@link LastEventId}. */
    public void readLastEventId() {
        head = LastEventId.inHeader(head);
    }

    /** Reads what proves who opens a stream, see {@link Ticket}. */
    public void readTicket() {
        head = Ticket.inHeader(head);
    }

    /** See {@link Head#path}. */
    public String path() {
        return head.path();
    }

    /** See {@link Head#hasFragment}. */
    public boolean hasFragment() {
        return head.hasFragment();
    }

    /** See {@link Head#query}. */
    public String query() {
        return head.query();
    }

    /** The parameter {@code timeout} of a request that takes no other. @throws Problem when it has another one */
    public Duration onlyTimeout() {
        return params(List.of("timeout")).timeout();
    }

    public Params params(Collection<String> known) {
        return Params.parse(query(), known);
    }

    /** As {@link #params(Collection)}, but the {@code ignored} parameters may also appear, any number of times. */
    public Params params(Collection<String> known, Collection<String> ignored) {
        String relevant = Stream.of(query().split("&"))
                .filter(piece -> !ignored.contains(piece.split("=", 2)[0]))
                .collect(Collectors.joining("&"));
        return Params.parse(relevant, known);
    }

    /** These parameters, for who does not know which others there may be. */
    public Params someParams(Collection<String> wanted) {
        return Params.parseSome(query(), wanted);
    }

    /** The value of a header that may come once at most. @throws Problem when it comes more often */
    public Optional<String> header(String name) {
        int at = indexOf(name, 0);
        if (at < 0) {
            return Optional.empty();
        }
        if (indexOf(name, at + 2) >= 0) {
            throw Problem.header(name, "The header " + name + " was sent more than once.");
        }
        return Optional.of(head.headers().get(at + 1));
    }

    /** Every line of a header, in the order sent. */
    public List<String> headerLines(String name) {
        int at = indexOf(name, 0);
        if (at < 0) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(2);
        for (; at >= 0; at = indexOf(name, at + 2)) {
            lines.add(head.headers().get(at + 1));
        }
        return lines;
    }

    /** The first line of a header, whether or not others follow. */
    public Optional<String> firstHeader(String name) {
        int at = indexOf(name, 0);
        return at < 0 ? Optional.empty() : Optional.of(head.headers().get(at + 1));
    }

    public boolean hasHeader(String name) {
        return indexOf(name, 0) >= 0;
    }

    /** Whether a header that is a list of names has this one, in upper or lower case. */
    boolean lists(String header, String name) {
        return headerLines(header).stream()
                .flatMap(line -> Stream.of(line.split(",")))
                .anyMatch(element -> element.strip().equalsIgnoreCase(name));
    }

    private int indexOf(String name, int from) {
        List<String> headers = head.headers();
        for (int i = from; i < headers.size(); i += 2) {
            if (headers.get(i).equalsIgnoreCase(name)) {
                return i;
            }
        }
        return -1;
    }

    /** The type without parameters, in lower case; empty when there is none. */
    public String mediaType() {
        String type = header("Content-Type").orElse("");
        int semicolon = type.indexOf(';');
        return (semicolon < 0 ? type : type.substring(0, semicolon)).strip().toLowerCase(Locale.ROOT);
    }

    private boolean hasBody() {
        return announcedBytes() > 0 || hasHeader("Transfer-Encoding");
    }

    /** The length that the client gave; -1 when it gave none. The server has refused whatever is no number. */
    private long announcedBytes() {
        int at = indexOf("Content-Length", 0);
        return at < 0 ? -1 : Long.parseLong(head.headers().get(at + 1).strip());
    }

    /** The whole body. @throws Problem 413 when it is larger than {@code most}, or than what is configured */
    public Bytes body(int most) {
        return whole(Math.min(most, limits.requestBytes()));
    }

    /**
     * The whole body when it is an archive. The configured limit is for requests that people write, so it does not apply. The archive
     * is taken apart in memory, so its size counts twice.
     */
    public Bytes archive(int bytesMax) {
        Bytes archive = whole(bytesMax);
        heap.require(archive.size());
        return archive;
    }

    private Bytes whole(int bytesMax) {
        if (!hasBody()) {
            return Bytes.EMPTY;
        }
        requirePlainBody();
        long announced = announcedBytes();
        if (announced > bytesMax) {
            throw tooLarge(bytesMax);
        }
        return Bytes.wrap(readBody(announced >= 0 ? (int) announced : -1, bytesMax));
    }

    /**
     * Refuses a write of a part, which would replace the whole.
     *
     * @throws Problem when the request has a {@code Content-Range}
     */
    public void requireWhole() {
        if (hasHeader("Content-Range")) {
            throw Problem.header(
                    "Content-Range", "Partial writes are not supported. Send the whole value without Content-Range.");
        }
    }

    /** Refuses conditions on a write that cannot heed them, because it must not be done as if none had been sent. */
    public void requireUnconditional() {
        for (String header : List.of("If-Match", "If-None-Match")) {
            if (hasHeader(header)) {
                throw unsupportedCondition(header);
            }
        }
    }

    public static Problem unsupportedCondition(String header) {
        return Problem.header(
                header,
                header + " is not supported for this request. It applies only to writes of a single resource"
                        + " that has an ETag.");
    }

    /**
     * Refuses a body that is encoded. It would be stored without its encoding's name, so no reader could decode it.
     *
     * @throws Problem when the body has a content coding, or a transfer coding other than chunked
     */
    public void requirePlainBody() {
        for (String coding : headerLines("Transfer-Encoding")) {
            if (!coding.equalsIgnoreCase("chunked")) {
                throw Problem.of(
                        ProblemType.NOT_IMPLEMENTED,
                        "Transfer-Encoding",
                        "The only supported Transfer-Encoding is chunked.");
            }
        }
        for (String coding : headerLines("Content-Encoding")) {
            if (!coding.equalsIgnoreCase("identity")) {
                throw Problem.of(
                                ProblemType.UNSUPPORTED_TYPE,
                                "Content-Encoding",
                                "Content-Encoding is not supported. Send the body uncompressed.")
                        .withHeader("Accept-Encoding", "identity");
            }
        }
    }

    private byte[] readBody(int announced, int bytesMax) {
        long deadline = nanos.getAsLong() + BODY_NANOS_MAX;
        byte[] bytes =
                new byte[announced >= 0 ? Math.min(announced, HeapShare.UNCOUNTED_BYTES) : HeapShare.UNCOUNTED_BYTES];
        int size = 0;
        InputStream in = bodyStream();
        try {
            while (true) {
                if (size == announced) {
                    bodyAtEnd = true;
                    return bytes;
                }
                if (size == bytes.length) { // the buffer grows with what arrives, not with what is announced
                    long next = Math.min(bytes.length * 4L, announced >= 0 ? announced : bytesMax + 1L);
                    heap.require(next - bytes.length);
                    bytes = Arrays.copyOf(bytes, (int) next);
                }
                int read = in.read(bytes, size, bytes.length - size);
                if (read < 0) {
                    bodyAtEnd = true;
                    return Arrays.copyOf(bytes, size);
                }
                size += read;
                if (size > bytesMax) {
                    throw tooLarge(bytesMax);
                }
                if (nanos.getAsLong() - deadline > 0) {
                    throw Problem.of(ProblemType.REQUEST_TIMEOUT, "The body took longer than 60s to arrive.");
                }
            }
        } catch (IOException failure) {
            throw reasonOf(failure);
        }
    }

    private static RuntimeException reasonOf(IOException failure) {
        return failure instanceof BodyFailure known ? known.problem() : new ClientGone(failure);
    }

    /** The body, to be read as it arrives, see {@link Client#body}. */
    public InputStream bodyStream() {
        InputStream stream = body.orElseGet(client::body);
        body = Optional.of(stream);
        return stream;
    }

    private Problem tooLarge(int bytesMax) {
        return Problem.of(
                ProblemType.BODY_TOO_LARGE,
                "The body must be at most " + bytesMax + " bytes" + limits.endOfSizeRefusal(bytesMax));
    }

    /**
     * Reads the rest of the body and throws it away, within {@link #DISCARDED_BYTES_MAX} and {@link #BODY_NANOS_MAX}. A client that
     * waits for leave to send its body does not get it.
     *
     * @return false when there may be more of it, so that the connection cannot serve another request
     */
    public boolean discardBody() {
        if (bodyAtEnd || !hasBody()) {
            return true;
        }
        boolean awaitsLeave = body.isEmpty() && hasHeader("Expect");
        if (awaitsLeave || announcedBytes() > DISCARDED_BYTES_MAX) {
            return false;
        }
        long deadline = nanos.getAsLong() + BODY_NANOS_MAX;
        byte[] waste = new byte[16 << 10];
        long total = 0;
        try {
            InputStream in = bodyStream();
            for (int read = in.read(waste); read >= 0; read = in.read(waste)) {
                total += read;
                if (total > DISCARDED_BYTES_MAX || nanos.getAsLong() - deadline > 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException | RuntimeException failure) {
            return false; // the answer is known already, and the client may still be able to read it
        }
    }
}
