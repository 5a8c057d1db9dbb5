package dev.parley.http.server;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.HTTP2Stream;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** One connection by which calls of gRPC are made. */
public final class GrpcClient implements AutoCloseable {
    private static final int WIDE_WINDOW = Integer.MAX_VALUE - (64 << 10);

    private final HTTP2Client client = new HTTP2Client();
    private final String address;
    private final Session session;

    public GrpcClient(int port) throws Exception {
        address = "http://127.0.0.1:" + port;
        client.setInitialStreamRecvWindow(64 << 10); // as that of most clients
        client.start();
        session = client.connect(new InetSocketAddress("127.0.0.1", port), new Session.Listener() {})
                .get(1, TimeUnit.MINUTES);
    }

    /** Over TLS. */
    GrpcClient(int port, SSLContext context) throws Exception {
        address = "https://127.0.0.1:" + port;
        // Jetty's own negotiation takes another library.
        var tls = new SslContextFactory.Client() {
            @Override
            public SSLParameters customize(SSLParameters parameters) {
                parameters.setApplicationProtocols(new String[] {"h2"});
                return super.customize(parameters);
            }
        };
        tls.setSslContext(context);
        client.addBean(tls);
        client.setUseALPN(false);
        client.start();
        session = client.connect(tls, new InetSocketAddress("127.0.0.1", port), new Session.Listener() {})
                .get(1, TimeUnit.MINUTES);
    }

    public Call call(String rpc) throws Exception {
        return call(
                rpc, HttpFields.build().put("content-type", "application/grpc").put("te", "trailers"));
    }

    /** @param token empty for a client that shows none */
    public Call callAs(String rpc, String token) throws Exception {
        HttpFields.Mutable headers = HttpFields.build().put("content-type", "application/grpc");
        return call(rpc, token.isEmpty() ? headers : headers.put("token", token));
    }

    /** Sends the headers and the only message together, as etcd's Go client does. */
    public Call callInOneWrite(String rpc, String token, Message message) throws Exception {
        HttpFields headers =
                HttpFields.build().put("content-type", "application/grpc").put("token", token);
        var request = new MetaData.Request("POST", HttpURI.from(address + "/" + rpc), HttpVersion.HTTP_2, headers);
        byte[] content = message.toByteArray();
        ByteBuffer framed = ByteBuffer.allocate(5 + content.length);
        framed.put((byte) 0).putInt(content.length).put(content).flip();
        var frames =
                new HTTP2Stream.FrameList(new HeadersFrame(request, null, false), new DataFrame(framed, true), null);
        var opened = new Promise.Completable<Stream>();
        Call call = new Call();
        ((HTTP2Session) session).newStream(frames, opened, call);
        call.stream = opened.get(1, TimeUnit.MINUTES);
        return call;
    }

    public Call call(String path, HttpFields headers) throws Exception {
        return call(HttpURI.from(address + "/" + path), headers);
    }

    /** @param target whose host may be another one than that of the connection */
    public Call call(HttpURI target, HttpFields headers) throws Exception {
        Call call = new Call();
        var request = new MetaData.Request("POST", target, HttpVersion.HTTP_2, headers);
        call.stream =
                session.newStream(new HeadersFrame(request, null, false), call).get(1, TimeUnit.MINUTES);
        return call;
    }

    /** All that a client sends for a call, which lets the server send as much as it likes: it opens the windows of HTTP/2 wide. */
    public static byte[] rawCall(String path, Message request) {
        return rawCall(path, request, WIDE_WINDOW);
    }

    /** The same call, but the server may send only {@code streamWindow} bytes of its answer before it gets a window update. */
    public static byte[] rawCall(String path, Message request, int streamWindow) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(rawPreface(streamWindow));
        all.writeBytes(rawWindowUpdate(0, WIDE_WINDOW));
        all.writeBytes(rawStream(1, path, request));
        return all.toByteArray();
    }

    /** The start of a connection, whose own window stays at 65,535 bytes. */
    public static byte[] rawPreface(int streamWindow) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        ByteBuffer window = ByteBuffer.allocate(6).putShort((short) 4).putInt(streamWindow);
        frame(all, 4, 0, 0, window.array());
        return all.toByteArray();
    }

    /** The headers and the message of one call. */
    public static byte[] rawStream(int stream, String path, Message request) {
        return rawStream(stream, path, request, true);
    }

    public static byte[] rawStream(int stream, String path, Message request, boolean isLast) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        List<String> fields = List.of(
                ":method",
                "POST",
                ":scheme",
                "http",
                ":path",
                path,
                ":authority",
                "localhost",
                "content-type",
                "application/grpc");
        for (int i = 0; i < fields.size(); i++) {
            if (i % 2 == 0) {
                head.write(0); // a name and a value follow, each with its length
            }
            head.write(fields.get(i).length());
            head.writeBytes(fields.get(i).getBytes(StandardCharsets.US_ASCII));
        }
        frame(all, 1, 4, stream, head.toByteArray());
        byte[] content = request.toByteArray();
        ByteBuffer message = ByteBuffer.allocate(5 + content.length);
        frame(
                all,
                0,
                isLast ? 1 : 0,
                stream,
                message.put((byte) 0).putInt(content.length).put(content).array());
        return all.toByteArray();
    }

    /** @param stream 0 for the window of the connection */
    public static byte[] rawWindowUpdate(int stream, int bytes) {
        ByteArrayOutputStream update = new ByteArrayOutputStream();
        frame(update, 8, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
        return update.toByteArray();
    }

    public static void frame(ByteArrayOutputStream to, int type, int flags, int stream, byte[] payload) {
        ByteBuffer head = ByteBuffer.allocate(9).putInt(payload.length << 8 | type);
        to.writeBytes(head.put((byte) flags).putInt(stream).array());
        to.writeBytes(payload);
    }

    @Override
    public void close() {
        LifeCycle.stop(client);
    }

    public static final class Call implements Stream.Listener {
        private final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
        private final CompletableFuture<Integer> status = new CompletableFuture<>();
        private final CompletableFuture<HttpFields> end = new CompletableFuture<>();
        private final CompletableFuture<Integer> reset = new CompletableFuture<>();
        private volatile boolean isStopped;
        private final ByteArrayOutputStream unread = new ByteArrayOutputStream();
        private int awaitedBytes;
        private Stream stream;

        /** Sends a message in frames of at most so many bytes. */
        Call send(Message message, int frameBytes) throws Exception {
            byte[] content = message.toByteArray();
            ByteBuffer framed = ByteBuffer.allocate(5 + content.length);
            framed.put((byte) 0).putInt(content.length).put(content).flip();
            while (framed.hasRemaining()) {
                ByteBuffer part = framed.slice(framed.position(), Math.min(frameBytes, framed.remaining()));
                framed.position(framed.position() + part.remaining());
                write(part, false);
            }
            return this;
        }

        public Call send(Message message) throws Exception {
            return send(message, Integer.MAX_VALUE);
        }

        /** Sends bytes that need not be a message. */
        public Call sendRaw(byte[] bytes) throws Exception {
            write(ByteBuffer.wrap(bytes), false);
            return this;
        }

        /** Says that there are no more messages. */
        public Call finish() throws Exception {
            write(BufferUtil.EMPTY_BUFFER, true);
            return this;
        }

        private void write(ByteBuffer bytes, boolean isLast) throws Exception {
            try {
                stream.data(new DataFrame(stream.getId(), bytes, isLast)).get(1, TimeUnit.MINUTES);
            } catch (ExecutionException failure) {
                // The server may end a call before it has read anything. The status tells why, as for any client of
                // gRPC.
                if (!stream.isReset() && !stream.isClosed()) {
                    throw failure;
                }
            }
        }

        /** Reads nothing more. */
        Call stop() {
            isStopped = true;
            return this;
        }

        /** The code with which the server ended the call. */
        int resetCode() throws Exception {
            return reset.get(1, TimeUnit.MINUTES);
        }

        public void cancel() throws Exception {
            stream.reset(new ResetFrame(stream.getId(), ErrorCode.CANCEL_STREAM_ERROR.code))
                    .get(1, TimeUnit.MINUTES);
        }

        @SuppressWarnings("unchecked") // the parser belongs to this very type
        public <M extends Message> M next(M type) throws InterruptedException, InvalidProtocolBufferException {
            byte[] message = messages.poll(1, TimeUnit.MINUTES);
            if (message == null) {
                throw new AssertionError("no message came; the end: " + end);
            }
            return (M) type.getParserForType().parseFrom(message);
        }

        /** The headers at the end, which have the status. */
        public HttpFields end() throws Exception {
            return end.get(1, TimeUnit.MINUTES);
        }

        /** Completes with the headers at the end. */
        public CompletableFuture<HttpFields> ended() {
            return end;
        }

        /** Whether {@link #next} would not have to wait. */
        public boolean hasMessage() {
            return !messages.isEmpty();
        }

        public int status() throws Exception {
            return status.get(1, TimeUnit.MINUTES);
        }

        @Override
        public void onHeaders(Stream from, HeadersFrame frame) {
            if (frame.getMetaData() instanceof MetaData.Response response) {
                status.complete(response.getStatus());
            }
            if (frame.isEndStream()) {
                end.complete(frame.getMetaData().getHttpFields());
            } else {
                from.demand();
            }
        }

        @Override
        public void onReset(Stream from, ResetFrame frame, Callback done) {
            reset.complete(frame.getError());
            done.succeeded();
        }

        @Override
        public void onDataAvailable(Stream from) {
            if (isStopped) {
                return;
            }
            Stream.Data data = from.readData();
            if (data != null) {
                ByteBuffer bytes = data.frame().getByteBuffer();
                unread.writeBytes(BufferUtil.toArray(bytes));
                data.release();
                takeMessages();
                if (data.frame().isEndStream()) {
                    return;
                }
            }
            from.demand();
        }

        private void takeMessages() {
            if (unread.size() < awaitedBytes) {
                return;
            }
            ByteBuffer all = ByteBuffer.wrap(unread.toByteArray());
            while (all.remaining() >= 5 && all.remaining() >= 5 + all.getInt(all.position() + 1)) {
                byte[] message = new byte[all.getInt(all.position() + 1)];
                all.position(all.position() + 5).get(message);
                messages.add(message);
            }
            awaitedBytes = all.remaining() >= 5 ? 5 + all.getInt(all.position() + 1) : 0;
            unread.reset();
            unread.write(all.array(), all.position(), all.remaining());
        }
    }
}
