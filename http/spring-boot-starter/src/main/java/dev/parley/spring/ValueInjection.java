package dev.parley.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.ConversionNotSupportedException;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.beans.TypeConverter;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.annotation.QualifierAnnotationAutowireCandidateResolver;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodParameter;
import org.springframework.util.ReflectionUtils;

/** A field or parameter with {@code @Value}. */
record ValueInjection(DefinedBean bean, DependencyDescriptor point, String text) implements PropertyConsumer {
    private static final QualifierAnnotationAutowireCandidateResolver ANNOTATIONS =
            new QualifierAnnotationAutowireCandidateResolver();

    static List<ValueInjection> of(DefinedBean bean) {
        List<DependencyDescriptor> points = new ArrayList<>();
        bean.fields().forEach(field -> points.add(new DependencyDescriptor(field, true)));
        Stream.concat(bean.creators().stream(), bean.methods().stream().filter(DefinedBean::isInjected))
                .flatMap(executable -> Arrays.stream(executable.getParameters()))
                .forEach(parameter ->
                        points.add(new DependencyDescriptor(MethodParameter.forParameter(parameter), true)));
        List<ValueInjection> injections = new ArrayList<>();
        for (DependencyDescriptor point : points) {
            if (ANNOTATIONS.getSuggestedValue(point) instanceof String text) {
                injections.add(new ValueInjection(bean, point, text));
            }
        }
        return injections;
    }

    @Override
    public boolean isExpression(EnvironmentSnapshot values) {
        return values.hasExpression(text);
    }

    @Override
    public List<ConfigurationPropertyName> affectedBy(EnvironmentDiff diff) {
        return diff.referencedBy(text);
    }

    @Override
    public void check(EnvironmentDiff diff, CheckFindings findings) {
        String place = " for @Value in " + bean.type().getSimpleName();
        try {
            evaluate(diff.after());
        } catch (ConversionNotSupportedException unknownType) {
            // The value is not to blame: Spring wraps types such as ObjectProvider without converting to them.
        } catch (TypeMismatchException unfit) {
            findings.add(affectedBy(diff), "cannot be converted to " + point.getResolvableType() + place);
        } catch (BeanExpressionException failed) {
            findings.add(affectedBy(diff), "breaks the expression" + place);
        } catch (IllegalArgumentException unresolved) {
            findings.add(affectedBy(diff), "is missing, or has an unresolvable placeholder," + place);
        }
    }

    private @Nullable Object evaluate(EnvironmentSnapshot values) {
        Object value = evaluate(values.resolve(text), bean.factory());
        TypeConverter converter = bean.factory().getTypeConverter();
        if (converter instanceof SimpleTypeConverter simple) {
            // The first check comes before Spring installs the service's own conversions.
            BindingRules.customConversions(bean.factory()).ifPresent(simple::setConversionService);
        }
        Object converted = converter.convertIfNecessary(value, point.getDependencyType(), point.getTypeDescriptor());
        if (converted == null && point.getDependencyType().isPrimitive()) {
            throw new TypeMismatchException(value, point.getDependencyType());
        }
        return converted;
    }

    static @Nullable Object evaluate(String resolved, ConfigurableListableBeanFactory factory) {
        BeanExpressionResolver expressions = factory.getBeanExpressionResolver();
        return expressions == null
                ? resolved
                : expressions.evaluate(resolved, new BeanExpressionContext(factory, null));
    }

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff) {
        Optional<Object> running = bean.instance();
        boolean isComplete =
                running.isEmpty() || (bean.isOwn() && inject(running.get(), diff.after()) && !bean.hasInitializer());
        return isComplete ? List.of() : affectedBy(diff);
    }

    private boolean inject(Object running, EnvironmentSnapshot values) {
        try {
            if (point.getMember() instanceof Field field && !Modifier.isFinal(field.getModifiers())) {
                ReflectionUtils.makeAccessible(field);
                ReflectionUtils.setField(field, running, evaluate(values));
                return true;
            }
            if (point.getMember() instanceof Method setter
                    && setter.getParameterCount() == 1
                    && setter.getName().startsWith("set")
                    && !bean.creators().contains(setter)) {
                ReflectionUtils.makeAccessible(setter);
                ReflectionUtils.invokeMethod(setter, running, new Object[] {evaluate(values)});
                return true;
            }
            return false;
        } catch (ConversionNotSupportedException unknownType) {
            return false;
        }
    }
}
