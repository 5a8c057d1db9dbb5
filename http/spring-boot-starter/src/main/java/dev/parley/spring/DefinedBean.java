package dev.parley.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.Aware;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ScannedGenericBeanDefinition;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A bean of the service, which need not have been created yet.
 *
 * @param type without any proxy
 */
record DefinedBean(ConfigurableListableBeanFactory factory, String name, Class<?> type) {
    private static final List<String> INJECTIONS = List.of(
            Autowired.class.getName(), Value.class.getName(), "jakarta.inject.Inject", "jakarta.annotation.Resource");
    private static final List<String> INITIALIZERS = List.of("jakarta.annotation.PostConstruct", Bean.class.getName());
    private static final List<String> LASTING_SCOPES = List.of("application", "refresh");

    /** Creates none of the beans. */
    static List<DefinedBean> all(ConfigurableListableBeanFactory factory) {
        List<DefinedBean> beans = new ArrayList<>();
        for (String name : factory.getBeanDefinitionNames()) {
            boolean isScopedProxy = factory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(name));
            if (!isScopedProxy && !factory.getBeanDefinition(name).isAbstract()) {
                Class<?> type = singleton(factory, name)
                        .<Class<?>>map(Object::getClass)
                        .orElseGet(() -> factory.getType(name, false));
                if (type != null) {
                    beans.add(new DefinedBean(factory, name, ClassUtils.getUserClass(type)));
                }
            }
        }
        return beans;
    }

    private static Optional<Object> singleton(ConfigurableListableBeanFactory factory, String name) {
        Object bean = factory.containsSingleton(name) ? factory.getSingleton(name) : null;
        return Optional.ofNullable(bean).map(DefinedBean::withoutProxies);
    }

    private static Object withoutProxies(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : withoutProxies(target);
    }

    /** Empty for a lazy bean that nobody has used yet, and for other scopes. */
    Optional<Object> instance() {
        if (factory.isCurrentlyInCreation(name)) {
            // Another thread may have read the previous values already, so this waits for the finished bean.
            factory.getBean(name);
        }
        return singleton(factory, name);
    }

    /** Whether instances that the starter cannot reach live on. Any other bean without an {@link #instance} gets the current values next time. */
    boolean hasLastingCopies() {
        return definition().isPrototype()
                ? factory.getDependentBeans(name).length > 0
                : LASTING_SCOPES.contains(String.valueOf(definition().getScope()));
    }

    BeanDefinition definition() {
        return factory.getMergedBeanDefinition(name);
    }

    /** The factory method, or else the constructors. */
    List<Executable> creators() {
        if (definition().getFactoryMethodName() == null) {
            return List.<Executable>of(type.getDeclaredConstructors());
        }
        Method method = definition() instanceof RootBeanDefinition root ? root.getResolvedFactoryMethod() : null;
        return method == null ? List.of() : List.of(method);
    }

    /** Only the instance fields that have an annotation. */
    List<Field> fields() {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                type,
                fields::add,
                field -> !Modifier.isStatic(field.getModifiers()) && field.getAnnotations().length > 0);
        return fields;
    }

    /** Only the methods that have an annotation. */
    List<Method> methods() {
        return List.of(ReflectionUtils.getUniqueDeclaredMethods(
                type, method -> !method.isBridge() && method.getAnnotations().length > 0));
    }

    <A extends Annotation> Optional<A> annotation(Class<A> annotation) {
        return Stream.concat(creators().stream(), Stream.<AnnotatedElement>of(type))
                .map(element -> AnnotatedElementUtils.findMergedAnnotation(element, annotation))
                .filter(Objects::nonNull)
                .findFirst();
    }

    boolean isConstructorBound() {
        return definition().getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT;
    }

    /** Whether the class belongs to the service. A library has usually passed its settings on, so changing its beans would have no effect. */
    boolean isOwn() {
        return factory.getBeanDefinition(name) instanceof ScannedGenericBeanDefinition
                || (AutoConfigurationPackages.has(factory)
                        && AutoConfigurationPackages.get(factory).stream()
                                .anyMatch(own -> type.getName().startsWith(own + ".")));
    }

    /** Whether the bean has code that runs only once, and may derive something from its properties. */
    boolean hasInitializer() {
        return InitializingBean.class.isAssignableFrom(type)
                || SmartInitializingSingleton.class.isAssignableFrom(type)
                || definition().getInitMethodName() != null
                || methods().stream().anyMatch(method -> isAnnotated(method, INITIALIZERS));
    }

    /** Whether a call of the default constructor is all that Spring does to create the bean. */
    boolean isPlainObject() {
        return definition().getFactoryMethodName() == null
                && creators().stream().anyMatch(constructor -> constructor.getParameterCount() == 0)
                && !Aware.class.isAssignableFrom(type)
                && !hasInitializer()
                && Stream.of(creators(), fields(), methods())
                        .<AnnotatedElement>flatMap(List::stream)
                        .noneMatch(DefinedBean::isInjected);
    }

    static boolean isInjected(AnnotatedElement member) {
        return isAnnotated(member, INJECTIONS);
    }

    private static boolean isAnnotated(AnnotatedElement member, List<String> annotations) {
        return annotations.stream().anyMatch(MergedAnnotations.from(member)::isPresent);
    }
}
