package dev.parley.coordination.config.layer;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Merges the keys of maps that are numbers as Spring does.
 *
 * <p>Spring names the YAML key {@code 404} below {@code errors} {@code errors[404]}, and binds {@code errors.404} as the same property.
 * Parley's merge keeps both names, and does not see a list inside {@code errors[404]}. Within a single file, Spring cannot know which layer
 * was stronger, so both spellings get the stronger value here, and the elements of a replaced list are left out.
 */
public final class NumberKeys {
    static final String WARNING_START = "Spring reads ";

    /** Outside brackets, Spring drops a sign and splits a key at its point. */
    private static final Pattern NEEDS_BRACKETS = Pattern.compile("-[0-9]++|[-+]?[0-9]*+\\.[0-9]++([eE][-+]?[0-9]++)?");

    private static final Pattern NUMBER_OR_BRACKETS =
            Pattern.compile("\\[([0-9]++)]|\\.([0-9]++)(?![^.\\[])|\\[[^]]*+]?");
    private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

    /** Each index repeats the name before it, so a name with many indexes would take quadratic time. */
    private static final int INDEXES_MAX = 8;

    /** The lines whose names have an index at the same place. */
    private record Indexed(Set<String> numbers, List<ConfigLine> lines) {
        boolean isList() {
            return IntStream.range(0, numbers.size())
                    .mapToObj(Integer::toString)
                    .allMatch(numbers::contains);
        }
    }

    private final Map<String, List<ConfigLine>> spellings = new HashMap<>();
    private final Map<String, Indexed> indexed = new HashMap<>();
    private final Map<String, ConfigLine> replacedBy = new HashMap<>();
    private final Map<String, ConfigLine> overriddenBy = new HashMap<>();

    private NumberKeys(List<ConfigLine> lines, Function<ConfigLine, String> nameForSpring) {
        for (ConfigLine line : lines) {
            if (DIGIT.matchesAnyOf(line.name())) {
                add(line, nameForSpring.apply(line));
            }
        }
        indexed.forEach((name, list) -> {
            if (list.isList()) {
                list.lines().addAll(spellings.getOrDefault(name, List.of()));
                ConfigLine strongest = strongest(list.lines());
                list.lines().stream()
                        .filter(line -> line.rank() < strongest.rank())
                        .forEach(line -> replacedBy.put(line.name(), strongest));
            }
        });
        for (List<ConfigLine> group : spellings.values()) {
            ConfigLine strongest = strongest(group);
            group.stream()
                    .filter(line -> !line.name().equals(strongest.name()) && !line.hasValueOf(strongest))
                    .forEach(line -> overriddenBy.put(line.name(), strongest));
        }
    }

    /** Whether Spring misreads this key of a map unless it is in brackets, as it does {@code -1} and {@code 0.5}. */
    public static boolean needsBrackets(String key) {
        return NEEDS_BRACKETS.matcher(key).matches();
    }

    /** Whether a warning of a plan's effect is about one of the {@link #clashes}. */
    public static boolean isWarning(String sentence) {
        return sentence.startsWith(WARNING_START);
    }

    /** As {@link PropertyNames#join}, with the brackets that Spring needs. */
    static String join(String parent, String key) {
        return needsBrackets(key) ? parent + "[" + key + "]" : PropertyNames.join(parent, key);
    }

    /** @param lines whose keys were {@linkplain #join joined} for Spring */
    static List<ConfigLine> merged(List<ConfigLine> lines) {
        var keys = new NumberKeys(lines, ConfigLine::name);
        return lines.stream()
                .filter(line -> !keys.replacedBy.containsKey(line.name()))
                .map(line -> {
                    ConfigLine strongest = keys.overriddenBy.getOrDefault(line.name(), line);
                    return strongest.rank() > line.rank()
                            ? new ConfigLine(line.name(), strongest.value(), strongest.source())
                            : line;
                })
                .toList();
    }

    /** Where Spring may take another value from these lines of Parley's own forms than from the files behind them. */
    static List<Clash> clashes(List<ConfigLine> lines) {
        var keys = new NumberKeys(lines, NumberKeys::nameForSpring);
        List<Clash> clashes = new ArrayList<>();
        for (ConfigLine line : lines) {
            ConfigLine strongest = keys.replacedBy.getOrDefault(line.name(), keys.overriddenBy.get(line.name()));
            if (strongest != null) {
                clashes.add(new Clash(Clash.Kind.NUMBER_KEY, strongest.source(), line.source()));
            }
        }
        return clashes;
    }

    private static String nameForSpring(ConfigLine line) {
        List<String> keys = line.source().keys();
        if (keys.stream().noneMatch(NumberKeys::needsBrackets)) {
            return line.name();
        }
        String plain = keys.stream().reduce(PropertyNames::join).orElseThrow();
        return keys.stream().reduce(NumberKeys::join).orElseThrow()
                + line.name().substring(plain.length());
    }

    private void add(ConfigLine line, String name) {
        var canonical = new StringBuilder();
        int copied = 0;
        int indexes = 0;
        for (Matcher key = NUMBER_OR_BRACKETS.matcher(name); key.find(); copied = key.end()) {
            canonical.append(name, copied, key.start());
            if (key.group(1) != null && indexes++ < INDEXES_MAX) {
                Indexed list = indexed.computeIfAbsent(
                        canonical.toString(), absent -> new Indexed(new HashSet<>(), new ArrayList<>()));
                list.numbers().add(key.group(1));
                list.lines().add(line);
            }
            canonical.append(key.group(2) == null ? key.group() : "[" + key.group(2) + "]");
        }
        spellings
                .computeIfAbsent(canonical.append(name, copied, name.length()).toString(), absent -> new ArrayList<>(1))
                .add(line);
    }

    private static ConfigLine strongest(List<ConfigLine> lines) {
        return lines.stream()
                .reduce((first, second) -> second.rank() > first.rank() ? second : first)
                .orElseThrow();
    }
}
