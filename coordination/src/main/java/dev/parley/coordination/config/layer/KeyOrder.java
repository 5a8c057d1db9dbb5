package dev.parley.coordination.config.layer;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.ValuePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The order that files have given to the names of one layer.
 *
 * <p>The order is a list of names, stored as the layer's entry {@value #ENTRY}. Being an entry, it shares the layer's permissions, history,
 * reviews and roll-outs, and a release changes it together with the values. It is no value, so programs never receive it, and
 * {@link ValuePaths} keeps it out of the counts that people read.
 *
 * <p>A name has the position of the longest listed name that it equals or lies below. Names with equal positions are sorted, and names
 * without one come last. A map is therefore either <em>ordered</em>, if names below it are listed, or sorted. The list may name values that
 * no longer exist, so neither setting nor deleting a value has to change it.
 *
 * @param json of the entry, which is parsed only when the order is needed; empty if the layer has none
 */
public record KeyOrder(Bytes json) {
    public static final String ENTRY = LayerPath.KEY_ORDER;
    public static final KeyOrder NONE = new KeyOrder(Bytes.EMPTY);

    public static KeyOrder of(Collection<String> names) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode(names.size());
        names.forEach(list::add);
        return of(list);
    }

    /** @param entry a missing node if the layer has no order */
    public static KeyOrder of(JsonNode entry) {
        return entry.isMissingNode() ? NONE : new KeyOrder(Bytes.utf8(entry.toString()));
    }

    public boolean isEmpty() {
        return json.size() == 0;
    }

    public List<String> names() {
        return isEmpty()
                ? List.of()
                : StrictJson.stored(json)
                        .valueStream()
                        .filter(JsonNode::isString)
                        .map(JsonNode::stringValue)
                        .toList();
    }

    Map<String, Integer> positions() {
        List<String> names = names();
        Map<String, Integer> positions = HashMap.newHashMap(names.size());
        names.forEach(name -> positions.putIfAbsent(name, positions.size()));
        return positions;
    }

    /** Sorts paths within the layer as their values are served. */
    public List<String> sorted(Collection<String> paths) {
        record Placed(String path, String name, int position) {}
        Map<String, Integer> positions = positions();
        return paths.stream()
                .map(path -> {
                    String name = PropertyNames.of(path);
                    return new Placed(path, name, nearest(name, positions, Integer.MAX_VALUE));
                })
                .sorted(Comparator.comparingInt(Placed::position).thenComparing(Placed::name))
                .map(Placed::path)
                .toList();
    }

    /**
     * Puts the wanted items into their order, and adds the missing ones. Any other item keeps following the item that it follows now, so
     * nothing moves if the wanted items are in order already.
     */
    public static List<String> rearranged(List<String> present, Collection<String> wanted) {
        Map<String, List<String>> followers = new LinkedHashMap<>();
        wanted.forEach(item -> followers.put(item, new ArrayList<>(0)));
        List<String> result = new ArrayList<>();
        List<String> run = result;
        for (String item : present) {
            if (followers.containsKey(item)) {
                run = followers.getOrDefault(item, run);
            } else {
                run.add(item);
            }
        }
        followers.forEach((item, following) -> {
            result.add(item);
            result.addAll(following);
        });
        return result;
    }

    /** Whether two versions of the entry differ in more than added and removed names. */
    public static boolean movesNames(Optional<Bytes> before, Optional<Bytes> after) {
        Set<String> former =
                new LinkedHashSet<>(before.map(KeyOrder::new).orElse(NONE).names());
        Set<String> later =
                new LinkedHashSet<>(after.map(KeyOrder::new).orElse(NONE).names());
        return !Iterables.elementsEqual(Sets.intersection(former, later), Sets.intersection(later, former));
    }

    /** The sections that contain the names, such as {@code db} and {@code db.hosts} for {@code db.hosts[0]}. */
    public static <T> Set<String> sectionsOf(Collection<T> items, Function<T, String> naming) {
        Set<String> sections = new HashSet<>();
        for (T item : items) {
            String name = naming.apply(item);
            int end = endOfSection(name, name.length());
            while (end > 0 && sections.add(name.substring(0, end))) {
                end = endOfSection(name, end);
            }
        }
        return sections;
    }

    /** What the map has for the name, or else for the innermost section that contains the name. */
    static <V> V nearest(String name, Map<String, V> byName, V otherwise) {
        V found = byName.get(name);
        for (int end = endOfSection(name, name.length()); found == null && end > 0; end = endOfSection(name, end)) {
            found = byName.get(name.substring(0, end));
        }
        return found == null ? otherwise : found;
    }

    private static int endOfSection(String name, int before) {
        int end = before - 1;
        while (end > 0 && !beginsKey(name.charAt(end))) {
            end--;
        }
        return end;
    }

    static boolean beginsKey(char character) {
        return character == '.' || character == '[';
    }
}
