package dev.parley.spring;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/** Finds the changed properties that a class has a member for. Other beans may use further names below the same prefix. */
final class BoundNames {
    private BoundNames() {}

    static List<ConfigurationPropertyName> of(Class<?> type, ConfigurationPropertyName prefix, EnvironmentDiff diff) {
        List<ConfigurationPropertyName> changed = diff.atOrBelow(prefix);
        if (changed.isEmpty() || Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) {
            return changed;
        }
        String start = EnvironmentDiff.stem(prefix.toString());
        Set<String> members = members(type).stream()
                .map(member -> start + EnvironmentDiff.stem(member))
                .collect(Collectors.toSet());
        return changed.stream()
                .filter(name -> EnvironmentDiff.stem(name.toString()).equals(start)
                        || EnvironmentDiff.stemsUpFrom(name).anyMatch(members::contains))
                .toList();
    }

    private static List<String> members(Class<?> type) {
        List<String> members = new ArrayList<>();
        ReflectionUtils.doWithFields(type, field -> members.add(nameOf(field, field.getName())));
        ReflectionUtils.doWithMethods(
                type,
                method -> members.add(method.getName().substring("set".length())),
                method -> method.getName().startsWith("set") || method.getName().startsWith("get"));
        Stream.of(type.getDeclaredConstructors())
                .flatMap(constructor -> Stream.of(constructor.getParameters()))
                .forEach(parameter -> members.add(nameOf(parameter, parameter.getName())));
        members.removeIf(String::isEmpty);
        return members;
    }

    private static String nameOf(AnnotatedElement member, String declared) {
        Name name = member.getAnnotation(Name.class);
        return name == null ? declared : name.value();
    }
}
