package dev.parley.spring;

import dev.parley.client.AppClient;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyException;
import dev.parley.client.PropertyLayers;
import dev.parley.client.bind.UnbindableValue;
import dev.parley.client.config.RejectionReasons;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Connects a binding of the Java client to the life of a Spring application.
 *
 * <p>A binding reports and caches a value as soon as its callback returns, but only a finished start proves the first value. The binding is
 * therefore opened on a thread of its own, whose callback offers the values to the starting thread and waits for the verdict. After a
 * refusal, the client offers the stable or the cached values in the same way. Once the service has started, the callback refreshes the beans.
 *
 * <pre>
 *   Connecting --&gt; Offered --&gt; Starting --&gt; Running      Any state can turn into Failed.
 *                   ^   |
 *                  Refused
 * </pre>
 */
final class ServiceBinding {
    private static final System.Logger LOG = System.getLogger(ServiceBinding.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private sealed interface State {}

    private record Connecting() implements State {}

    private record Offered(PropertyLayers layers) implements State {}

    private record Refused(UnbindableValue reason) implements State {}

    private record Starting(Service service) implements State {}

    /** @param binding empty until the client has returned it, which an optional import may have to wait long for */
    private record Running(Service service, Phase phase, Optional<ConfigBinding<PropertyLayers>> binding)
            implements State {}

    /** @param reason is thrown to the thread that is waiting for the other one */
    private record Failed(RuntimeException reason) implements State {}

    private enum Phase {
        CALLING_RUNNERS,
        READY,
        CLOSED
    }

    private record Service(ConfigurableApplicationContext context, BeanRefresher refresher) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final AppClient application;
    private final LayerSources sources;
    private final PendingRestart pending;
    private final RejectionReasons reasons = new RejectionReasons();
    private final Thread opener;

    /** Changes under the lock, which is never held while the service's code runs. */
    private volatile State state = new Connecting();

    /** @param isOptional whether the service may start without values during an outage */
    ServiceBinding(AppClient application, LayerSources sources, PendingRestart pending, boolean isOptional) {
        this.application = application;
        this.sources = sources;
        this.pending = pending;
        opener = new Thread(() -> bindAtStart(isOptional), "parley-spring-start");
        opener.setDaemon(true);
    }

    /** Waits for the first values, and puts them into the environment. */
    void open() {
        opener.start();
        sources.set(await(Offered.class).layers());
    }

    /** Replaces the first values if the beans could not use them, and throws if there are no usable ones. */
    void beforeFirstBean(ConfigurableApplicationContext context) {
        var refresher = new BeanRefresher(context, sources, pending, reasons);
        while (!(state instanceof Starting)) {
            PropertyLayers layers = await(Offered.class).layers();
            try {
                refresher.startWith(layers);
                enter(new Starting(new Service(context, refresher)));
            } catch (UnbindableValue refusal) {
                enter(new Refused(refusal));
            }
        }
    }

    void started() {
        sources.reads().end();
        if (state instanceof Starting starting) {
            enter(new Running(starting.service(), Phase.CALLING_RUNNERS, Optional.empty()));
            awaitOpener();
        }
    }

    void ready() {
        advance(Phase.READY);
    }

    /** Rejects the values, and waits for that report, because the JVM is about to end. */
    void failed(Throwable failure) {
        String reason = "the service failed to start: " + new CheckFindings(reasons).explain(failure);
        advance(Phase.CLOSED).ifPresent(binding -> binding.rejectStart(reason));
        enter(new Failed(new UnbindableValue("", reason)));
        awaitOpener();
    }

    void close() {
        advance(Phase.CLOSED).ifPresent(ConfigBinding::close);
    }

    private void awaitOpener() {
        try {
            if (sources.get() != LayerSources.NONE) {
                opener.join(REPORT_TIMEOUT.toMillis());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void bindAtStart(boolean isOptional) {
        try {
            bind();
        } catch (RuntimeException | Error failure) {
            if (isOptional && failure instanceof ParleyException known && known.isUnavailable()) {
                enter(new Offered(LayerSources.NONE));
                bindLater(known);

            } else {
                enter(new Failed(new IllegalStateException(
                        "Cannot start with the configuration from Parley: " + reasons.of(failure), failure)));
            }
        }
    }

    private void bindLater(Throwable cause) {
        Throwable failure = cause;
        await(now -> now instanceof Running, FOREVER);
        while (isOpen(state)) {
            LOG.log(Level.WARNING, "Running without the optional configuration from Parley: " + reasons.of(failure));
            try {
                bind();
                return;
            } catch (RuntimeException again) {
                failure = again;
            }
            await(now -> !isOpen(now), RETRY_DELAY);
        }
    }

    private void bind() {
        ConfigBinding<PropertyLayers> binding = application.bindLayers(this::apply, this::isHealthy, pending::report);
        lock.lock();
        try {
            if (state instanceof Running running && isOpen(running)) {
                enter(new Running(running.service(), running.phase(), Optional.of(binding)));
                return;
            }
        } finally {
            lock.unlock();
        }
        binding.close();
    }

    private void apply(PropertyLayers layers) {
        reasons.protect(layers.secrets());
        if (state instanceof Running running) {
            running.service().refresher().apply(layers);
            return;
        }
        enter(new Offered(layers));
        if (await(now -> now instanceof Refused || now instanceof Running, FOREVER) instanceof Refused refused) {
            throw refused.reason();
        }
        await(Running.class);
    }

    private boolean isHealthy() {
        Running running = await(Running.class);
        Optional<String> failure = ActuatorHealth.failure(running.service().context());
        // A service is OUT_OF_SERVICE until its runners have ended, which says nothing about the values.
        if (failure.isPresent() && running.phase() == Phase.CALLING_RUNNERS) {
            return isOpen(await(now -> now instanceof Running later && later.phase() != Phase.CALLING_RUNNERS, FOREVER))
                    && isHealthy();
        }
        if (failure.isPresent()) {
            throw new UnbindableValue("", failure.get());
        }
        return true;
    }

    private static boolean isOpen(State state) {
        return state instanceof Running running && running.phase() != Phase.CLOSED;
    }

    /** Returns the binding of a service that was still open. */
    private Optional<ConfigBinding<PropertyLayers>> advance(Phase phase) {
        lock.lock();
        try {
            if (state instanceof Running running && isOpen(running)) {
                enter(new Running(running.service(), phase, running.binding()));
                return running.binding();
            }
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private void enter(State next) {
        lock.lock();
        try {
            if (!(state instanceof Failed)) {
                state = next;
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private <S extends State> S await(Class<S> wanted) {
        State reached = await(wanted::isInstance, FOREVER);
        if (reached instanceof Failed failed) {
            throw failed.reason();
        }
        return wanted.cast(reached);
    }

    /** Returns the state as soon as it is wanted or {@link Failed}, or after the timeout. */
    private State await(Predicate<State> isWanted, Duration timeout) {
        lock.lock();
        try {
            long deadline = System.nanoTime() + timeout.toNanos();
            try {
                while (!isWanted.test(state) && !(state instanceof Failed) && deadline - System.nanoTime() > 0) {
                    changed.awaitNanos(deadline - System.nanoTime());
                }
                return state;
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for the configuration", interrupted);
            }
        } finally {
            lock.unlock();
        }
    }
}
