package dev.parley.coordination.secret;

import dev.parley.coordination.json.ExactNumbers;
import dev.parley.coordination.json.JsonLimits;
import dev.parley.store.data.Bytes;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Finds sealed secrets in JSON values. A secret is a string {@code parley-sealed:1:<key id>:<base64url>} anywhere in a value. */
public final class SealedText {
    public static final String PREFIX = "parley-sealed:";

    /** Replaces a plain value that the reader may not see. Clients treat it like any sealed text, but no node opens or stores it. */
    public static final String WITHHELD = PREFIX + "withheld";

    private static final Pattern HEADER = Pattern.compile(PREFIX + "1:([0-9a-f]{12}):");

    /** The largest secret, in bytes of UTF-8. */
    public static final int SECRET_BYTES_MAX = 64 << 10;

    /** Created on first use, because most commands only test strings and should not pay for a mapper. */
    private static final class Json {
        static final JsonMapper MAPPER =
                ExactNumbers.mapper(JsonLimits.factory().build()).build();
    }

    private SealedText() {}

    /** Also true of a longer string that embeds a sealed text, so that a write of such a string is refused. */
    public static boolean isSealed(String text) {
        return text.startsWith(PREFIX)
                || text.contains(PREFIX) && HEADER.matcher(text).find();
    }

    /** The ids of the keys that the secrets in a value were sealed with. @param json well-formed */
    public static SortedSet<String> keyIds(Bytes json) {
        return HEADER.matcher(Json.MAPPER.writeValueAsString(parse(json)))
                .results()
                .map(header -> header.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Empty if the text is not sealed. */
    static Optional<String> keyIdOf(String text) {
        Matcher header = HEADER.matcher(text);
        return header.lookingAt() ? Optional.of(header.group(1)) : Optional.empty();
    }

    /** Whether the value is a sealed string or contains one at any depth. */
    public static boolean occursIn(JsonNode value) {
        return value.isString()
                ? isSealed(value.stringValue())
                : value.valueStream().anyMatch(SealedText::occursIn);
    }

    /** @param json well-formed */
    public static boolean occursIn(Bytes json) {
        String text = json.utf8();
        // An escape sequence could spell the prefix, so only a value with neither can skip the parser.
        return (text.contains(PREFIX) || text.contains("\\u")) && occursIn(parse(json));
    }

    /** Whether the value has a string that a read opens, which a string that only embeds a sealed text is not. @param json well-formed */
    public static boolean needsOpening(Bytes json) {
        return occursIn(json) && needsOpening(parse(json));
    }

    private static boolean needsOpening(JsonNode value) {
        return value.isString()
                ? value.stringValue().startsWith(PREFIX)
                : value.valueStream().anyMatch(SealedText::needsOpening);
    }

    /** The value with each sealed string replaced. @param json well-formed */
    public static Bytes replace(Bytes json, UnaryOperator<String> replacement) {
        return Bytes.utf8(Json.MAPPER.writeValueAsString(replace(parse(json), replacement)));
    }

    private static JsonNode replace(JsonNode value, UnaryOperator<String> replacement) {
        if (value instanceof ObjectNode object) {
            object.properties().forEach(member -> member.setValue(replace(member.getValue(), replacement)));
        } else if (value instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, replace(array.get(i), replacement));
            }
        } else if (value.isString() && isSealed(value.stringValue())) {
            return StringNode.valueOf(replacement.apply(value.stringValue()));
        }
        return value;
    }

    private static JsonNode parse(Bytes json) {
        return Json.MAPPER.readTree(json.unsafeArray());
    }
}
