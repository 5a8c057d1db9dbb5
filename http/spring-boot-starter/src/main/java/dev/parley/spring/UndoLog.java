package dev.parley.spring;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** The steps that put back the very objects which a refresh has replaced. Binding the previous values again could give other results. */
final class UndoLog {
    private final Deque<Runnable> steps = new ArrayDeque<>();

    void add(Runnable step) {
        steps.push(step);
    }

    void setField(Field field, Object target, @Nullable Object value) {
        ReflectionUtils.makeAccessible(field);
        Object previous = ReflectionUtils.getField(field, target);
        add(() -> ReflectionUtils.setField(field, target, previous));
        ReflectionUtils.setField(field, target, value);
    }

    <K, V> void put(Map<K, V> map, K key, V value) {
        V previous = map.put(key, value);
        add(() -> map.compute(key, (same, rejected) -> previous));
    }

    /** Runs the steps, newest first. One that fails must not keep the rejected values in the other beans. */
    void run(Consumer<RuntimeException> onFailure) {
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (RuntimeException failure) {
                onFailure.accept(failure);
            }
        }
    }
}
