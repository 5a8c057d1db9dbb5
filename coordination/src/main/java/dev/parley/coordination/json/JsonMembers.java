package dev.parley.coordination.json;

import dev.parley.store.data.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Writes a JSON object on one line. Its values are JSON already and are not parsed, so they keep their spelling. Not thread-safe. */
public final class JsonMembers {
    private final ByteArrayOutputStream out;
    private boolean isEmpty = true;

    private JsonMembers(ByteArrayOutputStream out) {
        this.out = out;
    }

    public static byte[] render(Consumer<JsonMembers> members) {
        var out = new ByteArrayOutputStream(1 << 10);
        writeObject(out, members);
        return out.toByteArray();
    }

    private static void writeObject(ByteArrayOutputStream out, Consumer<JsonMembers> members) {
        out.write('{');
        members.accept(new JsonMembers(out));
        out.write('}');
    }

    /** JSON has line breaks only between its tokens, where a space means the same. */
    public void value(String name, Bytes json) {
        begin(name);
        byte[] bytes = json.unsafeArray();
        int copied = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n' || bytes[i] == '\r') {
                out.write(bytes, copied, i - copied);
                out.write(' ');
                copied = i + 1;
            }
        }
        out.write(bytes, copied, bytes.length - copied);
    }

    public void text(String name, String text) {
        begin(name);
        quote(text);
    }

    public void object(String name, Consumer<JsonMembers> members) {
        begin(name);
        writeObject(out, members);
    }

    /** Adds an array with one object for each item. */
    public <T> void objects(String name, List<T> items, BiConsumer<T, JsonMembers> members) {
        begin(name);
        out.write('[');
        String separator = "";
        for (T item : items) {
            out.writeBytes(separator.getBytes(StandardCharsets.US_ASCII));
            writeObject(out, object -> members.accept(item, object));
            separator = ",";
        }
        out.write(']');
    }

    private void begin(String name) {
        if (!isEmpty) {
            out.write(',');
        }
        isEmpty = false;
        quote(name);
        out.write(':');
    }

    private void quote(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.write('"');
        int copied = 0;
        for (int i = 0; i < utf8.length; i++) {
            if (JsonEscapes.isNeeded(utf8[i])) {
                out.write(utf8, copied, i - copied);
                out.writeBytes(JsonEscapes.of(utf8[i]));
                copied = i + 1;
            }
        }
        out.write(utf8, copied, utf8.length - copied);
        out.write('"');
    }
}
