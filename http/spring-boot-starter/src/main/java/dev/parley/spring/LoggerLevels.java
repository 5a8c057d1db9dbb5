package dev.parley.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/** The properties below {@code logging.level}. */
final class LoggerLevels implements PropertyConsumer {
    static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("logging.level");

    private final ConfigurableApplicationContext context;
    private final BindingRules rules;

    /** The level that a logger had before a change gave it a property, for example from {@code logback.xml}. */
    private final Map<String, LogLevel> originals = new HashMap<>();

    LoggerLevels(ConfigurableApplicationContext context, BindingRules rules) {
        this.context = context;
        this.rules = rules;
    }

    @Override
    public List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff) {
        return diff.atOrBelow(PREFIX);
    }

    @Override
    public void check(EnvironmentDiff diff, CheckFindings findings) {
        try {
            levels(diff.after());
        } catch (BindException failure) {
            findings.add(failure);
        }
    }

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo) {
        undo.add(() -> apply(diff.reversed()));
        apply(diff);
        return List.of();
    }

    void apply(EnvironmentDiff diff) {
        LoggingSystem logging =
                context.getBean(LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME, LoggingSystem.class);
        Map<String, LogLevel> previous = levels(diff.before());
        levels(diff.after()).forEach((logger, level) -> {
            LogLevel former = previous.remove(logger);
            if (former == null) {
                Optional.ofNullable(logging.getLoggerConfiguration(logger))
                        .map(LoggerConfiguration::getConfiguredLevel)
                        .ifPresent(original -> originals.put(logger, original));
            }
            if (former != level) {
                logging.setLogLevel(logger, level);
            }
        });
        for (String removed : previous.keySet()) {
            LogLevel original = originals.remove(removed);
            boolean needsLevel = original == null && removed.equals(LoggingSystem.ROOT_LOGGER_NAME);
            logging.setLogLevel(removed, needsLevel ? LogLevel.INFO : original);
        }
    }

    /** Returns the level of each logger, with groups replaced by their members. */
    private Map<String, LogLevel> levels(EnvironmentSnapshot values) {
        LoggerGroups groups = context.getBean(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME, LoggerGroups.class);
        Map<String, LogLevel> levels = new HashMap<>();
        rules.binder(values)
                .bind(PREFIX, Bindable.mapOf(String.class, LogLevel.class))
                .orElse(Map.of())
                .forEach((name, level) -> {
                    LoggerGroup group = groups.get(name);
                    for (String logger : group != null && group.hasMembers() ? group.getMembers() : List.of(name)) {
                        levels.put(
                                logger.equalsIgnoreCase(LoggingSystem.ROOT_LOGGER_NAME)
                                        ? LoggingSystem.ROOT_LOGGER_NAME
                                        : logger,
                                level);
                    }
                });
        return levels;
    }
}
