package dev.parley.http.api.kv;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.TextEncoding;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the line that nearly everybody sends, a put of text without escapes, from its bytes: a JSON parser would take longer
 * than all the rest of the write. Every other line, good or bad, is left to that parser.
 */
final class PlainLine {
    private static final LeaseChoice NO_LEASE = new LeaseChoice.None();
    private static final byte[] PUT = "put".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] KEY = "key".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] VALUE = "value".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CONTENT_TYPE = "content_type".getBytes(StandardCharsets.US_ASCII);

    private final byte[] bytes;
    private final int end;
    private int at;

    /** Of all texts so far. */
    private boolean ascii = true;

    private PlainLine(byte[] bytes, int start, int length) {
        this.bytes = bytes;
        this.at = start;
        this.end = start + length;
    }

    static Optional<Command> read(byte[] bytes, int start, int length) {
        return new PlainLine(bytes, start, length).put();
    }

    private Optional<Command> put() {
        if (!takes('{') || !textIs(PUT) || !takes(':') || !takes('{')) {
            return Optional.empty();
        }
        Optional<Bytes> key = Optional.empty();
        Optional<Bytes> value = Optional.empty();
        Optional<Bytes> type = Optional.empty();
        do {
            Optional<Bytes> read;
            if (key.isEmpty() && textIs(KEY)) {
                read = key = field();
            } else if (value.isEmpty() && textIs(VALUE)) {
                read = value = field();
            } else if (type.isEmpty() && textIs(CONTENT_TYPE)) {
                read = type = field();
            } else {
                return Optional.empty();
            }
            if (read.isEmpty()) {
                return Optional.empty();
            }
        } while (takes(','));
        boolean closed = takes('}');
        boolean ends = closed && takes('}') && isAtEnd();
        return ends && key.isPresent() && value.isPresent() ? put(key.get(), value.get(), type) : Optional.empty();
    }

    private Optional<Command> put(Bytes key, Bytes value, Optional<Bytes> type) {
        String contentType = type.map(Bytes::utf8).orElse(KeyResource.TYPE_WHEN_NONE);
        boolean good = Key.ruleBrokenBy(key).isEmpty()
                && value.size() <= Limits.VALUE_BYTES_MAX
                && (type.isEmpty() || KeyResource.isContentType(contentType))
                && (ascii || TextEncoding.isUtf8(key.unsafeArray()) && TextEncoding.isUtf8(value.unsafeArray()));
        return good
                ? Optional.of(new Command.Put(new Key(key), value, contentType, NO_LEASE, Precondition.NONE))
                : Optional.empty();
    }

    /** The text behind a colon; empty when it is none, or has an escape. */
    private Optional<Bytes> field() {
        if (!takes(':') || !takes('"')) {
            return Optional.empty();
        }
        int from = at;
        int union = 0;
        while (at < end) {
            byte unit = bytes[at++];
            if (unit == '"') {
                ascii &= union >= 0;
                return Optional.of(Bytes.copyOf(bytes, from, at - 1 - from));
            }
            if (unit == '\\' || unit >= 0 && unit < ' ') {
                return Optional.empty();
            }
            union |= unit;
        }
        return Optional.empty();
    }

    /** Goes past this text, if it comes next. */
    private boolean textIs(byte[] wanted) {
        skipBlanks();
        int close = at + 1 + wanted.length;
        boolean found = close < end
                && bytes[at] == '"'
                && bytes[close] == '"'
                && Arrays.equals(bytes, at + 1, close, wanted, 0, wanted.length);
        at = found ? close + 1 : at;
        return found;
    }

    private boolean takes(char wanted) {
        skipBlanks();
        boolean found = at < end && bytes[at] == wanted;
        at += found ? 1 : 0;
        return found;
    }

    private boolean isAtEnd() {
        skipBlanks();
        return at == end;
    }

    private void skipBlanks() {
        while (at < end && (bytes[at] == ' ' || bytes[at] == '\t')) {
            at++;
        }
    }
}
