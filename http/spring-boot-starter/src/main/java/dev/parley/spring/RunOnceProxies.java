package dev.parley.spring;

import dev.parley.client.KeyClient;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Wraps the beans that have {@link RunOnce} methods. A method that the proxy could not guard fails the start, or it would run everywhere. */
@SuppressWarnings("serial") // Spring's base class is serializable, but post-processors are never serialized.
final class RunOnceProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor implements SmartInitializingSingleton {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private final ConfigurableListableBeanFactory factory;
    private final Map<Method, Job> jobs = new ConcurrentHashMap<>();
    private final Map<String, String> ownersByName = new ConcurrentHashMap<>();

    private record Job(String name, JobSchedule schedule) {}

    /** @param isInMemory whether the service is under test, where every call must run */
    RunOnceProxies(ConfigurableListableBeanFactory factory, boolean isInMemory) {
        this.factory = factory;
        advisor = isInMemory
                ? null
                : new DefaultPointcutAdvisor(
                        new AnnotationMatchingPointcut(null, RunOnce.class, true), (MethodInterceptor) this::runOnce);
        setProxyTargetClass(true);
        // A run must enclose its transaction, and @Async, whose post-processor comes last, must enclose the run.
        setBeforeExistingAdvisors(true);
        setOrder(LOWEST_PRECEDENCE - 1);
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (!AnnotationUtils.isCandidateClass(type, RunOnce.class)) {
            return bean;
        }
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            RunOnce annotation = AnnotatedElementUtils.findMergedAnnotation(method, RunOnce.class);
            if (annotation != null) {
                String owner = beanName + "." + method.getName();
                try {
                    jobs.put(method, job(method, annotation, owner));
                } catch (IllegalArgumentException unusable) {
                    throw new IllegalStateException("@RunOnce on " + owner + ": " + unusable.getMessage());
                }
            }
        }
        return bean;
    }

    private Job job(Method method, RunOnce annotation, String owner) {
        boolean isOverridable = (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) == 0;
        Assert.isTrue(
                isOverridable && method.getReturnType() == void.class,
                "the method must return void, and must not be private, static or final");
        Set<Scheduled> schedules = JobSchedule.annotations(method);
        Assert.isTrue(schedules.size() == 1, "the method needs exactly one @Scheduled");
        JobSchedule schedule = JobSchedule.of(schedules.iterator().next(), this::resolve);
        schedule.requireShareable();
        String name = resolve(annotation.value());
        Assert.isTrue(
                StarterSettings.NAME.matcher(name).matches(),
                "the name must have 1 to 128 letters, digits, dots, dashes or underscores");
        String first = ownersByName.computeIfAbsent(name, unused -> owner);
        Assert.isTrue(first.equals(owner), "the name " + name + " is already used by " + first);
        return new Job(name, schedule);
    }

    /** Reads each job's key, so that a missing permission fails the start and not the first run. An outage does not fail the start. */
    @Override
    public void afterSingletonsInstantiated() {
        if (advisor == null || ownersByName.isEmpty()) {
            return;
        }
        KeyClient keys = factory.getBean(ParleyClient.class).keys();
        var threads = new SimpleAsyncTaskExecutor("parley-spring-probe-");
        threads.setDaemon(true);
        try {
            CompletableFuture.runAsync(
                            () -> ownersByName.keySet().forEach(name -> keys.get("once-per/" + name)), threads)
                    .orTimeout(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof ParleyException refusal && !refusal.isUnavailable()) {
                throw new IllegalStateException("A @RunOnce method could never run: " + refusal.getMessage(), refusal);
            }
        }
    }

    private String resolve(String text) {
        return Objects.toString(new EmbeddedValueResolver(factory).resolveStringValue(text), "");
    }

    private @Nullable Object runOnce(MethodInvocation invocation) throws Throwable {
        Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(invocation.getThis()));
        Job job = Objects.requireNonNull(jobs.get(AopUtils.getMostSpecificMethod(invocation.getMethod(), type)));
        var failure = new AtomicReference<@Nullable Throwable>();
        Runnable run = () -> {
            try {
                invocation.proceed();
            } catch (Throwable thrown) {
                failure.set(thrown);
            }
        };
        ParleyClient client = factory.getBean(ParleyClient.class);
        if (job.schedule() instanceof JobSchedule.Cron cron) {
            client.runOnce(job.name(), cron.due(Instant.now()), run);
        } else if (job.schedule() instanceof JobSchedule.Periodic periodic) {
            client.runOnce(job.name(), periodic.period(), run);
        } else {
            // The schedule is disabled, so this is a direct call.
            run.run();
        }
        Throwable thrown = failure.get();
        if (thrown != null) {
            throw thrown;
        }
        return null;
    }
}
