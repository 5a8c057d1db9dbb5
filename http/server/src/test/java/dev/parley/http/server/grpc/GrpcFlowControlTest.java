package dev.parley.http.server.grpc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.parley.http.etcd.message.LeaseKeepAliveRequest;
import dev.parley.http.etcd.message.PutRequest;
import dev.parley.http.etcd.message.RangeRequest;
import dev.parley.http.etcd.message.RangeResponse;
import dev.parley.http.server.GrpcClient;
import dev.parley.http.server.TestServer;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.Flags;
import org.eclipse.jetty.http2.FlowControlStrategy;
import org.eclipse.jetty.http2.frames.FrameType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** HTTP/2 flow control holds back messages but not trailers, so the server has to keep them in order. */
@Tag("slow")
class GrpcFlowControlTest {
    private static final int STREAM = 1;

    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("/v1/kv/large", "x".repeat(100_000));
        server.put("/v1/kv/medium", "x".repeat(10_000));
        for (int i = 0; i < 10; i++) {
            server.put("/v1/kv/shared-" + i, "shared-" + i);
        }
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

    /** Each answer fits the window of its stream and one frame, but together they exceed the window of the connection. */
    @Test
    void answersThatCompeteForTheWindowOfTheConnectionArriveWhole() throws IOException {
        int calls = 40;
        Message range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("medium"))
                .build();
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            OutputStream out = socket.getOutputStream();
            out.write(GrpcClient.rawPreface(1 << 20));
            for (int i = 0; i < calls; i++) {
                out.write(GrpcClient.rawStream(2 * i + 1, "/etcdserverpb.KV/Range", range));
            }
            DataInputStream in = new DataInputStream(socket.getInputStream());
            Map<Integer, Integer> received = new HashMap<>();
            int window = FlowControlStrategy.DEFAULT_WINDOW_SIZE;
            for (int ended = 0; ended < calls; ) {
                RawFrame frame = RawFrame.read(in);
                if (frame.type() == FrameType.DATA) {
                    received.merge(frame.stream(), frame.payload().length, Integer::sum);
                    window -= frame.payload().length;
                    if (window == 0) {
                        window = 25_000;
                        out.write(GrpcClient.rawWindowUpdate(0, window));
                    }
                } else if (frame.type() == FrameType.HEADERS && frame.endsStream()) {
                    int bytes = received.getOrDefault(frame.stream(), 0);
                    assertTrue(bytes > 10_000, "bytes before the trailers: " + bytes);
                    ended++;
                }
            }
        }
    }

    /** The responses of a batch are started when the first one has left, so a canceled first call must not hold them back. */
    @Test
    void callsThatShareAWriteGetTheirOwnAnswersWhenOthersAreCanceled() throws IOException {
        int calls = 200;
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        Map<Integer, String> expected = new HashMap<>();
        for (int i = 0; i < calls; i++) {
            int stream = 2 * i + 1;
            String key = "shared-" + i % 10;
            Message range = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .build();
            requests.writeBytes(GrpcClient.rawStream(stream, "/etcdserverpb.KV/Range", range));
            if (i % 3 == 0) {
                byte[] cancel = ByteBuffer.allocate(Integer.BYTES)
                        .putInt(ErrorCode.CANCEL_STREAM_ERROR.code)
                        .array();
                GrpcClient.frame(requests, FrameType.RST_STREAM.getType(), 0, stream, cancel);
            } else {
                expected.put(stream, key);
            }
        }
        Map<Integer, String> answered = new HashMap<>();
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(GrpcClient.rawPreface(1 << 20));
            socket.getOutputStream().write(requests.toByteArray());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (answered.size() < expected.size()) {
                RawFrame frame = RawFrame.read(in);
                if (frame.type() == FrameType.DATA && expected.containsKey(frame.stream())) {
                    ByteString message = ByteString.copyFrom(frame.payload()).substring(GrpcWriter.HEAD_BYTES);
                    answered.put(
                            frame.stream(),
                            RangeResponse.parseFrom(message)
                                    .getKvs(0)
                                    .getValue()
                                    .toStringUtf8());
                }
            }
        }
        assertEquals(expected, answered);
    }

    @Test
    void everyBandwidthPingIsAcknowledged() throws IOException {
        var requests = new ByteArrayOutputStream();
        requests.writeBytes(GrpcClient.rawPreface(1 << 20));
        byte[] payload =
                ByteBuffer.allocate(Long.BYTES).putLong(BandwidthPings.PAYLOAD).array();
        for (int i = 0; i < 3; i++) {
            GrpcClient.frame(requests, FrameType.PING.getType(), 0, 0, payload);
        }
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            requests.writeTo(socket.getOutputStream());
            var in = new DataInputStream(socket.getInputStream());
            for (int i = 0; i < 3; i++) {
                assertArrayEquals(
                        payload, skipWithoutResetTo(FrameType.PING, in).payload());
            }
        }
    }

    /** etcd's Go client ends each single renewal this way. */
    @Test
    void aCancelledStreamIsNotResetInReturn() throws IOException {
        Message renewal = LeaseKeepAliveRequest.newBuilder().setID(7).build();
        byte[] cancel = ByteBuffer.allocate(Integer.BYTES)
                .putInt(ErrorCode.CANCEL_STREAM_ERROR.code)
                .array();
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            var in = new DataInputStream(socket.getInputStream());
            var requests = new ByteArrayOutputStream();
            requests.writeBytes(GrpcClient.rawPreface(1 << 20));
            for (int stream = 1; stream < 100; stream += 2) {
                requests.writeBytes(GrpcClient.rawStream(stream, "/etcdserverpb.Lease/LeaseKeepAlive", renewal, false));
                requests.writeTo(socket.getOutputStream());
                assertEquals(stream, skipWithoutResetTo(FrameType.DATA, in).stream());
                requests.reset();
                GrpcClient.frame(requests, FrameType.RST_STREAM.getType(), 0, stream, cancel);
            }
        }
    }

    private static RawFrame skipWithoutResetTo(FrameType wanted, DataInputStream in) throws IOException {
        RawFrame frame;
        do {
            frame = RawFrame.read(in);
            assertNotEquals(FrameType.RST_STREAM, frame.type());
        } while (frame.type() != wanted);
        return frame;
    }

    private record RawFrame(FrameType type, boolean endsStream, int stream, byte[] payload) {
        static RawFrame read(DataInputStream in) throws IOException {
            int lengthAndType = in.readInt();
            boolean endsStream = (in.readByte() & Flags.END_STREAM) != 0;
            int stream = in.readInt();
            return new RawFrame(
                    FrameType.from(lengthAndType & 0xFF), endsStream, stream, in.readNBytes(lengthAndType >>> 8));
        }
    }

    /** Opens the window only after the response headers have arrived, when the server is already waiting to send the message. */
    private static byte[] readUntilTrailers(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        while (true) {
            RawFrame frame = RawFrame.read(in);
            if (frame.stream() != STREAM || frame.type() == FrameType.WINDOW_UPDATE) {
                continue;
            }
            if (frame.type() == FrameType.DATA) {
                data.writeBytes(frame.payload());
                continue;
            }
            assertEquals(FrameType.HEADERS, frame.type());
            if (frame.endsStream()) {
                return data.toByteArray();
            }
            socket.getOutputStream().write(GrpcClient.rawWindowUpdate(STREAM, 1 << 20));
        }
    }
}
