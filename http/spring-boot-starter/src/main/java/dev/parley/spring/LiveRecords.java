package dev.parley.spring;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;

/** The newest copy of each constructor-bound properties bean, from which {@link LiveProperties} reads. */
final class LiveRecords {
    private final ConfigurableListableBeanFactory factory;
    private final Map<String, Object> newest = new ConcurrentHashMap<>();
    private final Set<String> followed = ConcurrentHashMap.newKeySet();

    LiveRecords(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    <T> LiveProperties<T> follow(Class<T> type) {
        NamedBeanHolder<T> original = factory.resolveNamedBean(type);
        String name = original.getBeanName();
        if (!new DefinedBean(factory, name, type).isConstructorBound()) {
            throw new IllegalArgumentException("LiveProperties is for @ConfigurationProperties classes that are bound"
                    + " through their constructor. Inject " + type.getName() + " directly.");
        }
        followed.add(name);
        return () -> type.cast(newest.getOrDefault(name, original.getBeanInstance()));
    }

    void replace(String name, Object copy, UndoLog undo) {
        undo.put(newest, name, copy);
    }

    /** Whether no other bean holds the original, whose values never change. */
    boolean isOnlyUsedLive(String name) {
        return followed.contains(name) && factory.getDependentBeans(name).length == 0;
    }
}
