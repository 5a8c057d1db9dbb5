package dev.parley.coordination.config.layer;

import dev.parley.coordination.json.JsonMembers;
import dev.parley.coordination.json.StrictJson;
import dev.parley.store.data.Bytes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Values nested by their keys, to be written as JSON or YAML. */
public final class ConfigTree {
    private static final Leaf EMPTY_OBJECT = new Leaf(Bytes.utf8("{}"));

    private sealed interface Node {}

    private record Leaf(Bytes json) implements Node {}

    /** @param places for each key, the first {@linkplain MergedOrder place} among its values; empty if the keys are sorted */
    private record Branch(Map<String, Node> children, Map<String, Long> places) implements Node {
        Branch() {
            this(new TreeMap<>(), new HashMap<>());
        }

        void place(String key, long place) {
            if (place != MergedOrder.SORTED) {
                places.merge(key, place, Math::min);
            }
        }

        void forEach(BiConsumer<String, Node> action) {
            if (places.isEmpty()) {
                children.forEach(action);
                return;
            }
            children.entrySet().stream()
                    .sorted(Comparator.comparingLong(child -> places.getOrDefault(child.getKey(), Long.MAX_VALUE)))
                    .forEach(child -> action.accept(child.getKey(), child.getValue()));
        }
    }

    private final Branch root = new Branch();

    ConfigTree() {}

    /**
     * Respelled keys can give both a value {@code log} and a value {@code log/level}, which no tree can nest. The longer name then stands
     * beside the shorter one as the single key {@code log.level}, so that both keep their names.
     *
     * @param values JSON by the keys that lead to it; a name must come before the longer names that begin with it, as in sorted order
     */
    public static ConfigTree of(Map<List<String>, Bytes> values) {
        return of(values, KeyOrder.NONE);
    }

    /** As {@link #of(Map)}, for the entries of one layer. */
    public static ConfigTree of(Map<List<String>, Bytes> values, KeyOrder order) {
        Map<String, Integer> positions = order.positions();
        ConfigTree tree = new ConfigTree();
        values.forEach((keys, json) -> tree.add(
                keys,
                json,
                order.isEmpty()
                        ? MergedOrder.SORTED
                        : 1L
                                + KeyOrder.nearest(
                                        keys.stream()
                                                .reduce(PropertyNames::join)
                                                .orElseThrow(),
                                        positions,
                                        Integer.MAX_VALUE)));
        return tree;
    }

    void add(List<String> keys, Bytes json, long place) {
        Branch branch = root;
        String key = keys.getFirst();
        for (String next : keys.subList(1, keys.size())) {
            Node child = branch.children().get(key);
            if (child == null || child.equals(EMPTY_OBJECT)) {
                child = new Branch();
                branch.children().put(key, child);
            }
            if (child instanceof Branch below) {
                branch.place(key, place);
                branch = below;
                key = next;
            } else {
                key = PropertyNames.join(key, next);
            }
        }
        branch.children().put(key, new Leaf(json));
        branch.place(key, place);
    }

    public byte[] json() {
        return JsonMembers.render(json -> write(json, root));
    }

    private static void write(JsonMembers json, Branch branch) {
        branch.forEach((key, child) -> {
            switch (child) {
                case Branch below -> json.object(key, members -> write(members, below));
                case Leaf leaf -> json.value(key, leaf.json());
            }
        });
    }

    /** Writes branches as blocks, and each value on one line. */
    public String yaml() {
        ConfigYaml yaml = new ConfigYaml();
        write(yaml, root, "");
        return root.children().isEmpty() ? "{}\n" : yaml.toString();
    }

    private static void write(ConfigYaml yaml, Branch branch, String indent) {
        branch.forEach((key, child) -> {
            yaml.name(indent, key);
            switch (child) {
                case Branch below -> write(yaml.raw("\n"), below, indent + "  ");
                case Leaf leaf ->
                    yaml.raw(" ").value(StrictJson.stored(leaf.json())).raw("\n");
            }
        });
    }
}
