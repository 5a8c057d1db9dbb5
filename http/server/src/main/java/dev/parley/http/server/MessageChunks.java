package dev.parley.http.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;

/**
 * The body of an answer in which each write is a chunk, for clients that take a chunk for a message. Jetty sends the line end behind a
 * chunk with the next one only, and such a client would see each message when the next one comes. One thread at a time.
 */
final class MessageChunks extends OutputStream {
    private static final byte[] LINE_END = {'\r', '\n'};

    private final EndPoint client;

    private MessageChunks(EndPoint client) {
        this.client = client;
    }

    /** Sends the head of the answer. @param plain where to write for clients that know no chunks */
    static OutputStream begin(Response response, OutputStream plain) throws IOException {
        Request request = response.getRequest();
        // Jetty announces no chunks when the end of the connection is the end of the answer.
        boolean isLast = request.getHeaders().contains(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE.asString());
        if (isLast || request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_1_1) {
            return plain;
        }
        try (Blocker.Callback sent = Blocker.callback()) {
            response.write(false, BufferUtil.EMPTY_BUFFER, sent);
            sent.block();
        }
        return new MessageChunks(request.getConnectionMetaData().getConnection().getEndPoint());
    }

    @Override
    public void write(int unit) throws IOException {
        write(new byte[] {(byte) unit});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return; // an empty chunk would be the last one
        }
        byte[] head = (Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
        try (Blocker.Callback written = Blocker.callback()) {
            client.write(
                    written, ByteBuffer.wrap(head), ByteBuffer.wrap(bytes, offset, length), ByteBuffer.wrap(LINE_END));
            written.block();
        }
    }
}
