package dev.parley.spring;

import java.beans.PropertyDescriptor;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.BindMethod;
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
        return diff.atOrBelow(prefix());
    }

    @Override
    public void check(EnvironmentDiff diff, CheckFindings findings) {
        if (bean.isConstructorBound() || bean.isPlainObject()) {
            try {
                freshCopy(diff.after());
            } catch (BindException failure) {
                findings.add(failure);
            }
        } else if (!annotation.ignoreInvalidFields()) {
            // Creating such a bean again could have side effects, such as a second connection pool.
            for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(bean.type())) {
                checkProperty(property, diff, findings);
            }
        }
    }

    private Object freshCopy(EnvironmentSnapshot values) {
        Binder binder = rules.binder(values);
        BindHandler handler = rules.handler(bean, annotation);
        if (bean.isConstructorBound()) {
            return binder.bindOrCreate(
                    prefix(), Bindable.of(bean.type()).withBindMethod(BindMethod.VALUE_OBJECT), handler);
        }
        Object copy = BeanUtils.instantiateClass(bean.type());
        binder.bind(prefix(), Bindable.ofInstance(copy).withBindMethod(BindMethod.JAVA_BEAN), handler);
        return copy;
    }

    private void checkProperty(PropertyDescriptor property, EnvironmentDiff diff, CheckFindings findings) {
        ConfigurationPropertyName name = JavaBeanCopier.nameOf(prefix(), property);
        if (property.getPropertyType() == null || diff.atOrBelow(name).isEmpty()) {
            return;
        }
        var type = new TypeDescriptor(
                new Property(bean.type(), property.getReadMethod(), property.getWriteMethod(), property.getName()));
        try {
            var errors = new MapBindingResult(Map.of(), annotation.prefix());
            rules.binder(diff.after())
                    .bind(name, Bindable.of(type.getResolvableType()).withAnnotations(type.getAnnotations()))
                    .ifBound(value -> rules.constraints(bean)
                            .filter(validator -> property.getReadMethod() != null)
                            .ifPresent(validator ->
                                    validator.validateValue(bean.type(), property.getName(), value, errors)));
            errors.getAllErrors().forEach(error -> findings.add(prefix(), error));
        } catch (BindException failure) {
            // Any other failure may be due to the missing bean.
            if (failure.getCause() instanceof ConversionFailedException) {
                findings.add(failure);
            }
        }
    }

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff) {
        Optional<Object> running = bean.instance();
        if (running.isEmpty()) {
            return List.of();
        }
        if (bean.isConstructorBound()) {
            records.replace(bean.name(), freshCopy(diff.after()));
            return records.isOnlyUsedLive(bean.name()) ? List.of() : affectedBy(diff);
        }
        return bean.isPlainObject() && bean.isOwn()
                ? JavaBeanCopier.copy(freshCopy(diff.after()), running.get(), prefix(), diff)
                : affectedBy(diff);
    }
}
