package dev.parley.http.cli.moving.consul;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.text.UserText;
import dev.parley.http.cli.config.files.format.ApparentFormat;
import dev.parley.http.node.config.ConfigException;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Reads the output of {@code consul kv export}: a JSON list of objects with {@code key}, {@code flags} and a {@code value} in base64. Like
 * {@code consul kv import}, it also reads the response to {@code GET /v1/kv/?recurse}, whose fields are capitalized and whose empty values
 * are null. Several lists may follow each other.
 *
 * <p>The whole input is checked before anything is returned, so that a bad file changes nothing. No message quotes a value.
 */
final class ConsulExportReader {
    /** The selected entries stay in memory, and the command line's heap has 384 MiB. */
    static final long BYTES_MAX = 128 << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 100;

    /** Any other field means another program's export, whose plain values could pass for base64. */
    private static final Set<String> FIELDS = Set.of(
            "key", "flags", "value", "namespace", "partition", "lockindex", "createindex", "modifyindex", "session");

    private static final JsonFactory JSON = JsonLimits.factory()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(8 * Limits.VALUE_BYTES_MAX)
                    .build())
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private static final String NO_LIST =
            "expected a list of entries in square brackets, as consul kv export prints it";

    private record Field(JsonToken type, String text) {}

    private static final Field ABSENT = new Field(JsonToken.VALUE_NULL, "");

    private final String file;
    private final String prefix;
    private final long bytesMax;
    private final List<ConsulEntry> entries = new ArrayList<>();
    private long bytes;
    private int number;
    private Optional<List<String>> tenant = Optional.empty();

    /** @param prefix selects the entries to keep */
    ConsulExportReader(String file, String prefix, long bytesMax) {
        this.file = file;
        this.prefix = prefix;
        this.bytesMax = bytesMax;
    }

    /**
     * @return the selected entries, sorted by key
     * @throws ConfigException when the input is not a usable export
     */
    List<ConsulEntry> read(InputStream input) throws IOException {
        byte[] head = input.readNBytes(ApparentFormat.HEAD_BYTES);
        Optional<ApparentFormat> other = ApparentFormat.ofHead(head)
                .filter(format -> format != ApparentFormat.CONSUL_EXPORT && format != ApparentFormat.JSON);
        if (other.isPresent()) {
            throw new ConfigException(file + ": expected the output of consul kv export, but "
                    + other.get().explanation());
        }
        var whole = new PushbackInputStream(input, ApparentFormat.HEAD_BYTES);
        whole.unread(head);
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), UserText.open(file, whole))) {
            try {
                readLists(parser);
            } catch (StreamConstraintsException tooLong) {
                throw error(parser, "entry " + number + " is too large");
            } catch (JacksonIOException unreadable) {
                throw unreadable.getCause();
            } catch (JacksonException malformed) {
                throw error(
                        parser, number == 0 ? NO_LIST : "the JSON is malformed or cut off in or after entry " + number);
            }
        } catch (UserText.Undecodable undecodable) {
            throw new ConfigException(String.valueOf(undecodable.getMessage()));
        }
        return withoutRepetitions();
    }

    private void readLists(JsonParser parser) {
        if (parser.nextToken() == null) {
            throw new ConfigException(file + ": the input is empty; check that consul kv export succeeded");
        }
        do {
            if (parser.currentToken() != JsonToken.START_ARRAY) {
                throw error(parser, NO_LIST);
            }
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                number++;
                add(fields(parser), parser);
            }
        } while (parser.nextToken() != null);
    }

    private Map<String, Field> fields(JsonParser parser) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw error(parser, "entry " + number + " must be an object with the fields key, flags and value");
        }
        Map<String, Field> fields = new HashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName().toLowerCase(Locale.ROOT);
            if (!FIELDS.contains(name)) {
                throw error(
                        parser,
                        "entry " + number + " has the field " + ConsulEntry.quoted(parser.currentName())
                                + ", which Consul does not export");
            }
            JsonToken type = parser.nextToken();
            if (!type.isScalarValue()) {
                throw error(parser, "entry " + number + " has a list or an object in the field " + name);
            }
            if (fields.put(name, type == JsonToken.VALUE_NULL ? ABSENT : new Field(type, parser.getString())) != null) {
                throw error(parser, "entry " + number + " has the field " + name + " twice");
            }
        }
        return fields;
    }

    private void add(Map<String, Field> fields, JsonParser parser) {
        Field key = fields.getOrDefault("key", ABSENT);
        if (key.type() != JsonToken.VALUE_STRING || key.text().isEmpty()) {
            throw error(parser, "entry " + number + " needs a key that is a string and is not empty");
        }
        if (!key.text().startsWith(prefix)) {
            return;
        }
        try {
            requireOneTenant(fields);
            var entry = new ConsulEntry(
                    number,
                    checkedKey(key.text()),
                    value(fields.getOrDefault("value", ABSENT)),
                    hasFlags(fields.getOrDefault("flags", ABSENT)));
            bytes += ENTRY_OVERHEAD_BYTES + entry.key().length() + entry.value().length;
            if (bytes > bytesMax) {
                throw new ConfigException("with this entry, the import needs more than " + (bytesMax >> 20)
                        + " MiB of memory; import the file in parts with --prefix");
            }
            entries.add(entry);
        } catch (ConfigException cause) {
            throw error(parser, "entry " + number + " (" + ConsulEntry.quoted(key.text()) + "): " + cause.getMessage());
        }
    }

    /** Consul Enterprise has separate keys in each namespace and partition, which must not be mixed up. */
    private void requireOneTenant(Map<String, Field> fields) {
        List<String> own = List.of(
                fields.getOrDefault("namespace", ABSENT).text(),
                fields.getOrDefault("partition", ABSENT).text());
        if (!tenant.orElse(own).equals(own)) {
            throw new ConfigException(
                    "the namespace or partition differs from that of the earlier entries; export one at a time");
        }
        tenant = Optional.of(own);
    }

    private static String checkedKey(String key) {
        if (key.indexOf('\0') >= 0 || !TextEncoding.isWellFormed(key)) {
            throw new ConfigException("the key contains U+0000 or half of a surrogate pair");
        }
        if (key.getBytes(StandardCharsets.UTF_8).length > Key.SIZE_BYTES_MAX) {
            throw new ConfigException("the key is longer than " + Key.SIZE_BYTES_MAX + " bytes");
        }
        return key;
    }

    private static byte[] value(Field field) {
        if (field.type() != JsonToken.VALUE_STRING && field.type() != JsonToken.VALUE_NULL) {
            throw new ConfigException("the value must be a string in base64, or null");
        }
        // Consul ignores the line breaks that the base64 command inserts, and insists on padding.
        String text = field.text().replace("\n", "").replace("\r", "");
        byte[] value;
        try {
            value = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException malformed) {
            throw new ConfigException("the value is not base64");
        }
        if (text.length() % 4 != 0) {
            throw new ConfigException("the value is not base64");
        }
        if (value.length > Limits.VALUE_BYTES_MAX) {
            throw new ConfigException("the value is larger than " + Limits.VALUE_BYTES_MAX + " bytes");
        }
        return value;
    }

    /** Tools that read numbers as doubles, such as older versions of jq, print large flags with an exponent. */
    private static boolean hasFlags(Field field) {
        if (field.type() == JsonToken.VALUE_NULL) {
            return false;
        }
        if (!field.type().isNumeric() || field.text().startsWith("-")) {
            throw new ConfigException("the flags must be a number without quotes or a minus sign");
        }
        return Double.parseDouble(field.text()) != 0;
    }

    /** Exports of overlapping prefixes repeat keys, which is harmless as long as the values agree. */
    private List<ConsulEntry> withoutRepetitions() {
        entries.sort(Comparator.comparing(ConsulEntry::key));
        List<ConsulEntry> distinct = new ArrayList<>(entries.size());
        for (ConsulEntry entry : entries) {
            if (distinct.isEmpty() || !distinct.getLast().key().equals(entry.key())) {
                distinct.add(entry);
            } else if (!Arrays.equals(distinct.getLast().value(), entry.value())) {
                throw new ConfigException(
                        file + ": entries " + distinct.getLast().number() + " and " + entry.number()
                                + " have different values for the key " + ConsulEntry.quoted(entry.key()));
            }
        }
        return distinct;
    }

    private ConfigException error(JsonParser parser, String cause) {
        return new ConfigException(file + ", line " + parser.currentLocation().getLineNr() + ": " + cause);
    }
}
