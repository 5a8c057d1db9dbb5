package dev.parley.http.api.kv;

import dev.parley.coordination.json.StrictJson;
import dev.parley.http.api.answer.KeyJson;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.TextEncoding;
import dev.parley.store.data.Version;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/** Reads and writes the lines of a bulk load. */
public final class BulkLine {
    private static final LeaseChoice NO_LEASE = new LeaseChoice.None();

    private static final byte[] MARK = "\uFEFF".getBytes(StandardCharsets.UTF_8);

    private BulkLine() {}

    /** Whether there is nothing on the line but blanks, as at the end of a file that was edited. */
    static boolean isBlank(byte[] bytes, int start, int length) {
        // A line with content loses its byte order mark when it is decoded, but a blank line is never decoded.
        boolean isMarked =
                length >= MARK.length && Arrays.equals(bytes, start, start + MARK.length, MARK, 0, MARK.length);
        for (int i = isMarked ? start + MARK.length : start; i < start + length; i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t') {
                return false;
            }
        }
        return true;
    }

    /** @throws Problem when the line is malformed */
    static Command read(byte[] bytes, int start, int length) {
        return PlainLine.read(bytes, start, length).orElseGet(() -> parse(bytes, start, length));
    }

    private static Command parse(byte[] bytes, int start, int length) {
        // Lines are split at a byte, which may be a part of a character in other encodings.
        if (!TextEncoding.isUtf8(bytes, start, length) || contains(bytes, start, length, '\0')) {
            throw Problem.of(
                    ProblemType.MALFORMED_JSON,
                    "The lines of a bulk load must be UTF-8 without NUL characters; save the file as UTF-8.");
        }
        return withEscapes(bytes, start, length).orElseGet(() -> whole(bytes, start, length));
    }

    private static Command whole(byte[] bytes, int start, int length) {
        try {
            return any(bytes, start, length);
        } catch (Problem problem) {
            if (problem.type() != ProblemType.MALFORMED_JSON) {
                throw problem;
            }
            String rule = contains(bytes, start, length, '\r')
                    ? "Lines must end with a line feed; a carriage return alone does not end them."
                    : "Each line must be one JSON object.";
            String more = problem.detail().startsWith("The body must be") ? "" : " " + problem.detail();
            throw Problem.of(ProblemType.MALFORMED_JSON, rule + more);
        }
    }

    private static boolean contains(byte[] bytes, int start, int length, char ascii) {
        for (int i = start; i < start + length; i++) {
            if (bytes[i] == ascii) {
                return true;
            }
        }
        return false;
    }

    /** Whatever a line may be, and what is wrong with it. */
    private static Command any(byte[] bytes, int start, int length) {
        JsonObject line = JsonObject.parse(bytes, start, length);
        String kind = line.singleField(List.of("put", "delete"));
        JsonObject body = line.object(kind);
        if (kind.equals("delete")) {
            return new Command.Delete(
                    TransactionReader.key(TransactionReader.only(body, List.of("key"))), Precondition.NONE);
        }
        TransactionReader.only(body, TransactionReader.PUT_FIELDS);
        Key key = TransactionReader.key(body);
        // Only etcd's API stores larger values. An export names their content type, and has no leases.
        boolean mayBeExported =
                body.text("content_type").equals(Optional.of(EtcdTransaction.CONTENT_TYPE)) && !body.has("lease");
        Bytes value = body.value(mayBeExported ? Limits.ETCD_VALUE_BYTES_MAX : Limits.VALUE_BYTES_MAX);
        if (value.size() > Limits.VALUE_BYTES_MAX) {
            return EtcdTransaction.of(new EtcdTransaction.Request.Put(key, Optional.of(value), Optional.of(0L), false));
        }
        return new Command.Put(
                key, value, TransactionReader.contentType(body), TransactionReader.lease(body), Precondition.NONE);
    }

    /** Writes the line that {@link #read} turns into this key again. */
    public static void write(JsonWriter json, Key key, Version.Live version, boolean base64) {
        begin(json, "put", key);
        KeyJson.value(json, version.value().unsafeArray(), base64 || isTooLongAsText(version.value()));
        json.name("content_type").text(version.contentType());
        json.end().end().newline();
    }

    public static void writeDelete(JsonWriter json, Key key) {
        begin(json, "delete", key);
        json.end().end().newline();
    }

    private static void begin(JsonWriter json, String operation, Key key) {
        json.object().name(operation).object();
        KeyJson.key(json, key);
        if (!key.isText() && TextEncoding.isUtf8(key.bytes().unsafeArray())) {
            json.name("key_base64").base64(key.bytes().unsafeArray()); // it has a NUL, which the field key refuses
        }
    }

    /** JSON takes six bytes for a control character, so the largest values could exceed the longest line. */
    private static boolean isTooLongAsText(Bytes value) {
        if (value.size() <= Limits.VALUE_BYTES_MAX) {
            return false;
        }
        int controls = 0;
        for (byte unit : value.unsafeArray()) {
            controls += unit >= 0 && unit < ' ' ? 1 : 0;
        }
        return controls > value.size() / 2;
    }

    /** A put of text, without a tree. Empty for all others, good or bad. */
    private static Optional<Command> withEscapes(byte[] bytes, int start, int length) {
        try (JsonParser json = StrictJson.FACTORY.createParser(ObjectReadContext.empty(), bytes, start, length)) {
            boolean put = json.nextToken() == JsonToken.START_OBJECT
                    && "put".equals(json.nextName())
                    && json.nextToken() == JsonToken.START_OBJECT;
            if (!put) {
                return Optional.empty();
            }
            Optional<String> key = Optional.empty();
            Optional<String> value = Optional.empty();
            String contentType = KeyResource.TYPE_WHEN_NONE;
            for (String field = json.nextName(); field != null; field = json.nextName()) {
                String text = json.nextStringValue();
                if (text == null) {
                    return Optional.empty();
                }
                switch (field) {
                    case "key" -> key = Optional.of(text);
                    case "value" -> value = Optional.of(text);
                    case "content_type" -> contentType = text;
                    default -> {
                        return Optional.empty();
                    }
                }
            }
            boolean ends = json.currentToken() == JsonToken.END_OBJECT
                    && json.nextToken() == JsonToken.END_OBJECT
                    && json.nextToken() == null;
            return ends && key.isPresent() && value.isPresent()
                    ? put(key.get(), value.get(), contentType)
                    : Optional.empty();
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }

    private static Optional<Command> put(String key, String value, String contentType) {
        if (!TextEncoding.isWellFormed(key)
                || !TextEncoding.isWellFormed(value)
                || !KeyResource.isContentType(contentType)) {
            return Optional.empty();
        }
        Bytes keyBytes = Bytes.utf8(key);
        Bytes valueBytes = Bytes.utf8(value);
        if (keyBytes.size() == 0
                || keyBytes.size() > Key.SIZE_BYTES_MAX
                || valueBytes.size() > Limits.VALUE_BYTES_MAX
                || key.indexOf('\0') >= 0) {
            return Optional.empty();
        }
        return Optional.of(new Command.Put(new Key(keyBytes), valueBytes, contentType, NO_LEASE, Precondition.NONE));
    }
}
