package dev.parley.spring;

import dev.parley.client.PropertyLayers;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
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
    private static final int SECRETS_MAX = 10_000;
    private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");

    /** Spring Boot recognises a source of variables by this suffix. */
    private static final String VARIABLES_SUFFIX = "-systemEnvironment";

    private final ConfigurableEnvironment environment;
    private final Set<String> sourceNames = new HashSet<>();
    private final Set<String> earlyReads = ConcurrentHashMap.newKeySet();
    private final Set<String> secrets = ConcurrentHashMap.newKeySet();
    private volatile boolean recordsReads = true;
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
                return contents.values(source).entrySet();
            }
        };
    }

    PropertyLayers get() {
        return contents.layers();
    }

    void set(PropertyLayers layers) {
        layers.secrets().stream()
                .filter(secret -> !secret.isEmpty() && secrets.size() < SECRETS_MAX)
                .forEach(secrets::add);
        contents = Contents.of(layers);
    }

    /** Earlier secrets count too, because a bean that needs a restart still has them. Beyond the limit, every text counts as secret. */
    boolean containsSecret(String text) {
        return secrets.size() >= SECRETS_MAX || secrets.stream().anyMatch(text::contains);
    }

    /** Returns the environment's sources as they would be with these layers. */
    List<PropertySource<?>> with(PropertyLayers layers) {
        Contents candidate = Contents.of(layers);
        List<PropertySource<?>> sources = new ArrayList<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            String name = source.getName();
            if (sourceNames.contains(name)) {
                sources.add(
                        name.endsWith(VARIABLES_SUFFIX)
                                ? new SystemEnvironmentPropertySource(name, candidate.values(name))
                                : new OriginTrackedMapPropertySource(name, candidate.values(name), true));
            } else if (!ConfigurationPropertySources.isAttachedConfigurationPropertySource(source)) {
                sources.add(source);
            }
        }
        return sources;
    }

    /** Returns the names that were looked up before the first call of this method, including those without a value. */
    Set<ConfigurationPropertyName> earlyReads() {
        recordsReads = false;
        return earlyReads.stream()
                .flatMap(name -> EnvironmentDiff.spellings(name).stream())
                .collect(Collectors.toSet());
    }

    private final class LayerView extends EnumerablePropertySource<LayerSources> {
        LayerView(String name) {
            super(name, LayerSources.this);
        }

        @Override
        public String[] getPropertyNames() {
            return contents.values(getName()).keySet().toArray(String[]::new);
        }

        @Override
        public boolean containsProperty(String property) {
            return getProperty(property) != null;
        }

        @Override
        public @Nullable Object getProperty(String property) {
            if (recordsReads) {
                earlyReads.add(property);
            }
            return contents.values(getName()).get(property);
        }
    }
}
