package dev.parley.spring;

import dev.parley.client.HeldLock;
import dev.parley.client.KeyClient;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.RunSchedule;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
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
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Wraps the beans that have {@link RunOnce} methods. A method that the proxy could not guard fails the start, or it would run everywhere. */
@SuppressWarnings("serial") // Spring's base class is serializable, but post-processors are never serialized.
final class RunOnceProxies extends AbstractBeanFactoryAwareAdvisingPostProcessor
        implements SmartInitializingSingleton, SchedulingConfigurer {
    /** A node would refuse a bad name only when the job is first due. */
    private static final Pattern JOB_NAME =
            Pattern.compile("(?U)(?!\\s|\\.{1,2}$|.*\\$\\{)[^\\p{Cc}\\u2028\\u2029\\uFFFD]{1,128}(?<!\\s)");

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private final ConfigurableListableBeanFactory factory;
    private final Map<Method, Job> jobs = new ConcurrentHashMap<>();
    private final Map<String, String> ownersByName = new ConcurrentHashMap<>();
    private final AtomicBoolean isClusterSlow = new AtomicBoolean();
    private volatile @Nullable ScheduledTaskRegistrar registrar;

    private record Job(String name, JobSchedule schedule, ScheduledRuns runs) {}

    /** A task for the scheduler that {@link Scheduled#scheduler} names. */
    private record QualifiedTask(Runnable task, String qualifier) implements SchedulingAwareRunnable {
        @Override
        public void run() {
            task.run();
        }

        @Override
        public String getQualifier() {
            return qualifier;
        }
    }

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
        Scheduled scheduled = schedules.iterator().next();
        JobSchedule schedule = JobSchedule.of(scheduled, this::resolve);
        schedule.requireShareable();
        String name = resolve(annotation.value());
        Assert.isTrue(
                JOB_NAME.matcher(name).matches(),
                "the name must have 1 to 128 characters, without control characters, white space at either end, or an unresolved placeholder");
        String first = ownersByName.computeIfAbsent(name, unused -> owner);
        Assert.isTrue(first.equals(owner), "the name " + name + " is already used by " + first);
        var runs =
                new ScheduledRuns(name, task -> submit(new QualifiedTask(task, scheduled.scheduler())), isClusterSlow);
        return new Job(name, schedule, runs);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        registrar = tasks;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The scheduler passes a failure to its error handler.
    private void submit(Runnable task) {
        TaskScheduler scheduler =
                Objects.requireNonNull(Objects.requireNonNull(registrar).getScheduler());
        scheduler.schedule(task, scheduler.getClock().instant());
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
        RunSchedule schedule;
        if (job.schedule() instanceof JobSchedule.Cron cron) {
            schedule = RunSchedule.at(cron.due(Instant.now()), cron::next);
        } else if (job.schedule() instanceof JobSchedule.Periodic periodic) {
            schedule = RunSchedule.every(periodic.period());
        } else {
            // The schedule is disabled, so this is a direct call.
            return invocation.proceed();
        }
        var failure = new AtomicReference<@Nullable Throwable>();
        Consumer<HeldLock> method = term -> CurrentRun.runUnder(term, () -> {
            try {
                invocation.proceed();
            } catch (Throwable thrown) {
                failure.set(thrown);
                ReflectionUtils.rethrowRuntimeException(thrown);
            }
        });
        ParleyClient client = factory.getBean(ParleyClient.class);
        try {
            if (registrar != null && isCalledByScheduler()) {
                job.runs().call(run -> client.runOnce(job.name(), schedule, run), method);
            } else {
                client.runOnce(job.name(), schedule, method);
            }
        } catch (RuntimeException unchecked) {
            throw Objects.requireNonNullElse(failure.get(), unchecked);
        }
        return null;
    }

    /** Spring's scheduler calls the proxy like any bean does, so only the stack tells the two apart. */
    private static boolean isCalledByScheduler() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                        .dropWhile(type -> !SpringProxy.class.isAssignableFrom(type))
                        .dropWhile(SpringProxy.class::isAssignableFrom)
                        .limit(1)
                        .anyMatch(ScheduledMethodRunnable.class::equals));
    }
}
