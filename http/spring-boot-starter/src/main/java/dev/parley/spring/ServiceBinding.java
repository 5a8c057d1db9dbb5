package dev.parley.spring;

import dev.parley.client.AppClient;
import dev.parley.client.ConfigBinding;
import dev.parley.client.ParleyException;
import dev.parley.client.PropertyLayers;
import dev.parley.client.bind.UnbindableValue;
import dev.parley.client.config.RejectionReasons;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Connects a binding of the Java client to the life of a Spring application.
 *
 * <p>A binding reports and caches a value as soon as its callback returns, but only a finished start proves the first value. The binding is
 * therefore opened on a thread of its own, whose callback hands an {@link Offer} to the starting thread and waits for the verdict. After a
 * refusal, the client offers the stable or the cached values in the same way. Once the service has started, the callback refreshes the beans.
 */
final class ServiceBinding {
    private static final System.Logger LOG = System.getLogger(ServiceBinding.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);

    private final AppClient application;
    private final LayerSources sources;
    private final RejectionReasons reasons = new RejectionReasons();

    /** The last element throws if the client has nothing more to offer. */
    private final BlockingQueue<Supplier<Offer>> offers = new LinkedBlockingQueue<>();

    private final CompletableFuture<Service> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final CompletableFuture<Optional<ConfigBinding<PropertyLayers>>> opened = new CompletableFuture<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    // These two fields belong to the starting thread.
    private Offer offer = new Offer(LayerSources.NONE);
    private @Nullable Service service;

    /** @param refusal fails if the layers are refused, and otherwise never completes */
    private record Offer(PropertyLayers layers, CompletableFuture<Void> refusal) {
        Offer(PropertyLayers layers) {
            this(layers, new CompletableFuture<>());
        }
    }

    private record Service(ConfigurableApplicationContext context, BeanRefresher refresher) {}

    ServiceBinding(AppClient application, LayerSources sources) {
        this.application = application;
        this.sources = sources;
    }

    /**
     * Waits for the first values, and puts them into the environment.
     *
     * @param isOptional whether the service may start without values during an outage
     */
    void open(boolean isOptional) {
        Thread thread = new Thread(() -> bind(isOptional), "parley-spring-start");
        thread.setDaemon(true);
        thread.start();
        offer = nextOffer();
        sources.set(offer.layers());
    }

    /** Replaces the first values if the beans could not use them, and throws if there are no usable ones. */
    void beforeFirstBean(ConfigurableApplicationContext context) {
        var refresher = new BeanRefresher(context, sources, reasons);
        while (service == null) {
            try {
                refresher.startWith(offer.layers());
                service = new Service(context, refresher);
            } catch (UnbindableValue refusal) {
                offer.refusal().completeExceptionally(refusal);
                offer = nextOffer();
            }
        }
    }

    void started() {
        started.complete(Objects.requireNonNull(service));
        awaitOpened();
    }

    void ready() {
        ready.complete(true);
    }

    /** Rejects the values of unfinished roll-outs, and waits for that report, because the JVM is about to end. */
    void failed(Throwable failure) {
        String reason = "the service failed to start: " + new CheckFindings(reasons).explain(failure);
        started.completeExceptionally(new UnbindableValue("", reason));
        awaitOpened().ifPresent(binding -> binding.reject(reason));
        close();
    }

    void close() {
        closed.countDown();
        opened.thenAccept(binding -> binding.ifPresent(ConfigBinding::close));
        ready.complete(false);
    }

    private Optional<ConfigBinding<PropertyLayers>> awaitOpened() {
        boolean isStartingWithoutValues = offer.layers() == LayerSources.NONE;
        long millis = isStartingWithoutValues ? 0 : REPORT_TIMEOUT.toMillis();
        return opened.copy()
                .completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
                .join();
    }

    private Offer nextOffer() {
        try {
            return offers.take().get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the configuration", interrupted);
        }
    }

    private void bind(boolean isOptional) {
        try {
            opened.complete(Optional.of(application.bindLayers(this::apply, this::isHealthy)));
        } catch (RuntimeException | Error failure) {
            if (isOptional && failure instanceof ParleyException known && known.isUnavailable()) {
                offers.add(() -> new Offer(LayerSources.NONE));
                bindLater(known);
            } else {
                offers.add(() -> {
                    throw new IllegalStateException(
                            "Cannot start with the configuration from Parley: " + reasons.of(failure), failure);
                });
            }
        } finally {
            opened.complete(Optional.empty());
        }
    }

    private void bindLater(RuntimeException outage) {
        RuntimeException failure = outage;
        try {
            started.get();
            do {
                LOG.log(
                        Level.WARNING,
                        "Running without the optional configuration from Parley: " + reasons.of(failure));
                try {
                    opened.complete(Optional.of(application.bindLayers(this::apply, this::isHealthy)));
                    return;
                } catch (RuntimeException again) {
                    failure = again;
                }
            } while (!closed.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS));
        } catch (ExecutionException failedStart) {
            // Nobody needs the values any more.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void apply(PropertyLayers layers) {
        reasons.protect(layers.secrets());
        if (started.isDone()) {
            join(started).refresher().apply(layers);
        } else {
            var next = new Offer(layers);
            offers.add(() -> next);
            join(CompletableFuture.anyOf(next.refusal(), started));
        }
    }

    private boolean isHealthy() {
        ConfigurableApplicationContext context = join(started).context();
        // A service is OUT_OF_SERVICE until its runners have ended, which says nothing about the values.
        if (!ready.isDone() && ActuatorHealth.failure(context).isPresent() && !ready.join()) {
            return false;
        }
        Optional<String> failure = ActuatorHealth.failure(context);
        if (failure.isPresent()) {
            throw new UnbindableValue("", failure.get());
        }
        return true;
    }

    private static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException wrapped) {
            throw wrapped.getCause() instanceof RuntimeException cause ? cause : wrapped;
        }
    }
}
