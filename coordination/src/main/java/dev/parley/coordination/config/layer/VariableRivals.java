package dev.parley.coordination.config.layer;

import com.google.common.collect.Maps;
import dev.parley.store.config.Spellings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides between the names of one layer that give an environment variable different values, such as {@code db.pool} and {@code DB_POOL}.
 * The later definition wins, and a node lists such entries in the order of their last changes. A value that refers to a rival, as in
 * {@code db.url=${DB_URL}}, loses whatever its position is, because the variable would otherwise refer to itself.
 */
final class VariableRivals {
    private final List<Property> definitions;
    private final Map<Property.Source, Integer> positions = new HashMap<>();
    private final List<Clash> clashes = new ArrayList<>();
    private final Set<Precedence> precedences = new LinkedHashSet<>();

    /** @param variables the lines of each variable, strongest layer first. Rivals are given the value of their winner in place */
    VariableRivals(List<Property> definitions, NavigableMap<String, List<ConfigLine>> variables) {
        this.definitions = definitions;
        Set<Property> winningLists = new LinkedHashSet<>();
        variables.forEach((variable, lines) -> {
            List<ConfigLine> rivals = ConfigLine.ofStrongestLayer(lines);
            if (disagree(rivals)) {
                ConfigLine winner = decide(variable, rivals);
                lines.subList(0, rivals.size())
                        .replaceAll(line -> new ConfigLine(line.name(), winner.value(), winner.source()));
                Property property = definitions.get(position(winner.source()));
                if (!property.name().equals(winner.name())) {
                    winningLists.add(property);
                }
            }
        });
        winningLists.forEach(list -> dropOlderElements(list, variables));
    }

    /** Names that are all variables themselves, such as {@code http_proxy} and {@code HTTP_PROXY}, are delivered side by side. */
    private static boolean disagree(List<ConfigLine> lines) {
        return lines.size() > 1
                && !lines.stream().allMatch(line -> ConfigVariables.isVariableName(line.name()))
                && !lines.stream().allMatch(lines.getFirst()::hasValueOf);
    }

    private ConfigLine decide(String variable, List<ConfigLine> rivals) {
        Set<String> names = new HashSet<>(Set.of(variable));
        rivals.forEach(line -> names.add(line.name()));
        List<ConfigLine> independent = rivals.stream()
                .filter(line -> SettingNames.referencesIn(line.value().asString(""))
                        .noneMatch(name -> !name.equals(line.name()) && names.contains(name)))
                .toList();
        List<ConfigLine> candidates = independent.isEmpty() ? rivals : independent;
        ConfigLine winner =
                Collections.max(candidates.reversed(), Comparator.comparingInt(line -> position(line.source())));
        candidates.stream()
                .filter(line -> !line.hasValueOf(winner))
                .forEach(line -> precedences.add(new Precedence(winner.source(), line.source())));
        rivals.stream()
                .filter(line -> !line.hasValueOf(winner))
                .forEach(line -> clashes.add(new Clash(Clash.Kind.VARIABLE, winner.source(), line.source())));
        return winner;
    }

    /** A shorter list inherits no tail from the list that it has replaced. */
    private void dropOlderElements(Property list, NavigableMap<String, List<ConfigLine>> variables) {
        Property.Source winner = list.source();
        Set<String> own = ConfigLine.group(MergedConfig.linesOf(List.of(list)), Spellings::variable)
                .keySet();
        ConfigVariables.elementsOf(Spellings.variable(list.name()), variables).forEach((variable, lines) -> {
            if (own.contains(variable)) {
                return;
            }
            for (ConfigLine line : lines) {
                boolean isOlder = position(line.source()) < position(winner);
                if (isOlder) {
                    clashes.add(new Clash(Clash.Kind.VARIABLE, winner, line.source()));
                }
                if (line.rank() == winner.rank()) {
                    precedences.add(
                            isOlder ? new Precedence(winner, line.source()) : new Precedence(line.source(), winner));
                }
            }
            lines.removeIf(line -> position(line.source()) < position(winner));
        });
    }

    /** The index is built on demand, because most configurations have no rivals. */
    private int position(Property.Source source) {
        if (positions.isEmpty()) {
            for (int i = 0; i < definitions.size(); i++) {
                positions.put(definitions.get(i).source(), i);
            }
        }
        return Objects.requireNonNull(positions.get(source));
    }

    List<Clash> clashes() {
        return clashes;
    }

    Set<Precedence> precedences() {
        return precedences;
    }

    /** The full paths of the entries of one layer whose order may decide a variable. The result does not depend on that order. */
    static Set<String> pathsAmong(Collection<Property> layer) {
        Map<String, List<Property>> byVariable =
                layer.stream().collect(Collectors.groupingBy(property -> Spellings.variable(property.name())));
        NavigableMap<String, List<Property>> indexed =
                new TreeMap<>(Maps.filterKeys(byVariable, ConfigVariables::mayBeElement));
        // Every read of a service gets here, so only the values of overlapping names are parsed.
        Map<String, List<Property>> overlapping = new HashMap<>();
        byVariable.forEach((variable, properties) -> {
            Map<String, List<Property>> elements =
                    indexed.isEmpty() ? Map.of() : ConfigVariables.elementsOf(variable, indexed);
            if (properties.size() > 1 || !elements.isEmpty()) {
                overlapping.put(variable, properties);
                overlapping.putAll(elements);
            }
        });
        List<Property> suspects =
                overlapping.values().stream().flatMap(List::stream).toList();
        try {
            return ConfigLine.group(MergedConfig.linesOf(suspects), Spellings::variable).values().stream()
                            .anyMatch(VariableRivals::disagree)
                    ? suspects.stream()
                            .map(property -> property.source().path())
                            .collect(Collectors.toSet())
                    : Set.of();
        } catch (UnrepresentableConfig tooLarge) {
            // Such lists cannot become variables, but the other forms can still hold them.
            return Set.of();
        }
    }
}
