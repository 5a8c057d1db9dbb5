package dev.parley.client;

import dev.parley.client.BindingState.Applied;
import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.config.BindingCache;
import dev.parley.client.config.BoundState;
import dev.parley.client.config.RejectionReasons;
import dev.parley.client.config.StartTracker;
import dev.parley.client.failover.Failover;
import dev.parley.client.instance.ConfigVersion;
import dev.parley.client.instance.InstanceSession;
import dev.parley.client.instance.InstanceSession.Offer;
import dev.parley.client.instance.ReportLedger.Account;
import dev.parley.client.instance.RestartNeed;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A part of the configuration as a record that follows its changes. Get one from {@link AppClient#bind} or {@link ParleyClient#bind}. */
public final class ConfigBinding<T> implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ConfigBinding.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SLOW_CALLBACK = Duration.ofSeconds(30);
    private static final Duration RETRY_DELAY_MIN = Duration.ofSeconds(2);
    private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(5);
    private static final int FAILURES_TO_REJECT = 3;

    private final BindingSource source;
    private final OpenResources resources;
    private final RejectionReasons reasons;
    private final Account account;
    private final BindingCache cache;

    /** Empty for a program that puts all values into use at once. */
    private final Optional<StartTracker> starts;

    private final Class<T> type;
    private final Consumer<? super T> apply;
    private final BindingRequests requests;
    private final InstanceSession<BoundState> session;

    private final ExitHook exitHook = new ExitHook(this::reportExit);
    private final List<Predicate<? super T>> healthChecks = new CopyOnWriteArrayList<>();
    private final AtomicReference<BindingState<T>> shared =
            new AtomicReference<>(new BindingState<>(null, null, null, false, false));

    // The remaining fields belong to the thread that starts the binding, and then to the one that follows the changes.

    /** The last accepted state that was part of no roll-out. */
    private Optional<BoundState> lastStable;

    /** The last state that the program was offered, even if it refused it. */
    private @Nullable BoundState seen;

    /** Why the program refused {@link #seen}, if it did and that state is stable. */
    private Optional<String> standingRefusal = Optional.empty();

    /** Whether the last callback failed, perhaps halfway, so that the program's state is unknown. */
    private boolean isDirty;

    /** The newest offer, if it has stable values on which the callback has failed. */
    private Optional<Offer<BoundState>> toRetry = Optional.empty();

    private Duration retryDelay = RETRY_DELAY_MIN;

    /** The warnings about the last offer, which are logged only when they change. */
    private List<String> warnings = List.of();

    private ConfigBinding(
            BindingSource source,
            BindingContext context,
            Class<T> type,
            Consumer<? super T> apply,
            Optional<Supplier<Map<String, ?>>> pendingRestart) {
        String subject = source.name() + " as " + type.getName();
        SettingsValues settings = context.nodes().settings();
        this.source = source;
        this.type = type;
        this.apply = apply;
        resources = context.nodes().resources();
        reasons = context.reasons();
        account = context.ledger().open(subject);
        cache = new BindingCache(settings.cache(), subject);
        lastStable = cache.load();
        starts = pendingRestart.map(pending -> new StartTracker(cache, pending));
        requests = new BindingRequests(context.nodes(), source, cache, lastStable.isPresent());
        var setup = new InstanceSession.Setup(
                HttpClientTransport.identity(settings),
                Failover.longPoll(settings.endpoints().size()),
                lastStable.map(BoundState::layers).orElse(Map.of()),
                account);
        session = new InstanceSession<>(requests, setup, () -> {});
    }

    static <T> ConfigBinding<T> open(
            BindingSource source, BindingContext context, Class<T> type, Consumer<? super T> apply) {
        return open(source, context, type, apply, value -> true, Optional.empty());
    }

    static <T> ConfigBinding<T> open(
            BindingSource source,
            BindingContext context,
            Class<T> type,
            Consumer<? super T> apply,
            Predicate<? super T> healthCheck,
            Optional<Supplier<Map<String, ?>>> pendingRestart) {
        var binding = new ConfigBinding<>(source, context, type, apply, pendingRestart).withHealthCheck(healthCheck);
        try {
            binding.start();
            binding.resources.add(binding, binding::close);
        } catch (RuntimeException | Error failure) {
            binding.close();
            throw failure;
        }
        binding.startThread("config", binding::follow);
        return binding;
    }

    /** The newest value that the program has accepted. */
    public T get() {
        return applied().value();
    }

    /**
     * The revision of this value. For an application, it is the revision at which the value was read. For a path, it is the revision that
     * made the value, or 0 if there was none.
     */
    public long revision() {
        return applied().state().revision();
    }

    /**
     * Adds a check that runs every two seconds while the binding has a value of an unfinished roll-out. A stage cannot end while the check
     * fails or hangs, and three failures in a row {@linkplain #reject reject} the value. Earlier checks remain, and all must pass.
     *
     * @param check gets the current value on a thread of the binding; it fails by returning false or by throwing
     * @return this binding
     */
    public ConfigBinding<T> withHealthCheck(Predicate<? super T> check) {
        healthChecks.add(Objects.requireNonNull(check));
        return this;
    }

    /**
     * Rejects the values of the unfinished roll-outs that this binding has accepted. The call waits a few seconds at most for the cluster to
     * take the rejection. The program then gets the stable value back, on a thread of the binding.
     *
     * @return false if the binding has no value of an unfinished roll-out, in which case nothing happens
     */
    public boolean reject(String reason) {
        return rejectLate(current().inUse(), reasons.of(new IllegalStateException(reason)));
    }

    /**
     * Rejects the current values and closes the binding, because the program's start has failed after the first callback. A binding that reports
     * pending restarts also restores the cache to what it held before the start.
     */
    public void rejectStart(String reason) {
        shared.updateAndGet(BindingState::closed);
        cache.startFailed();
        ConfigVersion version = current().inUse();
        if (version != null) {
            session.rejected(version, reasons.of(new IllegalStateException(reason)));
        }
        close();
    }

    /** Ends the updates, and tells unfinished roll-outs that this instance leaves. The value stays. */
    @Override
    public void close() {
        shared.updateAndGet(BindingState::closed);
        leave();
        session.close(requests.reportTimeout());
        account.close();
        source.close();
        exitHook.close();
        resources.remove(this);
    }

    private void leave() {
        ConfigVersion version = current().inUse();
        if (ExitObserver.isStopRequested()) {
            session.leaveOrderly();
            return;
        }
        if (version != null && !version.isStable()) {
            ExitObserver.failure()
                    .ifPresent(thrown -> session.rejected(
                            version, "the program ended with an uncaught exception: " + reasons.of(thrown)));
        }
        session.leave();
    }

    private void reportExit() {
        shared.updateAndGet(BindingState::closed);
        leave();
        try {
            session.reopen();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    private void setExitHook(boolean isWanted) {
        if (!isWanted) {
            exitHook.unregister();
        } else if (!exitHook.register()) {
            leave();
        }
    }

    private BindingState<T> current() {
        return Objects.requireNonNull(shared.get());
    }

    private Applied<T> applied() {
        return Objects.requireNonNull(current().applied());
    }

    private boolean hasStarted() {
        return current().applied() != null;
    }

    private void startThread(String purpose, Runnable task) {
        Thread thread = new Thread(task, "parley-" + purpose + "-" + source.name());
        thread.setDaemon(true);
        thread.start();
    }

    private void start() {
        session.start("parley-poll-" + source.name(), true);
        awaitResponse(InstanceSession.FOREVER);
        Optional<RuntimeException> failure = session.failure();
        Optional<Offer<BoundState>> first = session.take();
        if (first.isPresent()) {
            startWith(first.get());
            return;
        }
        RuntimeException cause = failure.orElseThrow();
        boolean isOutage = cause instanceof ParleyException known && known.isUnavailable();
        if (!isOutage || !(fallBack("starting with", String.valueOf(cause.getMessage())) || hasStarted())) {
            throw cause;
        }
    }

    private void awaitResponse(Duration timeout) {
        try {
            session.await(() -> session.hasOffer() || session.failure().isPresent(), timeout);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ParleyException(Outcome.NOT_APPLIED, "the thread was interrupted");
        }
    }

    private void startWith(Offer<BoundState> offer) {
        setExitHook(!offer.version().isStable());
        warnAbout(offer);
        if (hasVanished(offer) && fallBack("starting with", source.whatVanished())) {
            session.rejected(offer.version(), source.whatVanished());
            return;
        }
        try {
            tryOut(offer);
        } catch (RuntimeException | Error refusal) {
            Optional<Offer<BoundState>> replacement = awaitReplacement(offer);
            if (replacement.isPresent()) {
                startWith(replacement.get());
            } else if ((hasAlternativeTo(offer) && fallBack("starting with", "the current revision was rejected"))
                    || hasStarted()) {
                seen = offer.config();
            } else {
                throw refusal;
            }
        }
    }

    private boolean hasAlternativeTo(Offer<BoundState> offer) {
        return lastStable.filter(cached -> !cached.hasValuesOf(offer.config())).isPresent();
    }

    /** A node responds to the rejection of a roll-out with the values that apply without that roll-out. */
    private Optional<Offer<BoundState>> awaitReplacement(Offer<BoundState> rejected) {
        if (rejected.version().isStable()) {
            return Optional.empty();
        }
        awaitResponse(requests.reportTimeout());
        return session.take();
    }

    /** Gives the program the last stable value. Returns false if there is none, or if the program refuses it. */
    private boolean fallBack(String action, String why) {
        if (lastStable.isEmpty()) {
            return false;
        }
        String what = "the cached revision " + lastStable.get().revision() + " of " + source.name();
        try {
            seen = lastStable.get();
            applyState(lastStable.get(), null);
            LOG.log(Level.WARNING, action + " " + what + ": " + why);
            return true;
        } catch (RuntimeException | Error refusal) {
            LOG.log(Level.WARNING, "cannot use " + what + ": " + reasons.of(refusal));
            return false;
        }
    }

    private void follow() {
        try {
            while (!current().isClosed()) {
                if (session.isOnTrial()
                        && !shared.getAndUpdate(now -> now.withChecking(true)).isChecking()) {
                    startThread("health", this::checkHealth);
                }
                boolean needsRecovery = isDirty || toRetry.isPresent();
                if (!needsRecovery) {
                    retryDelay = RETRY_DELAY_MIN;
                }
                if (!session.await(this::hasWork, needsRecovery ? retryDelay : InstanceSession.FOREVER)) {
                    recover();
                    continue;
                }
                Optional<Offer<BoundState>> offer = current().isClosed() ? Optional.empty() : session.take();
                if (offer.isPresent()) {
                    update(offer.get());
                } else if (current().mustRevert()) {
                    // The cluster is unreachable, or the program has refused what it got in place of the rejected
                    // value.
                    shared.updateAndGet(now -> now.withFailedLate(null));
                    standingRefusal = Optional.empty();
                    fallBack("reverting to", "the value of a roll-out was rejected");
                }
            }
        } catch (InterruptedException interrupted) {
            close();
        }
    }

    /** Offers the stable values again after a failed callback, and failing that, the last ones that the program accepted. */
    private void recover() {
        retryDelay = Collections.min(List.of(retryDelay.multipliedBy(2), RETRY_DELAY_MAX));
        toRetry.ifPresent(this::retry);
        if (isDirty) {
            BoundState refused = seen;
            fallBack("restoring", "the callback has failed");
            seen = refused;
        }
    }

    private void retry(Offer<BoundState> offer) {
        try {
            applyState(offer.config(), offer.version());
        } catch (RuntimeException | Error refusal) {
            LOG.log(Level.WARNING, "the callback for " + source.name() + " has failed again: " + reasons.of(refusal));
            return;
        }
        seen = offer.config();
        standingRefusal = Optional.empty();
        accept(offer);
    }

    private boolean hasWork() {
        BindingState<T> now = current();
        return now.isClosed() || session.hasOffer() || now.mustRevert() || (session.isOnTrial() && !now.isChecking());
    }

    private void update(Offer<BoundState> offer) {
        setExitHook(!offer.version().isStable());
        warnAbout(offer);
        if (hasVanished(offer)) {
            keepValues(offer);
            return;
        }
        BoundState previous = Objects.requireNonNull(seen);
        boolean isUpdate = source.isUpdate(previous, offer.config());
        seen = offer.config();
        if (!isUpdate && standingRefusal.isPresent()) {
            toRetry = toRetry.map(outdated -> offer);
            // A roll-out that does not concern this binding is not to blame.
            if (offer.version().isStable()) {
                session.rejected(offer.version(), standingRefusal.get());
            }
        } else if (!isUpdate && !isDirty && offer.config().hasValuesOf(applied().state())) {
            shared.updateAndGet(now -> now.withApplied(get(), applied().state(), offer.version()));
            accept(offer);
        } else {
            try {
                tryOut(offer);
            } catch (RuntimeException | Error refusal) {
                // It has been reported, and the previous value stays in use.
            }
        }
    }

    private void warnAbout(Offer<BoundState> offer) {
        List<String> previous = warnings;
        warnings = source.warnings(offer.config());
        if (!warnings.equals(previous)) {
            warnings.forEach(warning -> LOG.log(Level.WARNING, warning));
        }
    }

    private boolean hasVanished(Offer<BoundState> offer) {
        return lastStable.isPresent() && source.hasVanished(lastStable.get(), offer.config());
    }

    /** The program never sees the offer, so the next one is compared with what the program saw before it. */
    private void keepValues(Offer<BoundState> offer) {
        if (toRetry.isPresent()) {
            // Should these values come back, they get a new attempt.
            toRetry = Optional.empty();
            standingRefusal = Optional.empty();
        }
        ConfigVersion running = applied().version();
        if (running != null && !running.isStable() && offer.version().isStable()) {
            // The roll-out whose values the program has was reverted, and those values must not outlive it.
            standingRefusal = Optional.empty();
            fallBack("reverting to", source.whatVanished());
        } else {
            LOG.log(Level.WARNING, "keeping the values of " + source.name() + ": " + source.whatVanished());
        }
        session.rejected(offer.version(), source.whatVanished());
    }

    /** Gives the program an offer, and reports the result. Throws whatever the type or the program throws to refuse it. */
    private void tryOut(Offer<BoundState> offer) {
        retryDelay = RETRY_DELAY_MIN;
        seen = offer.config();
        standingRefusal = Optional.empty();
        ConfigVersion former =
                shared.getAndUpdate(now -> now.withInUse(offer.version())).inUse();
        try {
            applyState(offer.config(), offer.version());
        } catch (RuntimeException | Error refusal) {
            shared.updateAndGet(now -> now.withInUse(former));
            String reason = reasons.of(refusal);
            String message = "rejected revision " + offer.config().revision() + " of " + source.name() + ": " + reason;
            LOG.log(Level.WARNING, message, reasons.hasNoSecrets() ? refusal : null);
            standingRefusal = Optional.of(reason).filter(any -> offer.version().isStable());
            toRetry =
                    Optional.of(offer).filter(any -> isDirty && offer.version().isStable());
            session.rejected(offer.version(), reason);
            throw refusal;
        }
        accept(offer);
    }

    private void applyState(BoundState state, @Nullable ConfigVersion version) {
        if (!hasStarted() && starts.isPresent()) {
            cache.beginStart(Optional.of(state).filter(any -> isStable(version)))
                    .ifPresent(this::startAsBefore);
        }
        putIntoUse(state, version);
    }

    /** The current values follow as a change, so the program ends up like an instance that was never restarted. */
    private void startAsBefore(BoundState started) {
        String what = "the cached revision " + started.revision() + " of " + source.name();
        try {
            putIntoUse(started, null);
            LOG.log(Level.WARNING, "started with " + what + ", because the previous start had failed");
        } catch (RuntimeException refusal) {
            LOG.log(Level.WARNING, "cannot use " + what + ": " + reasons.of(refusal));
        }
    }

    /** @param version null for a cached state */
    private static boolean isStable(@Nullable ConfigVersion version) {
        return version == null || version.isStable();
    }

    private void putIntoUse(BoundState state, @Nullable ConfigVersion version) {
        reasons.protect(state.secrets());
        T value = source.bind(state, type);
        isDirty = true;
        callBack(value);
        isDirty = false;
        if (!hasStarted()) {
            starts.ifPresent(tracker -> tracker.started(state, isStable(version)));
        }
        shared.updateAndGet(now -> now.withApplied(value, state, version));
    }

    private void callBack(T value) {
        var returned = new CompletableFuture<Boolean>();
        CompletableFuture<Void> watchdog = returned.completeOnTimeout(
                        false, SLOW_CALLBACK.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(isInTime -> {
                    if (!isInTime) {
                        String reason = "the callback has not returned after " + SLOW_CALLBACK.toSeconds() + " s";
                        // The first callback may include the whole start of the program.
                        LOG.log(
                                hasStarted() ? Level.WARNING : Level.DEBUG,
                                "cannot update " + source.name() + ": " + reason);
                        session.delayed(reason);
                    }
                });
        try {
            apply.accept(value);
        } finally {
            returned.complete(true);
            watchdog.join();
            session.delayed("");
        }
    }

    /** Caches before it reports, so that a program restarts with at least the revision that the cluster shows as applied. */
    private void accept(Offer<BoundState> offer) {
        toRetry = Optional.empty();
        // A value that is still being rolled out may yet fail, so a restart must not fall back to it.
        if (offer.version().isStable()) {
            lastStable = Optional.of(offer.config());
            cache.store(offer.config());
        }
        session.accepted(
                offer.version(),
                starts.map(tracker ->
                                tracker.accepted(offer.config(), offer.version().isStable()))
                        .orElse(RestartNeed.NONE));
    }

    private boolean rejectLate(@Nullable ConfigVersion version, String reason) {
        if (version == null || version.isStable() || current().isClosed()) {
            return false;
        }
        LOG.log(Level.WARNING, "rejected the value of a roll-out for " + source.name() + ": " + reason);
        session.rejected(version, reason);
        try {
            session.await(() -> current().isClosed() || session.undelivered().isEmpty(), requests.reportTimeout());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        shared.updateAndGet(now -> now.withFailedLate(version));
        session.changed();
        return true;
    }

    private void checkHealth() {
        try {
            int failures = 0;
            while (session.isOnTrial()) {
                Applied<T> checked = applied();
                Optional<String> failure = healthFailure(checked.value());
                // A check may fail while the callback is putting the next value into use.
                failures = failure.isPresent() && checked.version() == current().inUse() ? failures + 1 : 0;
                if (checked.version() != null) {
                    session.checked(checked.version(), failure.isEmpty());
                }
                if (failures == FAILURES_TO_REJECT) {
                    failures = 0;
                    rejectLate(checked.version(), failure.orElseThrow());
                }
                boolean isFailing = failures > 0;
                session.await(() -> !session.isOnTrial() || (session.needsCheck() && !isFailing), CHECK_INTERVAL);
            }
        } catch (InterruptedException interrupted) {
            close();
        }
        shared.updateAndGet(now -> now.withChecking(false));
        session.changed();
    }

    private Optional<String> healthFailure(T value) {
        try {
            return healthChecks.stream().allMatch(check -> check.test(value))
                    ? Optional.empty()
                    : Optional.of("the health check failed");
        } catch (RuntimeException | Error failure) {
            return Optional.of(reasons.of(failure));
        }
    }
}
