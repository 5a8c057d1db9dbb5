package dev.parley.stories;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One request on a connection of its own. It speaks HTTP/1.1 and WebSocket byte by byte, so that a request goes out exactly
 * as a story has it, malformed ones too.
 */
final class StoryConnection implements AutoCloseable {
    /** The first part of an answer. Names of headers are compared without case, as HTTP has it. */
    record Head(int status, Map<String, String> headers) {
        boolean isStream() {
            return status == 101 || headers.getOrDefault("Content-Type", "").startsWith("text/event-stream");
        }
    }

    private static final Pattern BOOKMARK = Pattern.compile("^event: bookmark|\"bookmark\":true");
    private static final int ANSWER_MILLIS_MAX = 60_000;

    private final Socket socket;
    private final DataInputStream in;
    private final boolean isHead;
    private boolean webSocket;
    private InputStream body = InputStream.nullInputStream();

    StoryConnection(int port, byte[] request) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(ANSWER_MILLIS_MAX);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        isHead = new String(request, 0, Math.min(5, request.length), StandardCharsets.US_ASCII).equals("HEAD ");
        try {
            socket.getOutputStream().write(request);
        } catch (IOException refused) {
            // The node answers and closes before it has read all of a body that is too large; the answer is there to be
            // read.
        }
    }

    /** Whether it asked for the head of an answer only. */
    boolean isHead() {
        return isHead;
    }

    /** Interim answers, such as 100, are passed over. */
    Head head() throws IOException {
        while (true) {
            String[] status = line(in).split(" ", 3);
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (String line = line(in); !line.isEmpty(); line = line(in)) {
                int colon = line.indexOf(':');
                headers.merge(
                        line.substring(0, colon),
                        line.substring(colon + 1).strip(),
                        (first, second) -> first.equals(second) ? first : first + ", " + second);
            }
            var head = new Head(Integer.parseInt(status[1]), headers);
            if (head.status() >= 200 || head.status() == 101) {
                webSocket = head.status() == 101;
                body = bodyOf(head);
                return head;
            }
        }
    }

    private InputStream bodyOf(Head head) {
        if (isHead || head.status() == 204 || head.status() == 304 || webSocket) {
            return InputStream.nullInputStream();
        }
        if (head.headers().getOrDefault("Transfer-Encoding", "").equals("chunked")) {
            return new Chunks(in);
        }
        String length = head.headers().get("Content-Length");
        return length == null ? in : new Part(in, Long.parseLong(length));
    }

    /** The rest of the body. */
    byte[] rest() throws IOException {
        return body.readAllBytes();
    }

    /** More messages of a stream or a WebSocket, without the bookmarks that come when nothing else did for 15 s. */
    byte[] news(int count) throws IOException {
        var news = new ByteArrayOutputStream();
        for (int read = 0; read < count; ) {
            byte[] message = messages(1);
            if (!BOOKMARK.matcher(new String(message, StandardCharsets.UTF_8)).find()) {
                news.writeBytes(message);
                read++;
            }
        }
        return news.toByteArray();
    }

    /** The next messages of a stream or a WebSocket, each with the empty line or the line feed that ends it. */
    byte[] messages(int count) throws IOException {
        var messages = new ByteArrayOutputStream();
        for (int read = 0; read < count; read++) {
            if (webSocket) {
                messages.writeBytes(frame());
                messages.write('\n');
            } else {
                messages.writeBytes(event().getBytes(StandardCharsets.ISO_8859_1));
            }
        }
        return messages.toByteArray();
    }

    /** An event of a stream. Comments only show that the node is alive. */
    private String event() throws IOException {
        var event = new StringBuilder();
        String line;
        do {
            line = line(body);
            event.append(line).append('\n');
        } while (!line.isEmpty());
        return event.charAt(0) == ':' ? event() : event.toString();
    }

    /** Sends a text frame. The mask, which a client must use, is all zeros. */
    void send(byte[] text) throws IOException {
        var frame = new ByteArrayOutputStream();
        frame.write(0x81);
        if (text.length < 126) {
            frame.write(0x80 | text.length);
        } else {
            frame.write(0x80 | 126);
            frame.write(text.length >> 8);
            frame.write(text.length);
        }
        frame.write(new byte[4]);
        frame.write(text);
        socket.getOutputStream().write(frame.toByteArray());
    }

    private byte[] frame() throws IOException {
        while (true) {
            int operation = in.readUnsignedByte() & 0xF;
            int length = in.readUnsignedByte();
            byte[] content = in.readNBytes(length == 126 ? in.readUnsignedShort() : length);
            switch (operation) {
                case 1 -> {
                    return content;
                }
                case 8 -> {
                    int code = (content[0] & 0xFF) << 8 | content[1] & 0xFF;
                    return ("{\"closed\":" + code + "}").getBytes(StandardCharsets.US_ASCII);
                }
                default -> {} // a ping
            }
        }
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the answer ended after " + List.of(line.toString()));
            }
            line.append((char) next);
        }
        return line.toString().replaceFirst("\r$", "");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** A body whose length is known. */
    private static final class Part extends InputStream {
        private final InputStream in;
        private long left;

        Part(InputStream in, long length) {
            this.in = in;
            left = length;
        }

        @Override
        public int read() throws IOException {
            if (left == 0) {
                return -1;
            }
            left--;
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the answer is shorter than its Content-Length");
            }
            return next;
        }
    }

    /** A body with {@code Transfer-Encoding: chunked}. */
    private static final class Chunks extends InputStream {
        private final InputStream in;
        private InputStream chunk = InputStream.nullInputStream();
        private boolean first = true;
        private boolean over;

        Chunks(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            int next = over ? -1 : chunk.read();
            if (next >= 0 || over) {
                return next;
            }
            if (!first) {
                line(in);
            }
            first = false;
            int length = Integer.parseInt(line(in), 16);
            over = length == 0;
            chunk = new Part(in, length);
            return read();
        }
    }
}
