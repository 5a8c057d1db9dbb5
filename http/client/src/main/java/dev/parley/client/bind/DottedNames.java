package dev.parley.client.bind;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds values in a tree whose keys may span several levels: {@code {"db":{"pool":20}}} and {@code {"db.pool":20}} both set {@code
 * db.pool}. One name can therefore have several <em>fragments</em>, which {@link TreeShaper} joins once their type is known.
 */
public final class DottedNames {
    private DottedNames() {}

    /**
     * Returns the fragments of a name.
     *
     * @param path with slashes or dots between its levels; empty for the whole tree
     */
    public static List<JsonNode> select(JsonNode tree, String path) {
        String name = nameOf(path);
        if (name.isEmpty()) {
            return List.of(tree);
        }
        List<JsonNode> fragments = new ArrayList<>();
        collect(tree, name, fragments);
        return fragments;
    }

    public static String nameOf(String path) {
        return path.replaceFirst("/$", "").replace('/', '.');
    }

    /** Returns the name of a layer's entry, whose path escapes slashes and tildes as a JSON pointer does. */
    static String ofEntry(String path) {
        return ofEntry(path, DottedNames::join);
    }

    static String ofEntry(String path, BinaryOperator<String> join) {
        String name = "";
        for (String segment : path.split("/", -1)) {
            name = join.apply(name, segment.replace("~1", "/").replace("~0", "~"));
        }
        return name;
    }

    static String join(String parent, String key) {
        return parent.isEmpty() || key.startsWith("[") ? parent + key : parent + "." + key;
    }

    private static void collect(JsonNode tree, String name, List<JsonNode> fragments) {
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            String key = entry.getKey();
            if (key.equals(name)) {
                fragments.add(entry.getValue());
            } else if (key.startsWith(name) && isSeparator(key.charAt(name.length()))) {
                fragments.add(below(key, name.length(), entry.getValue()));
            } else if (name.startsWith(key + ".")) {
                collect(entry.getValue(), name.substring(key.length() + 1), fragments);
            }
        }
    }

    /** Returns where the level that begins at {@code from} ends: at a dot, at an index such as {@code [0]}, or with the key. */
    static int endOfLevel(String key, int from) {
        int end = Math.min(from + 1, key.length());
        while (end < key.length() && !isSeparator(key.charAt(end))) {
            end++;
        }
        return end;
    }

    /** Returns the fragment that an entry contributes to the name {@code key.substring(0, end)}. */
    static JsonNode below(String key, int end, JsonNode value) {
        if (end == key.length()) {
            return value;
        }
        String rest = key.substring(key.charAt(end) == '.' ? end + 1 : end);
        return JsonNodeFactory.instance.objectNode().set(rest, value);
    }

    private static boolean isSeparator(char c) {
        return c == '.' || c == '[';
    }
}
