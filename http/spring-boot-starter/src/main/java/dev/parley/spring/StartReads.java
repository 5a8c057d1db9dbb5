package dev.parley.spring;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.function.SingletonSupplier;

/** Records which properties the service looks up while it starts, including those without a value. */
final class StartReads {
    private final Set<String> beforeBeans = ConcurrentHashMap.newKeySet();
    private final Set<String> byBeans = ConcurrentHashMap.newKeySet();
    private final Thread starter = Thread.currentThread();
    private volatile boolean createsBeans;
    private volatile boolean hasEnded;

    /** Once beans exist, other threads serve requests or run tasks, and will read the property again. */
    void add(String name) {
        if (!createsBeans) {
            beforeBeans.add(name);
        } else if (!hasEnded && Thread.currentThread() == starter) {
            byBeans.add(name);
        }
    }

    /** Returns what Spring has used before it creates the first ordinary bean, for example to evaluate conditions. */
    PropertyConsumer beginBeans() {
        createsBeans = true;
        return new Once(SingletonSupplier.of(() -> stems(beforeBeans)));
    }

    void end() {
        hasEnded = true;
    }

    /** Returns what was read while the beans were created. The result must not be used before the start has ended. */
    PropertyConsumer byBeans() {
        return new Once(SingletonSupplier.of(() -> stems(byBeans)));
    }

    private static Set<String> stems(Set<String> names) {
        return names.stream().map(EnvironmentDiff::stem).collect(Collectors.toSet());
    }

    /** Code that the starter can neither check nor run again. */
    private record Once(SingletonSupplier<Set<String>> stems) implements PropertyConsumer {
        @Override
        public List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff) {
            return diff.names().stream()
                    .filter(name -> stems.obtain().contains(EnvironmentDiff.stem(name.toString()))
                            && !LoggerLevels.PREFIX.isAncestorOf(name))
                    .toList();
        }

        @Override
        public void check(EnvironmentDiff diff, CheckFindings findings) {}

        @Override
        public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo) {
            return affectedBy(diff);
        }
    }
}
