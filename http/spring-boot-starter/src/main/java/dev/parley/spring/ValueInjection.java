package dev.parley.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.ConversionNotSupportedException;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.beans.TypeConverter;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.BeanExpressionException;
import org.springframework.beans.factory.annotation.QualifierAnnotationAutowireCandidateResolver;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodParameter;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** A field or parameter with {@code @Value}. */
record ValueInjection(DefinedBean bean, DependencyDescriptor point, String text, Altered altered)
        implements PropertyConsumer {
    private static final QualifierAnnotationAutowireCandidateResolver ANNOTATIONS =
            new QualifierAnnotationAutowireCandidateResolver();

    /** Matches {@code environment['name']} and {@code environment.getProperty('name')} in an expression. */
    private static final Pattern LOOKUP = Pattern.compile("\\benvironment\\s*(?:\\[|\\.\\w+\\()\\s*['\"]([^'\"]+)");

    /** The injections whose value the bean's own code has replaced. They stay here, because a later value may equal the result by chance. */
    static final class Altered {
        private final Set<ValueInjection> injections = new HashSet<>();
    }

    static List<ValueInjection> of(DefinedBean bean, Altered altered) {
        List<DependencyDescriptor> points = new ArrayList<>();
        bean.fields().forEach(field -> points.add(new DependencyDescriptor(field, true)));
        Stream.concat(bean.creators().stream(), bean.methods().stream().filter(DefinedBean::isInjected))
                .flatMap(executable -> Arrays.stream(executable.getParameters()))
                .forEach(parameter ->
                        points.add(new DependencyDescriptor(MethodParameter.forParameter(parameter), true)));
        List<ValueInjection> injections = new ArrayList<>();
        for (DependencyDescriptor point : points) {
            if (ANNOTATIONS.getSuggestedValue(point) instanceof String text) {
                injections.add(new ValueInjection(bean, point, text, altered));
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
        return Stream.concat(diff.referencedBy(text).stream(), lookedUp(diff).stream())
                .toList();
    }

    /** The changed properties that an expression reads from the running environment, where a check cannot see the new values. */
    private List<ConfigurationPropertyName> lookedUp(EnvironmentDiff diff) {
        return LOOKUP.matcher(text)
                .results()
                .flatMap(match -> diff.referencedBy("${" + match.group(1) + "}").stream())
                .toList();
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
        Object value = SecretSafeExpressions.evaluate(text, values, bean.factory());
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

    @Override
    public List<ConfigurationPropertyName> refresh(EnvironmentDiff diff, UndoLog undo) {
        // An initializer may have derived something from the value, even if it has left the member alone.
        boolean isComplete = bean.instance()
                .map(running -> bean.isOwn()
                        && !LOOKUP.matcher(text).find()
                        && inject(running, diff, undo)
                        && !bean.hasInitializer())
                .orElseGet(() -> !bean.hasLastingCopies());
        return isComplete ? List.of() : affectedBy(diff);
    }

    private boolean inject(Object running, EnvironmentDiff diff, UndoLog undo) {

        try {
            if (point.getMember() instanceof Field field
                    && !Modifier.isFinal(field.getModifiers())
                    && isUntouched(field, running, diff.before())) {
                undo.setField(field, running, evaluate(diff.after()));
                return true;
            }
            if (point.getMember() instanceof Method setter
                    && setter.getParameterCount() == 1
                    && setter.getName().startsWith("set")
                    && !bean.creators().contains(setter)
                    && isUntouched(setter, running, diff.before())) {
                ReflectionUtils.makeAccessible(setter);
                undo.add(() -> ReflectionUtils.invokeMethod(setter, running, new Object[] {evaluate(diff.before())}));
                ReflectionUtils.invokeMethod(setter, running, new Object[] {evaluate(diff.after())});
                return true;
            }
            return false;
        } catch (ConversionNotSupportedException unknownType) {
            return false;
        }
    }

    /** A setter may store its value in any form, so its field matters only if an initializer could have changed it. */
    private boolean isUntouched(Method setter, Object running, EnvironmentSnapshot injected) {
        if (!bean.hasInitializer()) {
            return true;
        }
        Field field = ReflectionUtils.findField(
                bean.type(), StringUtils.uncapitalize(setter.getName().substring("set".length())));
        return field != null && isUntouched(field, running, injected);
    }

    /** Whether the field still has the value that Spring has injected. */
    private boolean isUntouched(Field field, Object running, EnvironmentSnapshot injected) {
        if (altered.injections.contains(this)) {
            return false;
        }
        ReflectionUtils.makeAccessible(field);
        Object expected = evaluate(injected);
        if (Objects.deepEquals(ReflectionUtils.getField(field, running), expected)) {
            return true;
        }
        // Random values, expressions that use other beans, and classes without equals() differ anyway.
        boolean isComparable = !injected.hasExpression(text) && Objects.deepEquals(expected, evaluate(injected));
        if (isComparable || bean.hasInitializer()) {
            altered.injections.add(this);
            return false;
        }
        return true;
    }
}
