package dev.parley.spring;

import dev.parley.client.PropertyLayers;
import dev.parley.client.bind.UnbindableValue;
import dev.parley.client.config.RejectionReasons;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.PropertySource;

/** Checks new layers against all consumers of their properties, and only then puts them into use. One thread at a time calls it. */
final class BeanRefresher {
    private static final System.Logger LOG = System.getLogger(BeanRefresher.class.getName());
    private static final int NAMES_SHOWN_MAX = 5;

    private final ConfigurableApplicationContext context;
    private final LayerSources sources;
    private final RejectionReasons reasons;
    private final LiveRecords records;
    private final BindingRules rules;
    private final LoggerLevels loggers;

    private final PendingRestart pending;
    private final PropertyConsumer readBeforeBeans;
    private final PropertyConsumer readByBeans;

    private final ValueInjection.Altered altered = new ValueInjection.Altered();

    BeanRefresher(
            ConfigurableApplicationContext context,
            LayerSources sources,
            PendingRestart pending,
            RejectionReasons reasons) {
        this.context = context;
        this.sources = sources;
        this.pending = pending;
        this.reasons = reasons;
        readBeforeBeans = sources.reads().beginBeans();
        readByBeans = sources.reads().byBeans();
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
        sources.secrets().add(all.after());
        if (layers.equals(sources.get())) {
            return;
        }
        EnvironmentDiff diff = diff(sources.get(), layers);
        List<ConfigurationPropertyName> used = readBeforeBeans.affectedBy(diff);
        if (!used.isEmpty()) {
            throw new IllegalStateException(
                    "the configuration was rejected after Spring had used its values of " + used);
        }
        sources.set(layers);
        loggers.apply(diff);
    }

    /** @throws RuntimeException if the layers are rejected; the service then has its previous values */
    void apply(PropertyLayers layers) {
        PropertyLayers previous = sources.get();
        EnvironmentDiff values = diff(previous, layers);
        EnvironmentDiff diff = values.with(ReorderedMaps.in(values, DefinedBean.all(context.getBeanFactory())));
        List<PropertyConsumer> consumers = affectedBy(diff);
        check(diff, consumers);
        sources.secrets().add(diff.after());
        sources.set(layers);
        if (diff.names().isEmpty()) {
            return;
        }
        var undo = new UndoLog();
        undo.add(() -> announce(diff));
        try {
            refresh(diff, consumers, undo);
            announce(diff);
        } catch (RuntimeException | Error failure) {
            sources.set(previous);
            undo.run(stuck -> LOG.log(Level.WARNING, "Cannot restore a previous value: " + reasons.of(stuck)));
            var rejection = new UnbindableValue(abbreviate(diff.names()), reasons.of(failure));
            rejection.initCause(failure);
            throw rejection;
        }
        Set<String> needRestart = pending.names();
        LOG.log(Level.INFO, "Applied a change of " + diff.names());
        if (!needRestart.isEmpty()) {
            LOG.log(Level.WARNING, "A restart is needed for the change of " + needRestart + " to take full effect");
        }
    }

    private void refresh(EnvironmentDiff diff, List<PropertyConsumer> consumers, UndoLog undo) {
        Map<PropertyConsumer, List<ConfigurationPropertyName>> stale = new HashMap<>();
        consumers.forEach(consumer -> stale.put(consumer, consumer.refresh(diff, undo)));
        stale.put(readBeforeBeans, readBeforeBeans.affectedBy(diff));
        // A read that no consumer accounts for came from another annotation, or from a bean's own code.
        Set<String> accounted = causes(diff, consumers);
        stale.put(
                readByBeans,
                readByBeans.affectedBy(diff).stream()
                        .filter(name -> diff.causesOf(name).noneMatch(accounted::contains))
                        .toList());
        pending.update(diff, stale, undo);
    }

    private static Set<String> causes(EnvironmentDiff diff, List<PropertyConsumer> consumers) {
        return consumers.stream()
                .flatMap(consumer -> consumer.affectedBy(diff).stream())
                .flatMap(diff::causesOf)
                .collect(Collectors.toSet());
    }

    private static String abbreviate(List<ConfigurationPropertyName> names) {
        return names.stream()
                .limit(NAMES_SHOWN_MAX)
                .map(Object::toString)
                .collect(Collectors.joining(", ", "", names.size() > NAMES_SHOWN_MAX ? " and others" : ""));
    }

    private void check(EnvironmentDiff diff, List<PropertyConsumer> consumers) {
        var findings = new CheckFindings(reasons);
        diff.after().unreadable().stream()
                .filter(name -> causes(diff, consumers).contains(EnvironmentDiff.stem(name)))
                .forEach(name ->
                        findings.add(List.of(ConfigurationPropertyName.adapt(name, '.')), "cannot be decrypted"));
        consumers.forEach(consumer -> consumer.check(diff, findings));
        findings.throwIfAny();
    }

    private void announce(EnvironmentDiff diff) {
        context.publishEvent(new ConfigChangedEvent(Set.copyOf(diff.names())));
    }

    /** Looks at the beans anew each time, because the exact class of some is known only once they exist. */
    private List<PropertyConsumer> affectedBy(EnvironmentDiff diff) {
        List<PropertyConsumer> consumers = new ArrayList<>(List.of(loggers));
        for (DefinedBean bean : DefinedBean.all(context.getBeanFactory())) {
            try {
                bean.annotation(ConfigurationProperties.class)
                        .ifPresent(annotation -> consumers.add(new PropertiesBean(bean, annotation, rules, records)));
                consumers.addAll(ValueInjection.of(bean, altered));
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
        List<PropertySource<?>> files = new ArrayList<>();
        // Placeholders can also refer to files that only a configurer knows.
        for (var configurer : context.getBeansOfType(PropertySourcesPlaceholderConfigurer.class, false, false)
                .values()) {
            Optional.ofNullable(configurer
                            .getAppliedPropertySources()
                            .get(PropertySourcesPlaceholderConfigurer.LOCAL_PROPERTIES_PROPERTY_SOURCE_NAME))
                    .ifPresent(files::add);
        }
        return sources.snapshot(layers, files, decrypted -> reasons.protect(Set.of(decrypted)));
    }
}
