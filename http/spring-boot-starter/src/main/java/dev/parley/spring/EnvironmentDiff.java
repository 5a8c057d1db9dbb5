package dev.parley.spring;

import java.util.List;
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

    /** @param maps those whose keys have another order */
    EnvironmentDiff with(List<ConfigurationPropertyName> maps) {
        return new EnvironmentDiff(
                before,
                after,
                Stream.concat(names.stream(), maps.stream()).distinct().sorted().toList());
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
    private static List<ConfigurationPropertyName> spellings(String name) {
        return List.of(
                ConfigurationPropertyName.adapt(name, '.'),
                ConfigurationPropertyName.adapt(name.replace('-', '.'), '.'));
    }

    /** Returns the changed properties that the placeholders of a text refer to. */
    List<ConfigurationPropertyName> referencedBy(String text) {
        return before.fingerprintOf(text).differingReferences(after.fingerprintOf(text));
    }

    /** Returns the stems of a property, and of the changed ones that it refers to. */
    Stream<String> causesOf(ConfigurationPropertyName name) {
        return Stream.concat(
                        Stream.of(name), before.fingerprint(name).differingReferences(after.fingerprint(name)).stream())
                .map(cause -> stem(cause.toString()));
    }

    /** Returns the stems of a name and of its ancestors. */
    static Stream<String> stemsUpFrom(ConfigurationPropertyName name) {
        return Stream.iterate(name, each -> !each.isEmpty(), ConfigurationPropertyName::getParent)
                .map(each -> stem(each.toString()));
    }

    /** What all spellings of a name have in common. */
    static String stem(String name) {
        var stem = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            if (Character.isLetterOrDigit(name.charAt(i))) {
                stem.append(Character.toLowerCase(name.charAt(i)));
            }
        }
        return stem.toString();
    }
}
