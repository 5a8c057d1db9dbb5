package dev.parley.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchRequest;
import dev.parley.http.server.GrpcClient;
import java.io.IOException;
import java.net.Socket;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A client that waits for one large change. It looks only at the size and the end of what it gets, so one JVM can run thousands. */
final class FleetWatcher implements AutoCloseable {
    static final String LAYER = "orders/prod/";
    static final String KEYS = "doomed/";

    /** Fills the last name of a change. That name is long enough to be recognized even if a frame ends within it. */
    static final String LAST = "z";

    private static final String END = LAST.repeat(12);
    private static final int TAIL_BYTES = 1_500;
    private static final Pattern ETAG = Pattern.compile("ETag: (.*)");

    /** All watchers discard into this buffer, which nobody reads. */
    private static final byte[] DISCARDED = new byte[128 << 10];

    enum Kind {
        CONFIG_STREAM,
        CONFIG_POLL,
        SERVICE_POLL,
        INSTANCE_POLL,
        KEY_STREAM,
        KEY_STREAM_WITH_PREVIOUS,
        KEY_POLL,
        WEBSOCKET,
        ETCD_GRPC,
        ETCD_JSON;

        boolean watchesConfig() {
            return compareTo(KEY_STREAM) < 0;
        }

        boolean isPoll() {
            return name().endsWith("POLL");
        }
    }

    final Kind kind;
    private final int port;
    private final String request;
    private volatile Socket socket;
    private volatile boolean isClosed;
    private String statusLine = "";
    private long received;

    FleetWatcher(Kind kind, int port, int number, long from) throws IOException {
        this.kind = kind;
        this.port = port;
        String keys = "GET /v1/watch?timeout=60s&prefix=" + KEYS;
        String config = "GET /v1/config-watch?timeout=60s&prefix=" + LAYER;
        String poll = "&wait=5m&from=" + from;
        String pollHeaders = "Accept: application/json\r\nConnection: close\r\n";
        String keysEnd = KEYS.replace('/', '0');
        request = switch (kind) {
            case CONFIG_STREAM -> http(config, "", "");
            case CONFIG_POLL -> http(config + poll, pollHeaders, "");
            case SERVICE_POLL -> servicePoll(pollHeaders);
            case INSTANCE_POLL -> servicePoll(pollHeaders + "Parley-Client: orders-" + number + "\r\n");
            case KEY_STREAM -> http(keys, "", "");
            case KEY_STREAM_WITH_PREVIOUS -> http(keys + "&prev=true", "", "");
            case KEY_POLL -> http(keys + poll, pollHeaders, "");
            case WEBSOCKET ->
                http(
                        "GET /v1/watch/ws",
                        "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                                + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n",
                        "");
            case ETCD_JSON ->
                http(
                        "POST /v3/watch",
                        "",
                        "{\"create_request\":{\"key\":\"%s\",\"range_end\":\"%s\"}}"
                                .formatted(base64(KEYS), base64(keysEnd)));
            case ETCD_GRPC -> {
                var create = WatchCreateRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(KEYS))
                        .setRangeEnd(ByteString.copyFromUtf8(keysEnd))
                        .setStartRevision(from);
                WatchRequest watch =
                        WatchRequest.newBuilder().setCreateRequest(create).build();
                yield new String(GrpcClient.rawCall("/etcdserverpb.Watch/Watch", watch), ISO_8859_1);
            }
        };
        connect(request);
        switch (kind) {
            case CONFIG_STREAM, KEY_STREAM, KEY_STREAM_WITH_PREVIOUS -> expect("bookmark");
            case ETCD_JSON -> expect("created");
            case WEBSOCKET -> {
                expect("\r\n\r\n");
                sendFrame(0x1, "{\"create\":{\"id\":1,\"prefix\":\"" + KEYS + "\"}}");
                expect("created");
            }
            default -> {} // these name the state that they know
        }
    }

    private String servicePoll(String headers) throws IOException {
        String target = "GET /v1/config-apps/orders?profiles=prod";
        connect(http(target + "&timeout=60s", headers, ""));
        try (Socket first = socket) {
            String response = new String(first.getInputStream().readAllBytes(), ISO_8859_1);
            Matcher tag = ETAG.matcher(response);
            assertTrue(tag.find(), response);
            return http(target, headers + "Prefer: wait=300\r\nIf-None-Match: " + tag.group(1) + "\r\n", "");
        }
    }

    /**
     * Waits for the change. A stream must not end, whereas a poll is repeated as the libraries repeat it.
     *
     * @return how often the poll was refused
     */
    int awaitChange(long bytesMin) throws IOException, InterruptedException {
        int refusals = 0;
        while (!readUntil(kind == Kind.ETCD_JSON ? base64(END) : END)) {
            assertTrue(
                    kind.isPoll() && !isClosed && received < TAIL_BYTES && statusLine.matches("HTTP/1.1 (200|304|503)"),
                    kind + " ended after " + received + " bytes of " + statusLine);
            refusals += statusLine.endsWith("503") ? 1 : 0;
            socket.close();
            Thread.sleep(1_000L << Math.min(refusals, 3));
            connect(request);
        }
        assertTrue(received >= bytesMin, kind + " got only " + received + " bytes");
        return refusals;
    }

    /** Stands in for the answers to a WebSocket's pings, which this client does not parse. */
    void keepAlive() throws IOException {
        if (kind == Kind.WEBSOCKET) {
            sendFrame(0xA, "");
        }
    }

    private void expect(String text) throws IOException {
        assertTrue(readUntil(text), () -> kind + " did not begin: " + statusLine);
    }

    private boolean readUntil(String text) throws IOException {
        byte[] buffer = new byte[TAIL_BYTES];
        String tail = "";
        while (true) {
            int count = socket.getInputStream().read(buffer);
            if (count < 0) {
                return false;
            }
            String piece = new String(buffer, 0, count, ISO_8859_1);
            statusLine = received == 0 ? piece.substring(0, Math.min(count, 12)) : statusLine;
            received += count + skipToTail();
            if ((tail + piece).contains(text)) {
                return true;
            }
            tail = piece.substring(Math.max(0, count - text.length()));
        }
    }

    private long skipToTail() throws IOException {
        int surplus = Math.max(0, socket.getInputStream().available() - TAIL_BYTES);
        for (int left = surplus; left > 0; left -= DISCARDED.length) {
            socket.getInputStream().readNBytes(DISCARDED, 0, Math.min(left, DISCARDED.length));
        }
        return surplus;
    }

    private void connect(String first) throws IOException {
        socket = new Socket("127.0.0.1", port);
        received = 0;
        socket.getOutputStream().write(first.getBytes(ISO_8859_1));
    }

    private void sendFrame(int opcode, String payload) throws IOException {
        String frame = "%c%c\0\0\0\0%s".formatted(0x80 | opcode, 0x80 | payload.length(), payload);
        socket.getOutputStream().write(frame.getBytes(ISO_8859_1));
    }

    private static String http(String target, String headers, String body) {
        return target + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n"
                + body;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        socket.close();
    }
}
