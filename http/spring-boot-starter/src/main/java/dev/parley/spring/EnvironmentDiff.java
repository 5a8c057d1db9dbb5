package dev.parley.spring;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** @param names of the properties whose effective value differs, which includes those that only refer to a changed property */
record EnvironmentDiff(EnvironmentSnapshot before, EnvironmentSnapshot after, List<ConfigurationPropertyName> names) {
    static EnvironmentDiff between(EnvironmentSnapshot before, EnvironmentSnapshot after) {
        List<ConfigurationPropertyName> names = Stream.concat(before.names(), after.names())
                .distinct()
                .filter(name -> !before.fingerprint(name).equals(after.fingerprint(name)))
                .sorted()
                .toList();
        return new EnvironmentDiff(before, after, names);
    }

    EnvironmentDiff reversed() {
        return new EnvironmentDiff(after, before, names);
    }

    List<ConfigurationPropertyName> atOrBelow(ConfigurationPropertyName prefix) {
        return names.stream().filter(isAtOrBelow(prefix.toString())).toList();
    }

    static Predicate<ConfigurationPropertyName> isAtOrBelow(String prefix) {
        List<ConfigurationPropertyName> spellings = spellings(prefix);
        return name -> spellings.stream().anyMatch(spelling -> spelling.equals(name) || spelling.isAncestorOf(name));
    }

    /** Spring lists the variable {@code DB_MAX_SIZE} as {@code db.max.size}, although it also binds that variable to {@code db.max-size}. */
    static List<ConfigurationPropertyName> spellings(String name) {
        return List.of(
                ConfigurationPropertyName.adapt(name, '.'),
                ConfigurationPropertyName.adapt(name.replace('-', '.'), '.'));
    }

    /** Returns the changed properties that the placeholders of a text refer to. */
    List<ConfigurationPropertyName> referencedBy(String text) {
        Map<String, Object> previous = before.references(text);
        Map<String, Object> next = after.references(text);
        return Stream.concat(previous.keySet().stream(), next.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(previous.get(name), next.get(name)))
                .map(name -> ConfigurationPropertyName.adapt(name, '.'))
                .toList();
    }
}
