package dev.parley.spring;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;
import org.springframework.validation.annotation.Validated;

/** Observes how Spring binds the properties classes, and remembers what a later binding could not find out again. */
final class BindingHistory implements ConfigurationPropertiesBindHandlerAdvisor {
    private record Place(Class<?> owner, ConfigurationPropertyName name) {}

    /** The results of values with placeholders, which may be random. */
    private final Map<Place, Object> results = new ConcurrentHashMap<>();

    /** What the bound properties of validated classes were before they were bound. */
    private final Map<Place, Optional<Object>> defaults = new ConcurrentHashMap<>();

    @Override
    public BindHandler apply(BindHandler parent) {
        return new AbstractBindHandler(parent) {
            private Class<?> owner = Object.class;
            private boolean isValidated;

            @Override
            public <T> @Nullable Bindable<T> onStart(
                    ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                if (context.getDepth() == 0) {
                    Object bean =
                            target.getValue() == null ? null : target.getValue().get();
                    owner = ClassUtils.getUserClass(
                            bean == null ? target.getType().toClass() : bean.getClass());
                    isValidated = target.getAnnotation(Validated.class) != null;
                }
                return super.onStart(name, target, context);
            }

            @Override
            public @Nullable Object onSuccess(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                ConfigurationProperty property = context.getConfigurationProperty();
                if (property != null
                        && property.getName().equals(name)
                        && property.getValue().toString().contains("${")) {
                    results.put(new Place(owner, name), result);
                }
                if (isValidated && target.getValue() != null) {
                    rememberDefault(new Place(owner, name), target.getValue());
                }
                return super.onSuccess(name, target, context, result);
            }
        };
    }

    private void rememberDefault(Place place, Supplier<?> getter) {
        try {
            defaults.putIfAbsent(place, Optional.ofNullable(getter.get()));
        } catch (RuntimeException unbound) {
            // The getter needs a bound value, so only a restart can try the property's deletion.
        }
    }

    /** Passes on the value that a deleted property would fall back to, if that is known. */
    void withDefault(Class<?> owner, ConfigurationPropertyName name, Consumer<@Nullable Object> action) {
        Optional<Object> value = defaults.get(new Place(owner, name));
        if (value != null) {
            action.accept(value.orElse(null));
        }
    }

    /** Returns a handler under which a random value stays the same until its own property changes. */
    BindHandler keepingRandomValues(
            BindHandler parent, Class<?> owner, EnvironmentDiff diff, Optional<UndoLog> refresh) {
        return new AbstractBindHandler(parent) {
            @Override
            public @Nullable Object onSuccess(
                    ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
                EnvironmentSnapshot.Fingerprint value = diff.after().fingerprint(name);
                if (!value.isRandom()) {
                    return super.onSuccess(name, target, context, result);
                }
                var place = new Place(owner, name);
                Object kept =
                        value.equals(diff.before().fingerprint(name)) ? results.getOrDefault(place, result) : result;
                refresh.ifPresent(undo -> undo.put(results, place, kept));
                return super.onSuccess(name, target, context, kept);
            }
        };
    }
}
