package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/** One line of a form that has neither lists nor objects, before its spelling is compared with those of the other lines. */
record ConfigLine(String name, JsonNode value, Property.Source source) {
    int rank() {
        return source.rank();
    }

    Scalar scalar() {
        return named(name);
    }

    Scalar named(String otherName) {
        return new Scalar(otherName, value, source.path());
    }

    boolean hasValueOf(ConfigLine other) {
        return scalar().text().equals(other.scalar().text());
    }

    /** The name of the list if this line belongs to the list's first element. */
    Optional<String> startedList() {
        String list = PropertyNames.withoutIndex(name);
        return name.startsWith("[0]", list.length()) ? Optional.of(list) : Optional.empty();
    }

    /** @param group strongest layer first */
    static List<ConfigLine> ofStrongestLayer(List<ConfigLine> group) {
        return group.stream()
                .takeWhile(line -> line.rank() == group.getFirst().rank())
                .toList();
    }

    /** Groups the lines that a reader takes for one name. Each group begins with the lines of its strongest layer. */
    static Map<String, List<ConfigLine>> group(List<ConfigLine> lines, UnaryOperator<String> normalForm) {
        Map<String, List<ConfigLine>> groups = new LinkedHashMap<>();
        lines.forEach(line -> groups.computeIfAbsent(normalForm.apply(line.name()), absent -> new ArrayList<>(1))
                .add(line));
        groups.values()
                .forEach(group ->
                        group.sort(Comparator.comparingInt(ConfigLine::rank).reversed()));
        return groups;
    }
}
