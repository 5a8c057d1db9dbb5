package dev.parley.http.api.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.JsonNodeType;
import tools.jackson.databind.node.ObjectNode;

/**
 * Random layers, one change of them, and an oracle that says whether the change must be refused. The oracle knows only what the author meant
 * and what services read, and uses no code of the product.
 *
 * @param entries the whole configuration before the change, by path
 * @param layer for which the change is meant
 * @param name of the value that the change is meant to set or delete
 * @param path as the author types it, perhaps with a slip
 * @param value empty for a deletion
 */
public record RandomChange(
        Map<String, JsonNode> entries, String layer, String name, String path, Optional<JsonNode> value) {
    public enum Verdict {
        AS_MEANT,
        LOSES_VALUES,
        GAINS_VALUES,
        LEAVES_GAP,
        SPELLS_TYPE,
        MISSES_SERVICE,

        /** The change involves a boolean that its layer hides, which services cannot show. */
        UNDECIDED;

        public boolean accepts(boolean isRefused) {
            return this == UNDECIDED || isRefused != (this == AS_MEANT);
        }
    }

    /** The kinds with which a request insists on any of these changes, or stores their layers. */
    public static final String ALLOW = "list-element,spelled-type,stray-path,other-spelling";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** For each layer, a reader for which no stronger layer has settings. */
    private static final Map<String, String> READERS = new TreeMap<>(Map.of(
            "application/_base/", "bare?profiles=default",
            "application/prod/", "bare?profiles=prod",
            "shop/_base/", "shop?profiles=default",
            "shop/prod/", "shop?profiles=prod"));

    private static final List<String> LAYERS = List.copyOf(READERS.keySet());
    private static final List<String> WRITTEN = List.of(
            "checkout/enabled checkout.enabled db/pool db.pool db/host hosts hosts[0] hosts[1] hosts[4] sources[0].user sources[1].url pages[404] pages[500]"
                    .split(" "));

    public static RandomChange of(Random random) {
        Map<String, JsonNode> entries = new TreeMap<>();
        entries.put("bare/_base/owner", JSON.stringNode("ann"));
        for (String layer : LAYERS) {
            randomLayer(random).forEach((entry, value) -> entries.put(layer + entry, value));
        }
        String layer = pick(random, LAYERS);
        String entry = pick(random, WRITTEN);
        String name = entry.replace('/', '.');
        String section = entry.split("/")[0];
        if (entries.containsKey(layer + section) && !section.equals(entry)) {
            entry = name; // A path cannot lie below an entry.
        }
        String path = layer + entry;
        if (random.nextInt(5) == 0) {
            return new RandomChange(entries, layer, name, path, Optional.empty());
        }
        if (random.nextInt(6) == 0 && !entries.containsKey(path)) {
            String service = layer.substring(0, layer.indexOf('/'));
            String slip = pick(
                    random, List.of("/" + path, service + "//" + entry, layer + "/" + entry, path + "/", path + " "));
            return new RandomChange(entries, layer, name, slip, Optional.of(JSON.stringNode("new")));
        }
        return new RandomChange(entries, layer, name, path, Optional.of(valueFor(random, name)));
    }

    private static Map<String, JsonNode> randomLayer(Random random) {
        Map<String, JsonNode> layer = new HashMap<>(Map.of("owner", JSON.stringNode("bob")));
        for (String name : List.of("checkout.enabled", "db.pool")) {
            String[] keys = name.split("\\.");
            JsonNode value = valueFor(random, name);
            switch (random.nextInt(5)) {
                case 0 -> layer.put(name, value);
                case 1 -> layer.put(keys[0] + "/" + keys[1], value);
                case 2 -> layer.put(keys[0], JSON.objectNode().put("other", 1).set(keys[1], value));
                default -> {}
            }
        }
        ArrayNode sources = JSON.arrayNode();
        for (int i = random.nextInt(2); i < 2; i++) {
            sources.addObject().put("url", text(random)).put("user", text(random));
        }
        for (Map.Entry<String, JsonNode> list : List.of(
                Map.entry("hosts", valueFor(random, "hosts")), Map.<String, JsonNode>entry("sources", sources))) {
            switch (random.nextInt(4)) {
                case 0 -> layer.put(list.getKey(), list.getValue());
                case 1 -> flatten(list.getKey(), list.getValue(), layer);
                default -> {}
            }
        }
        if (random.nextBoolean()) {
            layer.put(random.nextBoolean() ? "pages[404]" : "pages[503]", JSON.stringNode(text(random)));
        }
        return layer;
    }

    private static JsonNode valueFor(Random random, String name) {
        JsonNode text = JSON.stringNode(text(random));
        JsonNode number = JSON.numberNode(random.nextInt(1_000));
        JsonNode flag = JSON.booleanNode(random.nextBoolean());
        ArrayNode list = JSON.arrayNode();
        random.ints(1 + random.nextInt(3)).forEach(element -> list.add("h" + element));
        return switch (name) {
            case "checkout.enabled" ->
                pick(
                        random,
                        List.of(
                                flag,
                                flag,
                                flag,
                                JSON.stringNode("false"),
                                JSON.stringNode("false"),
                                number,
                                JSON.nullNode()));
            case "db.pool" -> pick(random, List.of(number, number, number, text, JSON.nullNode()));
            case "hosts" -> list;
            default -> text;
        };
    }

    private static String text(Random random) {
        return "t" + random.nextInt();
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The release that replaces a stored configuration with the {@link #entries}. */
    public ObjectNode setUp(Iterable<String> storedPaths) {
        ObjectNode release = JSON.objectNode();
        ArrayNode changes = release.putArray("changes");
        entries.forEach((entry, json) -> changes.addObject().put("path", entry).set("value", json));
        for (String stored : storedPaths) {
            if (!entries.containsKey(stored)) {
                changes.addObject().put("path", stored).put("delete", true);
            }
        }
        return release;
    }

    /**
     * The single values that each reader gets, by name.
     *
     * @param get returns the body of the response to a target
     */
    public static Map<String, Map<String, JsonNode>> read(Function<String, JsonNode> get) {
        Map<String, Map<String, JsonNode>> readers = new TreeMap<>();
        for (String reader : READERS.values()) {
            Map<String, JsonNode> values = new TreeMap<>();
            get.apply("/v1/config-apps/" + reader).forEachEntry((name, value) -> flatten(name, value, values));
            readers.put(reader, values);
        }
        return readers;
    }

    private static void flatten(String name, JsonNode value, Map<String, JsonNode> into) {
        if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                flatten(name + "[" + i + "]", value.get(i), into);
            }
        } else if (value.isObject()) {
            value.forEachEntry((key, member) -> flatten(name + "." + key, member, into));
        } else {
            into.put(name, value);
        }
    }

    /** Both arguments are results of {@link #read}. */
    public Verdict judge(Map<String, Map<String, JsonNode>> before, Map<String, Map<String, JsonNode>> after) {
        Map<String, JsonNode> own = new HashMap<>();
        entries.forEach((entry, json) -> {
            if (entry.startsWith(layer)) {
                flatten(entry.substring(layer.length()).replace('/', '.'), json, own);
            }
        });
        if (value.isEmpty() && name.matches("(hosts|sources)\\[.*")) {
            Optional<Verdict> ofList =
                    judgeDeletedElement(own, before.get(READERS.get(layer)), after.get(READERS.get(layer)));
            if (ofList.isPresent()) {
                return ofList.get();
            }
        }
        Map<String, JsonNode> meant = new HashMap<>();
        value.ifPresent(json -> flatten(name, json, meant));
        Map<String, JsonNode> reached = named(after.get(READERS.get(layer)), true);
        if (value.isPresent()
                ? !reached.equals(meant)
                : !entries.containsKey(path) && !named(own, true).isEmpty() && after.equals(before)) {
            return Verdict.MISSES_SERVICE;
        }
        List<Verdict> verdicts = new ArrayList<>();
        before.forEach((reader, former) -> {
            Map<String, JsonNode> others = named(former, false);
            Map<String, JsonNode> present = named(after.get(reader), false);
            if (!present.keySet().containsAll(others.keySet())) {
                verdicts.add(Verdict.LOSES_VALUES);
            } else if (value.isPresent() && !present.equals(others)) {
                verdicts.add(Verdict.GAINS_VALUES); // Only a deletion is meant to uncover inherited values.
            } else if (isList(former) && !isList(after.get(reader)) && !reached.isEmpty()) {
                verdicts.add(Verdict.LEAVES_GAP);
            }
        });
        return verdicts.stream().findFirst().orElseGet(() -> judgeType(own, before, after));
    }

    /** Deleting an element moves up the following ones. Empty if the change deletes no whole element. */
    private Optional<Verdict> judgeDeletedElement(
            Map<String, JsonNode> own, Map<String, JsonNode> before, Map<String, JsonNode> after) {
        if (!own.containsKey(name)) {
            return after.containsKey(name) ? Optional.of(Verdict.MISSES_SERVICE) : Optional.empty();
        }
        if (!name.startsWith("hosts") || !own.containsKey("hosts[1]")) {
            return Optional.empty();
        }
        Map<String, JsonNode> rest = new TreeMap<>(before);
        rest.remove(name);
        Map<String, JsonNode> expected = new TreeMap<>();
        int[] next = {0};
        rest.forEach((each, json) -> expected.put(each.startsWith("hosts[") ? "hosts[" + next[0]++ + "]" : each, json));
        return Optional.of(expected.equals(after) ? Verdict.AS_MEANT : Verdict.LEAVES_GAP);
    }

    /** Whether the values have elements of the changed list, and those run from 0 without a gap. */
    private boolean isList(Map<String, JsonNode> values) {
        String start = name.substring(0, name.indexOf('[') + 1);
        List<String> indexes = values.keySet().stream()
                .filter(each -> !start.isEmpty() && each.startsWith(start))
                .map(each -> each.substring(start.length(), each.indexOf(']')))
                .distinct()
                .toList();
        return !indexes.isEmpty() && indexes.stream().allMatch(index -> Integer.parseInt(index) < indexes.size());
    }

    /** Any other change of a type is what its author meant. */
    private Verdict judgeType(
            Map<String, JsonNode> own,
            Map<String, Map<String, JsonNode>> before,
            Map<String, Map<String, JsonNode>> after) {
        if (!value.equals(Optional.of(JSON.stringNode("false")))) {
            return Verdict.AS_MEANT;
        }
        JsonNode former = own.get(name);
        if (former != null) {
            return former.isNull() ? Verdict.UNDECIDED : former.isBoolean() ? Verdict.SPELLS_TYPE : Verdict.AS_MEANT;
        }
        boolean replacesBoolean = before.keySet().stream()
                .anyMatch(reader -> typeIn(before.get(reader)) == JsonNodeType.BOOLEAN
                        && typeIn(after.get(reader)) != JsonNodeType.BOOLEAN);
        return replacesBoolean ? Verdict.SPELLS_TYPE : Verdict.AS_MEANT;
    }

    private JsonNodeType typeIn(Map<String, JsonNode> values) {
        return values.getOrDefault(name, JSON.missingNode()).getNodeType();
    }

    /** The values that the change names, or all others. */
    private Map<String, JsonNode> named(Map<String, JsonNode> values, boolean wanted) {
        Map<String, JsonNode> selected = new HashMap<>(values);
        selected.keySet().removeIf(each -> wanted != (each.equals(name) || each.startsWith(name + "[")));
        return selected;
    }
}
