package dev.parley.http.server;

import com.google.protobuf.Message;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.frames.FrameType;
import org.eclipse.jetty.http2.hpack.HpackDecoder;
import org.eclipse.jetty.http2.hpack.HpackException;

/** A gRPC connection that reacts to nothing by itself, so that a test decides the order of all frames. */
final class RawGrpcClient implements AutoCloseable {
    private final Socket socket;
    private final DataInputStream input;
    private final HpackDecoder headers = new HpackDecoder(8 << 10, System::nanoTime);
    private byte[] lastPing = {};

    RawGrpcClient(TestServer server) throws IOException {
        socket = server.connect();
        input = new DataInputStream(socket.getInputStream());
        send(GrpcClient.rawPreface(64 << 10));
    }

    void call(int stream, String rpc, Message request, boolean isLast) throws IOException {
        send(GrpcClient.rawStream(stream, "/" + rpc, request, isLast));
    }

    void cancel(int stream) throws IOException {
        send(
                FrameType.RST_STREAM,
                0,
                stream,
                ByteBuffer.allocate(4)
                        .putInt(ErrorCode.CANCEL_STREAM_ERROR.code)
                        .array());
    }

    void endInput(int stream) throws IOException {
        send(FrameType.DATA, 1, stream, new byte[0]);
    }

    void answerPing() throws IOException {
        send(FrameType.PING, 1, 0, lastPing);
    }

    private void send(FrameType type, int flags, int stream, byte[] payload) throws IOException {
        var frame = new ByteArrayOutputStream();
        GrpcClient.frame(frame, type.getType(), flags, stream, payload);
        send(frame.toByteArray());
    }

    void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    boolean hasInput() throws IOException {
        return input.available() > 0;
    }

    /** Describes the next frames, without those that only maintain the connection. */
    List<String> next(int count) throws IOException, HpackException {
        List<String> frames = new ArrayList<>();
        while (frames.size() < count) {
            int lengthAndType = input.readInt();
            input.skipNBytes(1);
            int stream = input.readInt();
            ByteBuffer payload = ByteBuffer.wrap(input.readNBytes(lengthAndType >>> 8));
            switch (FrameType.from(lengthAndType & 0xFF)) {
                case DATA -> frames.add(stream + ": message");
                case HEADERS -> {
                    HttpFields fields = headers.decode(payload).getHttpFields();
                    if (fields.contains("grpc-status")) {
                        frames.add(
                                stream + ": " + (fields.contains("grpc-message") ? fields.get("grpc-message") : "ok"));
                    }
                }
                case RST_STREAM -> {
                    if (payload.getInt() == ErrorCode.REFUSED_STREAM_ERROR.code) {
                        frames.add(stream + ": refused");
                    }
                }
                case GO_AWAY -> frames.add("go away after " + payload.getInt());
                case PING -> {
                    lastPing = payload.array();
                    frames.add("ping");
                }
                default -> {}
            }
        }
        return frames;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
