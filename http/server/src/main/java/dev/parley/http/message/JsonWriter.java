package dev.parley.http.message;

import dev.parley.coordination.json.JsonEscapes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;

/**
 * Writes JSON as UTF-8 bytes into a buffer that grows. It sets the commas; the caller is responsible for the rest of the syntax. It
 * takes less time than Jackson's generator, which needs a buffer of 8 kB for each answer, and it also writes lines of NDJSON and
 * server-sent events. Not thread-safe.
 */
public final class JsonWriter {
    private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    /** A buffer of this size grows only while the heap has room, see {@link HeapShare}. */
    private static final int LARGE_BYTES = 1 << 20;

    private final HeapShare.Part heap;
    private byte[] buffer;
    private int size;
    private boolean commaDue;
    private boolean drained;

    public JsonWriter(int capacity) {
        this(capacity, HeapShare.UNBOUNDED);
    }

    /** For an answer that may become large. @param heap when it has no room left, writing throws {@link Problem} */
    public JsonWriter(int capacity, HeapShare.Part heap) {
        this.heap = heap;
        buffer = new byte[capacity];
    }

    public JsonWriter object() {
        return open('{');
    }

    public JsonWriter end() {
        return close('}');
    }

    public JsonWriter array() {
        return open('[');
    }

    public JsonWriter endArray() {
        return close(']');
    }

    /** Begins a member of an object. @param name ASCII without characters that JSON escapes */
    @SuppressWarnings("deprecation") // the bytes of an ASCII name, without a decoder
    public JsonWriter name(String name) {
        separate();
        room(name.length() + 3);
        buffer[size++] = '"';
        name.getBytes(0, name.length(), buffer, size);
        size += name.length();
        buffer[size++] = '"';
        buffer[size++] = ':';
        commaDue = false;
        return this;
    }

    /** Begins a member whose name may be any text. */
    public JsonWriter member(String name) {
        text(name);
        room(1);
        buffer[size++] = ':';
        commaDue = false;
        return this;
    }

    public JsonWriter number(long number) {
        separate();
        room(20);
        if (number < 0) {
            return raw(Long.toString(number).getBytes(StandardCharsets.US_ASCII));
        }
        int end = size + digits(number);
        size = end;
        do {
            buffer[--end] = (byte) ('0' + number % 10);
            number /= 10;
        } while (number > 0);
        return this;
    }

    public JsonWriter bool(boolean value) {
        separate();
        return raw(value ? TRUE : FALSE);
    }

    public JsonWriter nothing() {
        separate();
        return raw(NULL);
    }

    public JsonWriter text(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return utf8(utf8);
    }

    /** Writes a string. @param utf8 well-formed */
    public JsonWriter utf8(byte[] utf8) {
        separate();
        room(utf8.length + 2);
        buffer[size++] = '"';
        int copied = 0;
        for (int i = 0; i < utf8.length; i++) {
            byte unit = utf8[i];
            if (JsonEscapes.isNeeded(unit)) {
                copy(utf8, copied, i);
                raw(JsonEscapes.of(unit));
                copied = i + 1;
            }
        }
        copy(utf8, copied, utf8.length);
        room(1);
        buffer[size++] = '"';
        return this;
    }

    public JsonWriter base64(byte[] bytes) {
        separate();
        byte[] encoded = Base64.getEncoder().encode(bytes);
        room(encoded.length + 2);
        buffer[size++] = '"';
        raw(encoded);
        room(1);
        buffer[size++] = '"';
        return this;
    }

    /** As {@link #json(byte[])}. */
    public JsonWriter value(dev.parley.store.data.Bytes json) {
        return json(json.unsafeArray());
    }

    /** Ends a line of NDJSON; the next value is not separated by a comma. */
    public JsonWriter newline() {
        room(1);
        buffer[size++] = '\n';
        commaDue = false;
        return this;
    }

    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, size);
    }

    public void writeTo(java.io.OutputStream out) throws java.io.IOException {
        out.write(buffer, 0, size);
    }

    /** Writes the buffer and empties it within a value, so that a large value need not fit into memory. */
    public void drainTo(java.io.OutputStream out) throws java.io.IOException {
        writeTo(out);
        size = 0;
        drained = true;
    }

    /** Whether the buffer still holds everything since the last {@link #clear}. */
    public boolean isWhole() {
        return !drained;
    }

    /** As {@link #json(byte[])}. */
    public JsonWriter json(String value) {
        return json(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes text outside of JSON, such as the fields of a server-sent event. @param ascii written as it is */
    public JsonWriter ascii(String ascii) {
        raw(ascii.getBytes(StandardCharsets.US_ASCII));
        commaDue = false;
        return this;
    }

    /** Empties the buffer, and replaces one that has grown beyond {@code capacityMax} bytes. */
    public void clear(int capacityMax) {
        clear();
        shrink(capacityMax);
    }

    /** Frees the unused part of a buffer that has grown beyond {@code capacityMax} bytes. */
    public void shrink(int capacityMax) {
        if (buffer.length > capacityMax) {
            buffer = Arrays.copyOf(buffer, Math.max(size, capacityMax));
        }
    }

    public void clear() {
        size = 0;
        drained = false;
        commaDue = false;
    }

    private JsonWriter open(char bracket) {
        separate();
        room(1);
        buffer[size++] = (byte) bracket;
        commaDue = false;
        return this;
    }

    private JsonWriter close(char bracket) {
        room(1);
        buffer[size++] = (byte) bracket;
        commaDue = true;
        return this;
    }

    /**
     * Writes a value that is JSON already, on one line, as NDJSON and server-sent events need it. JSON has line breaks only between its
     * parts, where a space means the same.
     */
    public JsonWriter json(byte[] json) {
        separate();
        int from = size;
        raw(json);
        for (int i = from; i < size; i++) {
            if (buffer[i] == '\n' || buffer[i] == '\r') {
                buffer[i] = ' ';
            }
        }
        return this;
    }

    /** Writes a value that another writer has produced. Such a value has no line breaks, so it needs no scan. */
    public JsonWriter rendered(byte[] json) {
        separate();
        raw(json);
        return this;
    }

    private void separate() {
        if (commaDue) {
            room(1);
            buffer[size++] = ',';
        }
        commaDue = true;
    }

    private JsonWriter raw(byte[] bytes) {
        copy(bytes, 0, bytes.length);
        return this;
    }

    private void copy(byte[] from, int start, int end) {
        room(end - start);
        System.arraycopy(from, start, buffer, size, end - start);
        size += end - start;
    }

    private void room(int more) {
        if (buffer.length - size < more) {
            if (buffer.length >= LARGE_BYTES && !heap.hasRoom(buffer.length)) {
                throw HeapShare.full();
            }
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(size, more)));
        }
    }

    private static int digits(long number) {
        int digits = 1;
        for (long rest = number / 10; rest > 0; rest /= 10) {
            digits++;
        }
        return digits;
    }
}
