package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.eclipse.jetty.http2.Flags;
import org.eclipse.jetty.http2.frames.FrameType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** HTTP/2 flow control holds back messages but not trailers, so the server has to keep them in order. */
class GrpcFlowControlTest {
    private static final int STREAM = 1;

    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("/v1/kv/large", "x".repeat(100_000));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    static Stream<Arguments> calls() {
        Message put =
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("small")).build();
        Message range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large"))
                .build();
        Message keepAlive = LeaseKeepAliveRequest.newBuilder().setID(7).build();
        return Stream.of(0, 3)
                .flatMap(window -> Stream.of(
                        Arguments.of("KV/Put", window, put),
                        Arguments.of("KV/Range", window, range),
                        Arguments.of("Lease/LeaseKeepAlive", window, keepAlive)));
    }

    @ParameterizedTest(name = "{0} with a window of {1} bytes")
    @MethodSource("calls")
    void theWholeAnswerArrivesBeforeTheTrailers(String rpc, int window, Message request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(GrpcClient.rawCall("/etcdserverpb." + rpc, request, window));
            ByteBuffer data = ByteBuffer.wrap(readUntilTrailers(socket));
            assertTrue(data.remaining() > GrpcWriter.HEAD_BYTES, "bytes before the trailers: " + data.remaining());
            assertEquals(GrpcWriter.HEAD_BYTES + data.getInt(1), data.remaining());
        }
    }

    /** Opens the window only after the response headers have arrived, when the server is already waiting to send the message. */
    private static byte[] readUntilTrailers(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        while (true) {
            int lengthAndType = in.readInt();
            boolean endsStream = (in.readByte() & Flags.END_STREAM) != 0;
            int stream = in.readInt();
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            FrameType type = FrameType.from(lengthAndType & 0xFF);
            if (stream != STREAM || type == FrameType.WINDOW_UPDATE) {
                continue;
            }
            if (type == FrameType.DATA) {
                data.writeBytes(payload);
                continue;
            }
            assertEquals(FrameType.HEADERS, type);
            if (endsStream) {
                return data.toByteArray();
            }
            socket.getOutputStream().write(GrpcClient.rawWindowUpdate(STREAM, 1 << 20));
        }
    }
}
