package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The lines of a properties file. Spring takes {@code max-size} and {@code maxSize} for one property, and within one file it cannot know
 * which layer was stronger. Every spelling therefore gets the value of the strongest layer. The weaker spelling stays in the file, because
 * a program may look it up literally.
 */
final class RelaxedProperties {
    private final List<Scalar> scalars = new ArrayList<>();
    private final List<Clash> clashes = new ArrayList<>();
    private final Map<String, String> propertiesByName = new HashMap<>();

    RelaxedProperties(List<ConfigLine> lines) {
        List<ConfigLine> kept = withListsReplaced(lines);
        Map<String, List<ConfigLine>> spellings = ConfigLine.group(kept, this::property);
        for (ConfigLine line : kept) {
            ConfigLine strongest =
                    Objects.requireNonNull(spellings.get(property(line.name()))).getFirst();
            scalars.add((strongest.rank() > line.rank() ? strongest : line).named(line.name()));
            if (!line.hasValueOf(strongest)) {
                clashes.add(new Clash(Clash.Kind.SPRING_PROPERTY, strongest.source(), line.source()));
            }
        }
    }

    /** Each name is needed three times, and splitting it into words is the largest cost here. */
    private String property(String name) {
        return propertiesByName.computeIfAbsent(name, SettingNames::property);
    }

    /** A list is replaced as a whole, however the stronger layer spells its name. The weaker spelling gets the new elements. */
    private List<ConfigLine> withListsReplaced(List<ConfigLine> lines) {
        Set<String> replaced = new HashSet<>();
        List<ConfigLine> copies = new ArrayList<>();
        var budget = new ExpansionBudget();
        for (List<ConfigLine> setting : ConfigLine.group(lines, name -> property(PropertyNames.withoutIndex(name)))
                .values()) {
            if (setting.stream().allMatch(line -> line.startedList().isEmpty())) {
                continue;
            }
            ConfigLine strongest = setting.getFirst();
            String list = PropertyNames.withoutIndex(strongest.name());
            Set<String> weakerSpellings = new LinkedHashSet<>();
            List<ConfigLine> elements = setting.stream()
                    .filter(line -> PropertyNames.withoutIndex(line.name()).equals(list))
                    .toList();
            for (ConfigLine line : setting) {
                if (line.rank() < strongest.rank()
                        && !PropertyNames.withoutIndex(line.name()).equals(list)) {
                    replaced.add(line.name());
                    weakerSpellings.add(PropertyNames.withoutIndex(line.name()));
                    clashes.add(new Clash(Clash.Kind.SPRING_PROPERTY, strongest.source(), line.source()));
                }
            }
            for (String spelling : weakerSpellings) {
                for (ConfigLine element : elements) {
                    String name = spelling + element.name().substring(list.length());
                    budget.charge(name);
                    copies.add(new ConfigLine(name, element.value(), element.source()));
                }
            }
        }
        return Stream.concat(lines.stream().filter(line -> !replaced.contains(line.name())), copies.stream())
                .toList();
    }

    /** @throws UnrepresentableConfig if a list defines one name twice */
    String text() {
        return LineForms.properties(scalars);
    }

    List<Scalar> scalars() {
        return scalars;
    }

    List<Clash> clashes() {
        return clashes;
    }
}
