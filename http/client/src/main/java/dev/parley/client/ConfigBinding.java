package dev.parley.client;

import dev.parley.client.config.BindingCache;
import dev.parley.client.config.BoundState;
import dev.parley.client.config.ReportLedger.Account;
import dev.parley.client.config.ReportLedger.Verdict;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A part of the configuration as a record that follows its changes. Get one from {@link AppClient#bind} or {@link ParleyClient#bind}. */
public final class ConfigBinding<T> implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ConfigBinding.class.getName());
    private static final long RETRY_AFTER_MILLIS = 1_000;
    private static final Duration CACHE_AFTER = Duration.ofSeconds(5);

    private final BindingSource source;
    private final Duration timeout;
    private final ConfigReports reports;
    private final Account account;
    private final BindingCache cache;
    private final Class<T> type;
    private final Consumer<? super T> apply;
    private final BindingTrials trials;

    private volatile @Nullable Applied<T> applied;
    private volatile boolean closed;
    private volatile Predicate<? super T> healthCheck = value -> true;

    /** Guards the remaining fields and the cache, and keeps the calls of {@link #apply} apart. */
    private final Object updates = new Object();

    /** The last accepted state that was part of no roll-out. */
    private Optional<BoundState> lastStable = Optional.empty();

    /** The last state that came from the cluster, even if the program rejected it. Null after a start without the cluster. */
    private @Nullable BoundState seen;

    /** The scopes whose changes the program currently rejects. */
    private final Set<String> rejectedScopes = new HashSet<>();

    private String rejectionReason = "";

    private record Applied<T>(T value, BoundState state) {}

    private ConfigBinding(
            BindingSource source,
            ClientSettings settings,
            ConfigReports reports,
            Class<T> type,
            Consumer<? super T> apply) {
        String subject = source.name() + " as " + type.getName();
        this.source = source;
        this.timeout = settings.timeout();
        this.reports = reports;
        this.account = reports.open(subject);
        this.cache = new BindingCache(settings.cache(), subject);
        this.type = type;
        this.apply = apply;
        this.trials = reports.trials(source.session(), new TrialSubject());
    }

    static <T> ConfigBinding<T> open(
            BindingSource source,
            ClientSettings settings,
            ConfigReports reports,
            Class<T> type,
            Consumer<? super T> apply) {
        var binding = new ConfigBinding<>(source, settings, reports, type, apply);
        try {
            synchronized (binding.updates) {
                binding.start();
            }
        } catch (RuntimeException | Error failure) {
            binding.close();
            reports.flush(binding.account);
            throw failure;
        }
        Thread follower = new Thread(binding::follow, "parley-config-" + source.name());
        follower.setDaemon(true);
        follower.start();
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
     * Sets a check that runs every two seconds while the binding has a value of an unfinished roll-out. A stage cannot end while the check
     * fails or hangs, and three failures in a row {@linkplain #reject reject} the value.
     *
     * @param check gets the current value on a thread of the binding; it fails by returning false or by throwing
     * @return this binding
     */
    public ConfigBinding<T> withHealthCheck(Predicate<? super T> check) {
        healthCheck = Objects.requireNonNull(check);
        return this;
    }

    /**
     * Rejects the values of the unfinished roll-outs that this binding has accepted. The call waits a few seconds at most for the cluster to
     * take the rejection. The program then gets the stable value back, on a thread of the binding.
     *
     * @return false if no roll-out is under way for this binding, in which case nothing happens
     */
    public boolean reject(String reason) {
        return trials.reject(reports.reasons().of(new IllegalStateException(reason)));
    }

    /** Ends the updates, and tells unfinished roll-outs that this is an orderly stop. The value stays. */
    @Override
    public void close() {
        account.close();
        closed = true;
        source.close();
        trials.close();
    }

    private Applied<T> applied() {
        return Objects.requireNonNull(applied);
    }

    private void start() {
        Optional<BoundState> cached = cache.load();
        lastStable = cached;
        BoundState current;
        try {
            current = source.read(cached.isPresent() ? Collections.min(List.of(CACHE_AFTER, timeout)) : timeout);
        } catch (ParleyException failure) {
            deleteCacheIfDenied(failure);
            if (!failure.isUnavailable() || !fallBackTo(cached, failure.getMessage())) {
                throw failure;
            }
            return;
        }
        Optional<String> earlierRejection = trials.begin(current.rollouts());
        if (earlierRejection.isPresent() && restoreStable(current, earlierRejection.get())) {
            settleRejected(current, current.scopes().keySet());
            return;
        }
        try {
            applyState(current);
        } catch (RuntimeException | Error refusal) {
            reject(current, suspects(current, cached), refusal);
            recordVerdicts(current, rejectedScopes);
            boolean recovered = fallBackTo(
                    cached.filter(state -> !state.fragments().equals(current.fragments())),
                    "the current revision was rejected");
            if (!recovered) {
                throw refusal;
            }
        }
        settle(current, current.scopes().keySet());
    }

    /** Returns the scopes to blame for a rejection: those that changed, or all of them if no change is known. */
    private static Set<String> suspects(BoundState rejected, Optional<BoundState> previous) {
        return previous.map(rejected::scopesChangedSince)
                .filter(changed -> !changed.isEmpty())
                .orElse(rejected.scopes().keySet());
    }

    private boolean fallBackTo(Optional<BoundState> cached, @Nullable String why) {
        if (cached.isEmpty()) {
            return false;
        }
        String what = "the cached revision " + cached.get().revision() + " of " + source.name();
        try {
            applyState(cached.get());
            LOG.log(Level.WARNING, "starting with " + what + ": " + why);
            return true;
        } catch (RuntimeException refusal) {
            LOG.log(
                    Level.WARNING,
                    "cannot use " + what + ": " + reports.reasons().of(refusal));
            return false;
        }
    }

    private void follow() {
        boolean connected = seen != null;
        boolean denied = false;
        while (!closed) {
            // While no node takes reports, none can change the configuration either, so there is nothing to miss.
            if (!reports.flush(account)) {
                Nodes.pause(RETRY_AFTER_MILLIS, false);
                continue;
            }
            synchronized (updates) {
                // A program that has refused its configuration is not running the values of any roll-out.
                if (rejectedScopes.isEmpty()) {
                    trials.settle();
                }
            }
            try {
                Optional<BoundState> next = connected ? source.awaitChange() : Optional.of(source.read(timeout));
                connected = true;
                next.ifPresent(this::offer);
            } catch (ParleyException failure) {
                deleteCacheIfDenied(failure);
                if (!closed && (connected || (failure.isDenied() && !denied))) {
                    LOG.log(Level.WARNING, "cannot watch " + source.name() + " for changes: " + failure.getMessage());
                }
                connected = false;
                denied = failure.isDenied();
                Nodes.pause(closed ? 0 : RETRY_AFTER_MILLIS, false);
            }
        }
        reports.flush(account);
    }

    private void offer(BoundState next) {
        synchronized (updates) {
            Optional<String> earlierRejection = trials.begin(next.rollouts());
            if (closed) {
                return;
            }
            if (earlierRejection.isEmpty()) {
                update(next);
            } else if (restoreStable(next, earlierRejection.get())) {
                settleRejected(next, next.scopes().keySet());
            }
        }
    }

    /**
     * Gives the program the stable value in place of a state that contains a rejected roll-out.
     *
     * @return false if the stable value is unknown or the program refuses it
     */
    private boolean restoreStable(BoundState rejected, String reason) {
        try {
            BoundState stable = readStable();
            if (applied == null || !applied().state().fragments().equals(stable.fragments())) {
                LOG.log(Level.WARNING, "using the stable value of " + source.name() + ": " + reason);
                applyState(stable);
            } else {
                applied = new Applied<>(applied().value(), stable);
            }
            if (rejectedScopes.isEmpty()) {
                rejectedScopes.addAll(rejected.scopesChangedSince(stable));
            }
            rejectionReason = reason;
            return true;
        } catch (RuntimeException | Error failure) {
            LOG.log(
                    Level.WARNING,
                    "cannot restore the stable value of " + source.name() + ": "
                            + reports.reasons().of(failure));
            return false;
        }
    }

    private BoundState readStable() {
        try {
            return source.readStable(Collections.min(List.of(CACHE_AFTER, timeout)));
        } catch (ParleyException failure) {
            return lastStable.orElseThrow(() -> failure);
        }
    }

    private void update(BoundState next) {
        BoundState previous = seen == null ? applied().state() : seen;
        Set<String> toReport = new HashSet<>(next.scopesChangedSince(previous));
        if (seen == null) {
            toReport.addAll(next.scopes().keySet());
        }
        // A rejected value gets another chance when its roll-out ends, even if the next one brings it back at once.
        boolean isRetry = !rejectedScopes.isEmpty() && !next.rollouts().containsAll(previous.rollouts());
        if (isRetry
                && !source.isUpdate(previous, next)
                && next.fragments().equals(applied().state().fragments())) {
            toReport.addAll(rejectedScopes);
            rejectedScopes.clear();
        } else if (isRetry || source.isUpdate(previous, next)) {
            try {
                applyState(next);
                toReport.addAll(rejectedScopes);
                rejectedScopes.clear();
            } catch (RuntimeException | Error refusal) {
                Set<String> suspects = suspects(next, Optional.of(previous));
                reject(next, suspects, refusal);
                toReport.addAll(suspects);
            }
        }
        settle(next, toReport);
    }

    /** Gives a state to the program. Throws whatever the type or the program throws to refuse it. */
    private void applyState(BoundState state) {
        reports.reasons().protect(state.secrets());
        T value = source.binder().bind(state.fragments(), type);
        apply.accept(value);
        applied = new Applied<>(value, state);
    }

    private void reject(BoundState state, Set<String> scopes, Throwable refusal) {
        rejectedScopes.addAll(scopes);
        rejectionReason = reports.reasons().of(refusal);
        String message = "rejected revision " + state.revision() + " of " + source.name() + ": " + rejectionReason;
        LOG.log(Level.WARNING, message, reports.reasons().hasNoSecrets() ? refusal : null);
    }

    /** Caches before it reports, so that a program restarts with at least the revision that the cluster shows as applied. */
    private void settle(BoundState state, Set<String> toReport) {
        // An unchanged value is cached with the newer versions of its layers, so that a later start blames only later
        // changes.
        cacheIfStable(
                state.fragments().equals(applied().state().fragments())
                        ? state
                        : applied().state());
        recordVerdicts(state, toReport);
        seen = state;
    }

    /** Rejecting a scope rejects every roll-out in it, so the scopes are not reported while an innocent roll-out is under way. */
    private void settleRejected(BoundState state, Set<String> toReport) {
        settle(state, trials.rejectsAll() ? toReport : Set.of());
    }

    /** A value that is still being rolled out may yet fail, so a restart must not fall back to it. */
    private void cacheIfStable(BoundState state) {
        if (state.rollouts().isEmpty()) {
            lastStable = Optional.of(state);
            cache.store(state);
        }
    }

    private void recordVerdicts(BoundState state, Set<String> scopes) {
        for (String scope : scopes) {
            Optional<String> rejection =
                    rejectedScopes.contains(scope) ? Optional.of(rejectionReason) : Optional.empty();
            account.record(scope, new Verdict(state.revision(), state.scopes().getOrDefault(scope, ""), rejection));
        }
    }

    /** A program whose access was revoked must not get its old configuration back by starting during an outage. */
    private void deleteCacheIfDenied(ParleyException failure) {
        if (failure.isDenied()) {
            synchronized (updates) {
                cache.delete();
            }
        }
    }

    private final class TrialSubject implements BindingTrials.Subject {
        @Override
        public Optional<String> checkHealth() {
            try {
                return healthCheck.test(get()) ? Optional.empty() : Optional.of("the health check failed");
            } catch (RuntimeException | Error failure) {
                return Optional.of(reports.reasons().of(failure));
            }
        }

        @Override
        public void rejected(long rollout, String reason) {
            synchronized (updates) {
                BoundState current = seen;
                if (closed || current == null || !applied().state().rollouts().contains(rollout)) {
                    return;
                }
                if (current.rollouts().contains(rollout) && restoreStable(current, reason)) {
                    settleRejected(current, rejectedScopes);
                }
            }
            reports.flush(account);
        }

        /** A watch has no event for the end of a roll-out whose value the client has already. */
        @Override
        public void finished(long rollout) {
            synchronized (updates) {
                if (!closed && applied != null && applied().state().rollouts().contains(rollout)) {
                    applied = new Applied<>(get(), applied().state().withoutRollout(rollout));
                    cacheIfStable(applied().state());
                }
            }
        }
    }
}
