package dev.parley.coordination.config.layer;

import dev.parley.coordination.secret.SealedText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * One scalar inside an entry of a layer, identified independently of its spelling. The entries {@code db/password} and {@code DB_PASSWORD}
 * and the member {@code password} of the entry {@code db} all have the same name, so that respelling a secret does not end its protection.
 *
 * <p>Names are hashes of their letters and digits. Strings would repeat the parent's name for each member, which can expand one megabyte
 * to gigabytes. A collision merely treats one more value as a secret.
 *
 * @param nameWithoutIndexes the same for all elements of a list
 * @param parentKey what {@code key} is for the enclosing object; empty if there is none
 * @param key the innermost object key, or else the path of the entry
 */
public record EntryLeaf(long name, long nameWithoutIndexes, String parentKey, String key, JsonNode value) {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /** @param entry the path relative to the layer */
    public static List<EntryLeaf> of(String entry, JsonNode value) {
        List<EntryLeaf> leaves = new ArrayList<>();
        replace(entry, value, leaf -> {
            leaves.add(leaf);
            return leaf.value();
        });
        return leaves;
    }

    /** Returns a copy of the value with each scalar replaced. */
    public static JsonNode replace(String entry, JsonNode value, Function<EntryLeaf, JsonNode> replacement) {
        return new EntryLeaf(FNV_OFFSET, FNV_OFFSET, "", "", value)
                .member(PropertyNames.of(entry), value)
                .replace(replacement);
    }

    public boolean isSealed() {
        return SealedText.occursIn(value);
    }

    private JsonNode replace(Function<EntryLeaf, JsonNode> replacement) {
        if (value.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            value.forEachEntry((memberKey, member) ->
                    copy.set(memberKey, member(memberKey, member).replace(replacement)));
            return copy;
        }
        if (value.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            for (JsonNode element : value) {
                long indexed = extend(name, Integer.toString(copy.size()));
                copy.add(new EntryLeaf(indexed, nameWithoutIndexes, parentKey, key, element).replace(replacement));
            }
            return copy;
        }
        return replacement.apply(this);
    }

    private EntryLeaf member(String memberKey, JsonNode member) {
        String unindexed = INDEX.matcher(memberKey).replaceAll("");
        return new EntryLeaf(extend(name, memberKey), extend(nameWithoutIndexes, unindexed), key, unindexed, member);
    }

    /** A letter marks the end of each number, so that {@code shop-1-12} differs from {@code shop-11-2}. */
    private static long extend(long hash, String text) {
        long sum = hash;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int character = text.codePointAt(at);
            if (Character.isLetterOrDigit(character)) {
                sum = (sum ^ Character.toLowerCase(character)) * FNV_PRIME;
            }
            if (isDigit(text, at) && !isDigit(text, at + 1)) {
                sum = (sum ^ 'n') * FNV_PRIME;
            }
        }
        return sum;
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
}
