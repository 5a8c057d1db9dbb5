package dev.parley.spring;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ReflectionUtils;

/**
 * Copies changed properties from a freshly bound JavaBean to the running one. Binding the running bean again would leave it with the values of
 * removed keys, such as those of an aborted roll-out.
 */
final class JavaBeanCopier {
    private JavaBeanCopier() {}

    static ConfigurationPropertyName nameOf(ConfigurationPropertyName prefix, PropertyDescriptor property) {
        return prefix.append(
                ConfigurationPropertyName.adapt(DataObjectPropertyName.toDashedForm(property.getName()), '.'));
    }

    /** Returns the changed properties that could not be copied. */
    static List<ConfigurationPropertyName> copy(
            Object fresh, Object running, ConfigurationPropertyName prefix, EnvironmentDiff diff, UndoLog undo) {
        List<ConfigurationPropertyName> left = new ArrayList<>(BoundNames.of(fresh.getClass(), prefix, diff));
        var source = new BeanWrapperImpl(fresh);
        var target = new BeanWrapperImpl(running);
        for (PropertyDescriptor property : source.getPropertyDescriptors()) {
            ConfigurationPropertyName name = nameOf(prefix, property);
            List<ConfigurationPropertyName> changed = diff.atOrBelow(name);
            if (changed.isEmpty() || property.getReadMethod() == null) {
                continue;
            }
            Object next = source.getPropertyValue(property.getName());
            Object current = target.getPropertyValue(property.getName());
            if (copyNested(next, current, name, diff, undo) || replace(source, target, property.getName(), undo)) {
                left.removeAll(Set.copyOf(changed));
            }
        }
        return left;
    }

    /** Updates a nested JavaBean in place, because other beans may hold a reference to it. Returns false for any other value. */
    private static boolean copyNested(
            @Nullable Object next,
            @Nullable Object current,
            ConfigurationPropertyName name,
            EnvironmentDiff diff,
            UndoLog undo) {
        if (next == null
                || current == null
                || next.getClass() != current.getClass()
                || diff.names().contains(name)) {
            return false;
        }
        return !(next instanceof Record)
                && !isContainer(next)
                && !next.getClass().isArray()
                && !(next instanceof Optional)
                && copy(next, current, name, diff, undo).isEmpty();
    }

    private static boolean isContainer(@Nullable Object value) {
        return value instanceof Map || value instanceof Collection;
    }

    private static boolean replace(BeanWrapperImpl source, BeanWrapperImpl target, String property, UndoLog undo) {
        if (target.isWritableProperty(property)) {
            Object next = source.getPropertyValue(property);
            if (next != null && BeanUtils.isSimpleValueType(next.getClass())) {
                // Accessors that transform a value, for example by appending to it, would do so twice.
                source.setPropertyValue(property, next);
                if (!next.equals(source.getPropertyValue(property))) {
                    return false;
                }
            }
            Object previous = target.getPropertyValue(property);
            // A setter may refill the collection that its getter has returned.
            Object saved = previous instanceof Map<?, ?> map
                    ? new LinkedHashMap<>(map)
                    : previous instanceof Collection<?> elements ? new ArrayList<>(elements) : previous;
            undo.add(() -> target.setPropertyValue(
                    property, target.getPropertyValue(property) == previous ? saved : previous));
            target.setPropertyValue(property, next);
            return true;
        }
        // A collection without a setter is replaced too, because refilling it would break the threads that read it.
        Field field = ReflectionUtils.findField(source.getWrappedClass(), property);
        if (field == null
                || Modifier.isStatic(field.getModifiers())
                || !isContainer(source.getPropertyValue(property))) {
            return false;
        }
        ReflectionUtils.makeAccessible(field);
        undo.setField(field, target.getWrappedInstance(), ReflectionUtils.getField(field, source.getWrappedInstance()));
        return true;
    }
}
