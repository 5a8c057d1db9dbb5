package dev.parley.spring;

import dev.parley.client.PropertyLayers;
import dev.parley.client.config.RejectionReasons;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.PropertySource;

/** Checks new layers against all consumers of their properties, and only then puts them into use. One thread at a time calls it. */
final class BeanRefresher {
    private static final System.Logger LOG = System.getLogger(BeanRefresher.class.getName());

    private final ConfigurableApplicationContext context;
    private final LayerSources sources;
    private final RejectionReasons reasons;
    private final LiveRecords records;
    private final BindingRules rules;
    private final LoggerLevels loggers;

    /** What Spring has used before it created any ordinary bean, for example to evaluate conditions. */
    private final Set<ConfigurationPropertyName> fixedAtStart;

    BeanRefresher(ConfigurableApplicationContext context, LayerSources sources, RejectionReasons reasons) {
        this.context = context;
        this.sources = sources;
        this.reasons = reasons;
        fixedAtStart = sources.earlyReads();
        records = context.getBean(LiveRecords.class);
        rules = new BindingRules(context);
        loggers = new LoggerLevels(context, rules);
    }

    /**
     * Makes these the layers with which the beans will be created.
     *
     * @throws UnbindableValue if a value does not fit; nothing has changed
     * @throws IllegalStateException if the layers differ from the current ones in a value that Spring has used already
     */
    void startWith(PropertyLayers layers) {
        EnvironmentDiff all = diff(LayerSources.NONE, layers);
        // Expressions are left to Spring, because they could create other beans too early.
        check(
                all,
                affectedBy(all).stream()
                        .filter(consumer -> !consumer.isExpression(all.after()))
                        .toList());
        if (layers.equals(sources.get())) {
            return;
        }
        EnvironmentDiff diff = diff(sources.get(), layers);
        if (!fixed(diff).isEmpty()) {
            throw new IllegalStateException(
                    "the configuration was rejected after Spring had used its values of " + fixed(diff));
        }
        sources.set(layers);
        loggers.refresh(diff);
    }

    /** @throws RuntimeException if the layers are rejected; the service then has its previous values */
    void apply(PropertyLayers layers) {
        PropertyLayers previous = sources.get();
        EnvironmentDiff diff = diff(previous, layers);
        List<PropertyConsumer> consumers = affectedBy(diff);
        check(diff, consumers);
        sources.set(layers);
        if (diff.names().isEmpty()) {
            return;
        }
        Set<ConfigurationPropertyName> needRestart = new TreeSet<>(fixed(diff));
        try {
            consumers.forEach(consumer -> needRestart.addAll(consumer.refresh(diff)));
            announce(diff);
        } catch (RuntimeException | Error failure) {
            sources.set(previous);
            consumers.forEach(consumer -> revert(() -> consumer.refresh(diff.reversed())));
            revert(() -> announce(diff));
            throw failure;
        }
        LOG.log(Level.INFO, "Applied a change of " + diff.names());
        if (!needRestart.isEmpty()) {
            LOG.log(Level.WARNING, "A restart is needed for the change of " + needRestart + " to take full effect");
        }
    }

    private void check(EnvironmentDiff diff, List<PropertyConsumer> consumers) {
        var findings = new CheckFindings(reasons);
        consumers.forEach(consumer -> consumer.check(diff, findings));
        findings.throwIfAny();
    }

    private void announce(EnvironmentDiff diff) {
        context.publishEvent(new ConfigChangedEvent(Set.copyOf(diff.names())));
    }

    /** One step that fails must not keep the rejected values in the other beans. */
    private void revert(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            LOG.log(Level.WARNING, "Cannot restore a previous value: " + reasons.of(failure));
        }
    }

    private List<ConfigurationPropertyName> fixed(EnvironmentDiff diff) {
        return diff.names().stream()
                .filter(name -> fixedAtStart.contains(name) && !LoggerLevels.PREFIX.isAncestorOf(name))
                .toList();
    }

    /** Looks at the beans anew each time, because the exact class of some is known only once they exist. */
    private List<PropertyConsumer> affectedBy(EnvironmentDiff diff) {
        List<PropertyConsumer> consumers = new ArrayList<>(List.of(loggers));
        for (DefinedBean bean : DefinedBean.all(context.getBeanFactory())) {
            try {
                bean.annotation(ConfigurationProperties.class)
                        .ifPresent(annotation -> consumers.add(new PropertiesBean(bean, annotation, rules, records)));
                consumers.addAll(ValueInjection.of(bean));
                consumers.addAll(ScheduledMethod.of(bean));
            } catch (IllegalStateException | NoClassDefFoundError incomplete) {
                // The class needs a library that is missing, so Spring cannot inject values into it either.
                LOG.log(Level.DEBUG, "Cannot inspect the bean " + bean.name(), incomplete);
            }
        }
        consumers.removeIf(consumer -> consumer.affectedBy(diff).isEmpty());
        return consumers;
    }

    private EnvironmentDiff diff(PropertyLayers before, PropertyLayers after) {
        return EnvironmentDiff.between(snapshot(before), snapshot(after));
    }

    private EnvironmentSnapshot snapshot(PropertyLayers layers) {
        List<PropertySource<?>> all = sources.with(layers);
        // Placeholders can also refer to files that only a configurer knows.
        for (var configurer : context.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false)
                .values()) {
            Optional.ofNullable(configurer
                            .getAppliedPropertySources()
                            .get(PropertySourcesPlaceholderConfigurer.LOCAL_PROPERTIES_PROPERTY_SOURCE_NAME))
                    .ifPresent(all::add);
        }
        return new EnvironmentSnapshot(all);
    }
}
