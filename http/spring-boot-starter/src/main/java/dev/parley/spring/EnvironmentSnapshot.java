package dev.parley.spring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyEditorRegistry;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/** Spring's environment with one version of the layers, which the running service need not have. */
final class EnvironmentSnapshot {
    private final List<PropertySource<?>> sources;
    private final List<ConfigurationPropertySource> relaxed = new ArrayList<>();

    private final Set<String> secrets;
    private final Set<String> unreadable;

    /**
     * All that decides the effective value of a property or a text, for a comparison with another snapshot.
     *
     * @param text null if the property has no value
     * @param rank of the source of a list's element. Spring takes a whole list from one source, so a list can change while each index keeps
     *     its value
     */
    record Fingerprint(@Nullable String text, Map<String, Object> references, int rank) {
        List<ConfigurationPropertyName> differingReferences(Fingerprint other) {
            return Stream.concat(references.keySet().stream(), other.references.keySet().stream())
                    .distinct()
                    .filter(name -> !Objects.equals(references.get(name), other.references.get(name)))
                    .map(name -> ConfigurationPropertyName.adapt(name, '.'))
                    .toList();
        }

        Stream<String> texts() {
            return Stream.concat(
                    Stream.ofNullable(text), references.values().stream().map(Object::toString));
        }

        boolean isRandom() {
            return texts().anyMatch(each -> each.contains("${random."));
        }
    }

    /**
     * @param sources strongest first
     * @param unreadable the properties that a wrapper of their source could not decrypt
     */
    EnvironmentSnapshot(List<PropertySource<?>> sources, Set<String> secrets, Set<String> unreadable) {
        this.sources = sources;
        this.secrets = secrets;
        this.unreadable = unreadable;
        ConfigurationPropertySources.from(sources).forEach(relaxed::add);
    }

    Set<String> secrets() {
        return secrets;
    }

    Set<String> unreadable() {
        return unreadable;
    }

    Binder binder(List<ConversionService> conversions, Consumer<PropertyEditorRegistry> editors) {
        var placeholders = new PropertySourcesPlaceholdersResolver(asSources(this::lookUp));
        return new Binder(relaxed, placeholders, conversions, editors, null, null);
    }

    /** @throws IllegalArgumentException if a placeholder has no value or is circular; the message may quote values */
    String resolve(String text) {
        return new PropertySourcesPropertyResolver(asSources(this::lookUp)).resolveRequiredPlaceholders(text);
    }

    /** Returns the properties that a text refers to, directly or indirectly. Random values are left out, because they always differ. */
    private Map<String, Object> references(String text) {
        Map<String, Object> references = new HashMap<>();
        try {
            new PropertySourcesPropertyResolver(asSources(
                            name -> name.startsWith("random.") ? "" : references.computeIfAbsent(name, this::lookUp)))
                    .resolvePlaceholders(text);
        } catch (IllegalArgumentException circular) {
            // The references so far include the cycle. Whoever uses the text reports it.
        }
        return references;
    }

    boolean hasExpression(String text) {
        return fingerprintOf(text).texts().anyMatch(each -> each.contains("#{") && !secrets.contains(each));
    }

    Stream<ConfigurationPropertyName> names() {
        return relaxed.stream()
                .flatMap(source ->
                        source instanceof IterableConfigurationPropertySource names ? names.stream() : Stream.empty());
    }

    Fingerprint fingerprintOf(String text) {
        return new Fingerprint(text, references(text), 0);
    }

    Fingerprint fingerprint(ConfigurationPropertyName name) {
        for (int rank = 0; rank < relaxed.size(); rank++) {
            ConfigurationProperty property = relaxed.get(rank).getConfigurationProperty(name);
            if (property != null) {
                String text = property.getValue().toString();

                boolean isInList =
                        IntStream.range(0, name.getNumberOfElements()).anyMatch(name::isNumericIndex);
                return new Fingerprint(text, text.contains("${") ? references(text) : Map.of(), isInList ? rank : 0);
            }
        }
        return new Fingerprint(null, Map.of(), 0);
    }

    /** As {@link #fingerprint}, but a map without a value of its own is identified by the order of its names. */
    Fingerprint fingerprintWithOrder(ConfigurationPropertyName name) {
        Fingerprint value = fingerprint(name);
        if (value.text() != null) {
            return value;
        }
        List<ConfigurationPropertyName> below =
                names().filter(name::isAncestorOf).distinct().toList();
        return below.isEmpty() ? value : fingerprintOf(Integer.toString(below.hashCode()));
    }

    /** As in Spring Boot's environment, only a name in the canonical form finds other spellings. */
    private @Nullable Object lookUp(String name) {
        ConfigurationPropertyName canonical = ConfigurationPropertyName.ofIfValid(name);
        if (canonical != null) {
            for (ConfigurationPropertySource source : relaxed) {
                ConfigurationProperty property = source.getConfigurationProperty(canonical);
                if (property != null) {
                    return property.getValue();
                }
            }
        }
        return sources.stream()
                .map(source -> source.getProperty(name))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static MutablePropertySources asSources(Function<String, @Nullable Object> lookUp) {
        var single = new MutablePropertySources();
        single.addFirst(new PropertySource<Object>("snapshot") {
            @Override
            public @Nullable Object getProperty(String property) {
                return lookUp.apply(property);
            }
        });
        return single;
    }
}
