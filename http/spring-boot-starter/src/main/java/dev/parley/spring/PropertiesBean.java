package dev.parley.spring;

import java.beans.PropertyDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.Property;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.validation.MapBindingResult;

/** A bean with {@code @ConfigurationProperties}. */
record PropertiesBean(DefinedBean bean, ConfigurationProperties annotation, BindingRules rules, LiveRecords records)
        implements PropertyConsumer {
    private ConfigurationPropertyName prefix() {
        return ConfigurationPropertyName.adapt(annotation.prefix(), '.');
    }

    @Override
    public List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff) {
        if (!annotation.ignoreUnknownFields()) {
            return diff.atOrBelow(prefix());
        }
        // A post-processor may have wrapped the bound object, as those that trace a DataSource do.
        return Stream.of(bean.type(), bean.definition().getResolvableType().resolve(bean.type()))
                .distinct()
                .flatMap(type -> BoundNames.of(type, prefix(), diff).stream())
                .distinct()
                .toList();
    }

    @Override
    public void check(EnvironmentDiff diff, CheckFindings findings) {
        if (bean.isConstructorBound() || bean.isPlainObject()) {
            try {
                freshCopy(diff, Optional.empty());
            } catch (BindException failure) {
                findings.add(failure);
            }
        } else if (!annotation.ignoreInvalidFields()) {
            // Creating such a bean again could have side effects, such as a second connection pool.
            checkProperties(bean.type(), prefix(), diff, findings);
        }
    }

    /** @param refresh empty for a check */
    private Object freshCopy(EnvironmentDiff diff, Optional<UndoLog> refresh) {
        Binder binder = rules.binder(diff.after());
        BindHandler handler =
                rules.history().keepingRandomValues(rules.handler(bean, annotation), bean.type(), diff, refresh);
        if (bean.isConstructorBound()) {
            return binder.bindOrCreate(
                    prefix(), Bindable.of(bean.type()).withBindMethod(BindMethod.VALUE_OBJECT), handler);
        }
        Object copy = BeanUtils.instantiateClass(bean.type());
        binder.bind(prefix(), Bindable.ofInstance(copy).withBindMethod(BindMethod.JAVA_BEAN), handler);
        return copy;
    }

    private void checkProperties(
            Class<?> owner, ConfigurationPropertyName prefix, EnvironmentDiff diff, CheckFindings findings) {
        for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(owner)) {
            checkProperty(owner, prefix, property, diff, findings);
        }
    }

    private void checkProperty(
            Class<?> owner,
            ConfigurationPropertyName prefix,
            PropertyDescriptor property,
            EnvironmentDiff diff,
            CheckFindings findings) {
        ConfigurationPropertyName name = JavaBeanCopier.nameOf(prefix, property);
        if (property.getPropertyType() == null || diff.atOrBelow(name).isEmpty()) {
            return;
        }
        var type = new TypeDescriptor(
                new Property(owner, property.getReadMethod(), property.getWriteMethod(), property.getName()));
        Consumer<@Nullable Object> validate = value -> rules.constraints(bean)
                .filter(validator -> property.getReadMethod() != null)
                .ifPresent(validator -> {
                    var errors = new MapBindingResult(Map.of(), annotation.prefix());
                    validator.validateValue(owner, property.getName(), value, errors);
                    errors.getAllErrors().forEach(error -> findings.add(prefix, error));
                    if (value != null && isCascaded(type)) {
                        checkProperties(value.getClass(), name, diff, findings);
                    }
                });
        try {
            BindResult<Object> result = rules.binder(diff.after())
                    .bind(name, Bindable.of(type.getResolvableType()).withAnnotations(type.getAnnotations()));
            if (result.isBound()) {
                validate.accept(result.get());
            } else {
                rules.history().withDefault(bean.type(), name, validate);
            }
        } catch (BindException failure) {
            // Any other failure may be due to the missing bean.
            if (failure.getCause() instanceof ConversionFailedException) {
                findings.add(failure);
            }
        }
    }

    private static boolean isCascaded(TypeDescriptor type) {
        return !type.isMap()
                && Stream.of(type.getAnnotations())
                        .anyMatch(each -> each.annotationType().getName().equals("jakarta.validation.Valid"));
    }

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo) {
        Optional<Object> running = bean.instance();
        if (running.isEmpty()) {
            return bean.hasLastingCopies() ? affectedBy(diff) : List.of();
        }
        if (bean.isConstructorBound() && !bean.hasInitializer()) {
            records.replace(bean.name(), freshCopy(diff, Optional.of(undo)), undo);
            return records.isOnlyUsedLive(bean.name()) ? List.of() : affectedBy(diff);
        }
        return bean.isPlainObject() && bean.isOwn()
                ? JavaBeanCopier.copy(freshCopy(diff, Optional.of(undo)), running.get(), prefix(), diff, undo)
                : affectedBy(diff);
    }
}
