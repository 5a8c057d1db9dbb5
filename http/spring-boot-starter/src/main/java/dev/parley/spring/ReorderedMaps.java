package dev.parley.spring;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the maps of {@code @ConfigurationProperties} beans whose keys have another order. The order of any other properties means nothing,
 * and must not make a service ask for a restart.
 */
final class ReorderedMaps {
    private ReorderedMaps() {}

    static List<ConfigurationPropertyName> in(EnvironmentDiff diff, List<DefinedBean> beans) {
        Set<ConfigurationPropertyName> common = diff.before().names().collect(Collectors.toSet());
        common.retainAll(diff.after().names().collect(Collectors.toSet()));
        Map<ConfigurationPropertyName, Set<ConfigurationPropertyName>> before =
                sections(diff.before().names().filter(common::contains));
        List<ConfigurationPropertyName> reordered = new ArrayList<>();
        sections(diff.after().names().filter(common::contains)).forEach((section, keys) -> {
            if (!List.copyOf(keys).equals(List.copyOf(before.getOrDefault(section, keys)))) {
                reordered.add(section);
            }
        });
        return reordered.stream()
                .flatMap(section -> beans.stream().flatMap(bean -> mapAround(section, bean).stream()))
                .distinct()
                .toList();
    }

    /** The keys of each section, in the order in which Spring binds them. */
    private static Map<ConfigurationPropertyName, Set<ConfigurationPropertyName>> sections(
            Stream<ConfigurationPropertyName> names) {
        Map<ConfigurationPropertyName, Set<ConfigurationPropertyName>> sections = new LinkedHashMap<>();
        names.forEach(name -> {
            for (int depth = 1; depth < name.getNumberOfElements(); depth++) {
                sections.computeIfAbsent(name.chop(depth), absent -> new LinkedHashSet<>())
                        .add(name.chop(depth + 1));
            }
        });
        return sections;
    }

    private static Optional<ConfigurationPropertyName> mapAround(ConfigurationPropertyName section, DefinedBean bean) {
        try {
            return bean.annotation(ConfigurationProperties.class)
                    .map(annotation -> ConfigurationPropertyName.adapt(annotation.prefix(), '.'))
                    .filter(prefix -> prefix.equals(section) || prefix.isAncestorOf(section))
                    .flatMap(prefix ->
                            mapAround(section, prefix.getNumberOfElements(), ResolvableType.forClass(bean.type())));
        } catch (IllegalStateException | NoClassDefFoundError incomplete) {
            // The class needs a library that is missing, so Spring cannot bind it either.
            return Optional.empty();
        }
    }

    /** @param type that of the property whose name is the first {@code depth} elements of the section's */
    private static Optional<ConfigurationPropertyName> mapAround(
            ConfigurationPropertyName section, int depth, ResolvableType type) {
        if (Map.class.isAssignableFrom(type.toClass())) {
            return Optional.of(section.chop(depth));
        }
        if (depth == section.getNumberOfElements()) {
            return Optional.empty();
        }
        if (section.isNumericIndex(depth)) {
            return mapAround(
                    section,
                    depth + 1,
                    type.isArray()
                            ? type.getComponentType()
                            : type.asCollection().getGeneric());
        }
        String key = EnvironmentDiff.stem(section.getElement(depth, ConfigurationPropertyName.Form.UNIFORM));
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(type.toClass(), fields::add, field -> EnvironmentDiff.stem(field.getName())
                .equals(key));
        return fields.stream()
                .findFirst()
                .flatMap(field -> mapAround(section, depth + 1, ResolvableType.forField(field, type)));
    }
}
