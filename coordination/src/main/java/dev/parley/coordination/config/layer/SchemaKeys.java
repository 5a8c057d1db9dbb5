package dev.parley.coordination.config.layer;

import dev.parley.coordination.config.SchemaOutline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The place at which a schema expects a value. If the schema declares {@code db} with the member {@code max-size}, then {@code db/maxSize},
 * {@code db.max-size} and {@code DB_MAX_SIZE} all have the keys {@code db} and {@code max-size}. Undeclared keys stay as they are written.
 *
 * @param keys with an index written as {@code [0]}
 * @param outline what the schema declares at that place
 */
record SchemaKeys(List<String> keys, SchemaOutline outline) {
    /** Longer keys are taken as they are written, because finding their parts takes quadratic time. */
    private static final int SPLIT_CHARS_MAX = 256;

    private static final Pattern INDEX = Pattern.compile("\\[[0-9]{1,9}]|[0-9]{1,9}");

    /** The place of a key that is written below this place. The key can span several levels. */
    SchemaKeys resolve(String written) {
        if (written.length() > SPLIT_CHARS_MAX) {
            return member(written);
        }
        return declared(written).or(() -> split(written)).orElseGet(() -> member(written));
    }

    SchemaKeys element(int index) {
        return below("[" + index + "]", outline.element());
    }

    private Optional<SchemaKeys> declared(String written) {
        if (outline.isArray() && INDEX.matcher(written).matches()) {
            return Optional.of(element(Integer.parseInt(unbracketed(written))));
        }
        return outline.key(unbracketed(written)).map(this::member);
    }

    /** Prefers a split whose two sides the schema declares. An underscore separates only in that case, as it is common inside keys. */
    private Optional<SchemaKeys> split(String written) {
        List<Integer> ends = separators(written);
        for (int end : ends.reversed()) {
            Optional<SchemaKeys> head = declared(written.substring(0, end));
            if (head.isPresent() && head.get().declaresStartOf(rest(written, end))) {
                return Optional.of(head.get().resolve(rest(written, end)));
            }
        }
        for (int end : ends) {
            String first = written.substring(0, end);
            Optional<SchemaKeys> declared = declared(first);
            SchemaKeys head = declared.orElseGet(() -> member(first));
            boolean isSection = declared.isPresent() && head.outline.isObject();
            if (written.charAt(end) == '['
                    || (written.charAt(end) == '.' && (isSection || head.declaresStartOf(rest(written, end))))) {
                return Optional.of(head.resolve(rest(written, end)));
            }
        }
        return Optional.empty();
    }

    private boolean declaresStartOf(String written) {
        return declared(written).isPresent()
                || separators(written).stream()
                        .flatMap(end -> declared(written.substring(0, end)).stream())
                        .anyMatch(head -> head.outline.isObject() || head.outline.isArray());
    }

    private static List<Integer> separators(String written) {
        List<Integer> positions = new ArrayList<>();
        boolean inBrackets = written.startsWith("[");
        for (int i = 1; i < written.length() - 1; i++) {
            char character = written.charAt(i);
            if (!inBrackets && "._[".indexOf(character) >= 0) {
                positions.add(i);
            }
            inBrackets = character == '[' || (inBrackets && character != ']');
        }
        return positions;
    }

    private static String rest(String written, int separator) {
        return written.substring(written.charAt(separator) == '[' ? separator : separator + 1);
    }

    private static String unbracketed(String key) {
        return key.startsWith("[") && key.indexOf(']') == key.length() - 1 ? key.substring(1, key.length() - 1) : key;
    }

    private SchemaKeys member(String written) {
        String key = outline.isObject() ? unbracketed(written) : written;
        return below(key, outline.member(key));
    }

    private SchemaKeys below(String key, SchemaOutline declared) {
        List<String> longer = new ArrayList<>(keys.size() + 1);
        longer.addAll(keys);
        longer.add(key);
        return new SchemaKeys(longer, declared);
    }
}
