package dev.parley.spring;

import dev.parley.client.PropertyLayers;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The property sources of the service's layers, which all change at the same moment. Each layer has a second source for names such as {@code
 * DB_MAX_SIZE}, which Spring reads by the rules for environment variables.
 */
final class LayerSources {
    static final PropertyLayers NONE = new PropertyLayers(List.of(), Set.of());

    private static final String NAME_PREFIX = "parley:";
    private static final String SHARED = "application";

    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");

    /** Spring Boot recognises a source of variables by this suffix. */
    private static final String VARIABLES_SUFFIX = "-systemEnvironment";

    private final ConfigurableEnvironment environment;
    private final Set<String> sourceNames = new HashSet<>();
    private final StartReads reads = new StartReads();
    private final KnownSecrets secrets = new KnownSecrets();

    /** What the sources show to the one thread that is reading other layers through a wrapper. */
    private final ThreadLocal<Contents> preview = new ThreadLocal<>();

    private volatile Contents contents = Contents.of(NONE);

    private record Contents(PropertyLayers layers, Map<String, Map<String, Object>> bySource) {
        static Contents of(PropertyLayers layers) {
            Map<String, Map<String, Object>> bySource = new HashMap<>();
            for (PropertyLayers.Layer layer : layers.layers()) {
                for (PropertyLayers.Property property : layer.properties()) {
                    String source = NAME_PREFIX
                            + layer.prefix()
                            + (VARIABLE.matcher(property.name()).matches() ? VARIABLES_SUFFIX : "");
                    bySource.computeIfAbsent(source, absent -> new LinkedHashMap<>())
                            .put(property.name(), property.value());
                }
            }
            return new Contents(layers, bySource);
        }

        Map<String, Object> values(String source) {
            return bySource.getOrDefault(source, Map.of());
        }
    }

    LayerSources(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    /** Whether the environment has layers already, as that of a child application does. */
    boolean areInstalled() {
        return environment.getPropertySources().contains(NAME_PREFIX + SHARED + "/_base/");
    }

    /** @param overridesAll whether the layers rank above all other sources, and not at the position of the import */
    void install(String application, List<String> profiles, boolean overridesAll) {
        MutablePropertySources sources = environment.getPropertySources();
        for (String profile :
                Stream.concat(Stream.of("_base"), profiles.stream()).toList()) {
            for (String owner : List.of(SHARED, application)) {
                var source = new LayerView(NAME_PREFIX + owner + "/" + profile + "/");
                sourceNames.add(source.getName());
                if (overridesAll) {
                    sources.addFirst(source);
                } else {
                    sources.addAfter(profile.equals("_base") ? ParleyImport.BASE : ParleyImport.PROFILES, source);
                }
                String variables = source.getName() + VARIABLES_SUFFIX;
                sourceNames.add(variables);
                sources.addAfter(
                        source.getName(), new SystemEnvironmentPropertySource(variables, currentValues(variables)));
            }
        }
    }

    private Map<String, Object> currentValues(String source) {
        return new AbstractMap<>() {
            @Override
            public Set<Entry<String, Object>> entrySet() {
                return visible().values(source).entrySet();
            }
        };
    }

    PropertyLayers get() {
        return contents.layers();
    }

    StartReads reads() {
        return reads;
    }

    KnownSecrets secrets() {
        return secrets;
    }

    void set(PropertyLayers layers) {
        Contents previous = contents;
        contents = Contents.of(layers);
        MutablePropertySources sources = environment.getPropertySources();
        for (String name : sourceNames) {
            // Spring Boot caches the values of variables for as long as their source is the same object.
            if (sources.get(name) instanceof SystemEnvironmentPropertySource variables
                    && !previous.values(name).equals(contents.values(name))) {
                sources.replace(name, new Variables(variables));
            }
        }
    }

    private Contents visible() {
        return Objects.requireNonNullElse(preview.get(), contents);
    }

    /**
     * Returns the environment as it would be with these layers. A library such as Jasypt wraps each source to decrypt its values, so the layers
     * are read through whatever stands in their place.
     *
     * @param fallbacks rank below the environment's sources
     * @param onDecrypted gets each value that a wrapper has changed
     */
    EnvironmentSnapshot snapshot(
            PropertyLayers layers, List<PropertySource<?>> fallbacks, Consumer<String> onDecrypted) {
        List<PropertySource<?>> sources = new ArrayList<>();

        Set<String> unreadable = new HashSet<>();
        preview.set(Contents.of(layers));
        try {
            for (PropertySource<?> source : environment.getPropertySources()) {
                if (sourceNames.contains(source.getName())) {
                    sources.add(copy(source, unreadable, onDecrypted));
                } else if (!ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
                    sources.add(source);
                }
            }
        } finally {
            preview.remove();
        }
        sources.addAll(fallbacks);
        return new EnvironmentSnapshot(sources, layers.secrets(), unreadable);
    }

    private PropertySource<?> copy(PropertySource<?> source, Set<String> unreadable, Consumer<String> onDecrypted) {
        String name = source.getName();
        Map<String, Object> values = read(name, source::getProperty, unreadable);
        Map<String, Object> stored = visible().values(name);
        values.forEach((property, value) -> {
            if (!value.equals(stored.get(property))) {
                onDecrypted.accept(value.toString());
            }
        });
        return source instanceof SystemEnvironmentPropertySource variables
                ? new Variables(
                        read(name, variables.getSource()::get, unreadable),
                        new SystemEnvironmentPropertySource(name, values))
                : new OriginTrackedMapPropertySource(name, values, true);
    }

    private Map<String, Object> read(
            String source, Function<String, @Nullable Object> wrapper, Set<String> unreadable) {
        Map<String, Object> values = new LinkedHashMap<>(visible().values(source));
        values.replaceAll((name, stored) -> {
            try {
                return Objects.requireNonNullElse(wrapper.apply(name), stored);
            } catch (RuntimeException failure) {
                unreadable.add(name);
                return stored;
            }
        });
        return values;
    }

    /** Spring Boot binds variables from their map, and asks the source only for names that are not canonical. */
    private static final class Variables extends SystemEnvironmentPropertySource {
        private final PropertySource<?> delegate;

        Variables(SystemEnvironmentPropertySource original) {
            this(original.getSource(), original instanceof Variables renewed ? renewed.delegate : original);
        }

        Variables(Map<String, Object> values, PropertySource<?> delegate) {
            super(delegate.getName(), values);
            this.delegate = delegate;
        }

        @Override
        public @Nullable Object getProperty(String property) {
            return delegate.getProperty(property);
        }
    }

    private final class LayerView extends EnumerablePropertySource<LayerSources> {
        LayerView(String name) {
            super(name, LayerSources.this);
        }

        @Override
        public String[] getPropertyNames() {
            return visible().values(getName()).keySet().toArray(String[]::new);
        }

        @Override
        public boolean containsProperty(String property) {
            return getProperty(property) != null;
        }

        @Override
        public @Nullable Object getProperty(String property) {
            if (preview.get() == null) {
                reads.add(property);
            }
            return visible().values(getName()).get(property);
        }
    }
}
