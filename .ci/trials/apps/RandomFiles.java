import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the files of random services for {@code BoundValues}, whose records they fill. The arguments are a directory and the number of
 * services. A service is named after its seed, and after the one hazard that its files may have.
 */
public class RandomFiles {
    enum Hazard {
        NONE,
        SIGN,
        FRACTION,
        BRACKETS,
        EMPTY,
        CONVERTED,
        GROUP,
        INCLUDE
    }

    private final Random random;
    private final Hazard hazard;

    /** No two values are equal, so each value shows which file has won. */
    private int counter;

    private RandomFiles(int seed, Hazard hazard) {
        this.random = new Random(seed * 1_000_003L);
        this.hazard = hazard;
    }

    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        for (int seed = 0; seed < Integer.parseInt(args[1]); seed++) {
            // Numbers in brackets have the most ways to go wrong.
            int turn = seed % (Hazard.values().length + 4);
            Hazard hazard = turn < Hazard.values().length ? Hazard.values()[turn] : turn % 2 == 0 ? Hazard.NONE : Hazard.BRACKETS;
            new RandomFiles(seed, hazard).write(directory, "seed" + seed + hazard.name().toLowerCase());
        }
    }

    private void write(Path directory, String service) throws IOException {
        String profiles = switch (hazard) {
            case GROUP -> "spring.profiles.group.prod: [extra]\n";
            case INCLUDE -> "spring.profiles.include: extra\n";
            default -> "";
        };
        Files.writeString(directory.resolve(service + ".yml"), profiles + "shop: " + yaml(shop()) + "\n");
        if (random.nextInt(4) == 0) {
            Files.writeString(directory.resolve(service + ".properties"), properties("shop", shop(), false));
        }
        if (hazard == Hazard.BRACKETS || random.nextBoolean()) {
            Files.writeString(directory.resolve(service + "-prod.properties"), properties("shop", shop(), true));
        } else {
            Files.writeString(directory.resolve(service + "-prod.yml"), "shop: " + yaml(shop()) + "\n");
        }
        if (!profiles.isEmpty()) {
            Files.writeString(directory.resolve(service + "-extra.yml"), "shop.texts.extra: " + text() + "\n");
        }
    }

    private Map<String, Object> shop() {
        Map<String, Object> shop = new LinkedHashMap<>();
        shop.put("texts", map(this::text));
        shop.put("delays", map(() -> ++counter + "s"));
        shop.put("rules", map(() -> rule(true)));
        shop.put("groups", map(() -> list(this::text)));
        shop.put("routes", list(() -> rule(false)));
        shop.keySet().removeIf(key -> !key.equals("delays") && random.nextInt(4) == 0);
        return shop;
    }

    /** @param hasNumberKeys Spring cannot load a number as a key inside a list */
    private Map<String, Object> rule(boolean hasNumberKeys) {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("weight", ++counter);
        if (random.nextBoolean()) {
            rule.put("headers", hasNumberKeys ? map(this::text) : isEmpty() ? Map.of() : Map.of("north", text()));
        }
        if (random.nextBoolean()) {
            rule.put("hosts", list(this::text));
        }
        return rule;
    }

    private boolean isEmpty() {
        return hazard == Hazard.EMPTY && random.nextInt(3) == 0;
    }

    private Map<String, Object> map(Supplier<Object> values) {
        List<String> keys = new ArrayList<>(List.of("north", "[a.b]", "0", "404", "503"));
        switch (hazard) {
            case SIGN -> keys.addAll(List.of("-1", "-404"));
            case FRACTION -> keys.addAll(List.of("0.5", "-2.5"));
            case CONVERTED -> keys.addAll(List.of("on", "010", "1.10"));
            default -> {}
        }
        Map<String, Object> map = new LinkedHashMap<>();
        for (int left = isEmpty() ? 0 : 1 + random.nextInt(3); left > 0; left--) {
            map.put(keys.get(random.nextInt(keys.size())), values.get());
        }
        return map;
    }

    private List<Object> list(Supplier<Object> values) {
        return IntStream.rangeClosed(0, random.nextInt(3)).mapToObj(index -> values.get()).toList();
    }

    private String text() {
        return "text" + ++counter;
    }

    private static String yaml(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(member -> member.getKey().toString().replaceFirst("\\[.*", "'$0'") + ": " + yaml(member.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return value instanceof List<?> list
                ? list.stream().map(RandomFiles::yaml).collect(Collectors.joining(", ", "[", "]"))
                : value.toString();
    }

    private String properties(String name, Object value, boolean isProfile) {
        StringBuilder lines = new StringBuilder();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, member) -> lines.append(properties(name + step(key.toString(), isProfile), member, isProfile)));
        } else if (value instanceof List<?> list) {
            IntStream.range(0, list.size()).forEach(i -> lines.append(properties(name + "[" + i + "]", list.get(i), isProfile)));
        } else {
            lines.append(name).append('=').append(value).append('\n');
        }
        return lines.toString();
    }

    /** Only one layer gets {@code [0]} as the key of a map. In two layers, nothing but the bound type would tell it from a list. */
    private String step(String key, boolean isProfile) {
        boolean hasBrackets = key.matches("-.*|\\d+\\.\\d+")
                || hazard == Hazard.BRACKETS && key.matches("\\d+") && (isProfile || !key.equals("0"));
        return key.startsWith("[") ? key : hasBrackets ? "[" + key + "]" : "." + key;
    }
}
