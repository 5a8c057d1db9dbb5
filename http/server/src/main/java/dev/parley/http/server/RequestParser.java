package dev.parley.http.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.server.HttpConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Jetty's parser, which does not parse the line {@code Authorization} again when it is the same as the last one on this connection. Jetty
 * takes longer for the hundred bytes of a token than Parley takes to check it. Only the text is remembered; each request is judged anew.
 */
final class RequestParser extends HttpParser {
    /** Jetty does not count a line that it did not parse towards the size of a head. The limit leaves room for a typical JWT. */
    private static final int VALUE_CHARS_MAX = 2_048;

    /** The bit in which a small letter differs from its capital. */
    private static final int SMALL = 0x20;

    private final HttpHandler handler;
    private @Nullable HttpField known;

    /** The known line with its end, but without the first letter, which clients send in either case. */
    private ByteBuffer knownBytes = ByteBuffer.allocate(0);

    /** Whether the request began in the buffer that is parsed, so that no header of it has been read yet. */
    private boolean isFromStart;

    RequestParser(RequestHandler handler, HttpConfiguration http) {
        super(handler, http.getRequestHeaderSize(), http.getHttpCompliance());
        this.handler = handler;
        setHeaderCacheSize(http.getHeaderCacheSize());
        setHeaderCacheCaseSensitive(http.isHeaderCacheCaseSensitive());
    }

    /** Is told of each header that was read. */
    void note(HttpField field) {
        if (field.getHeader() != HttpHeader.AUTHORIZATION || field == known) {
            return;
        }
        String value = field.getValue();
        if (value != null && !value.isEmpty() && value.length() <= VALUE_CHARS_MAX) {
            known = field;
            knownBytes = ByteBuffer.wrap(("uthorization: " + value + "\r\n").getBytes(ISO_8859_1));
        }
    }

    @Override
    public boolean parseNext(ByteBuffer buffer) {
        isFromStart = isStart();
        return super.parseNext(buffer);
    }

    @Override
    protected boolean parseFields(ByteBuffer buffer) {
        HttpField field = known;
        int line = field != null && isFromStart && isState(State.HEADER) ? firstLineLikeAuthorization(buffer) : -1;
        if (field != null && line >= 0 && isKnownAt(buffer, line + 1)) {
            parseUpTo(buffer, line);
            buffer.position(line + 1 + knownBytes.limit());
            handler.parsedHeader(field);
        }
        return super.parseFields(buffer);
    }

    /** Where the first line of the head is that begins with "Au", in either case; -1 when none has arrived. */
    private static int firstLineLikeAuthorization(ByteBuffer buffer) {
        int at = buffer.position();
        while (at + 1 < buffer.limit() && buffer.get(at) > ' ') { // the empty line ends the head
            if ((buffer.get(at) | SMALL) == 'a' && (buffer.get(at + 1) | SMALL) == 'u') {
                return at;
            }
            while (at < buffer.limit() && buffer.get(at) != '\n') {
                at++;
            }
            at++;
        }
        return -1;
    }

    /** In time that does not depend on how much of it is right: a proxy sends the requests of several users over one connection. */
    private boolean isKnownAt(ByteBuffer buffer, int from) {
        int length = knownBytes.limit();
        if (buffer.limit() - from < length) {
            return false;
        }
        int last = length - Long.BYTES;
        long different = buffer.getLong(from + last) ^ knownBytes.getLong(last);
        for (int i = 0; i < last; i += Long.BYTES) {
            different |= buffer.getLong(from + i) ^ knownBytes.getLong(i);
        }
        return different == 0;
    }

    /** Parses whole lines of the head, as if the rest had not arrived yet. */
    private void parseUpTo(ByteBuffer buffer, int end) {
        int limit = buffer.limit();
        try {
            super.parseFields(buffer.limit(end));
        } finally {
            buffer.limit(limit);
        }
    }
}
