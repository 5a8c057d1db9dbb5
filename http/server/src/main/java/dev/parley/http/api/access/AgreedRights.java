package dev.parley.http.api.access;

import dev.parley.store.access.Rights;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.Submission;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Mutex;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.InstanceUsers;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The rights that the cluster agreed on, as this node has applied them. What was looked up is remembered until one changes. Any thread. */
final class AgreedRights implements AutoCloseable {
    private static final Duration FOLLOWED_FOR = Duration.ofMinutes(1);

    /** While this node cannot follow the cluster, the last rights that it knew decide, for so long. */
    private static final Duration KNOWN_FOR = Duration.ofHours(1);

    private static final Duration CATCH_UP_MAX = Duration.ofSeconds(1);

    private static final Executor AGAIN = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    /** Rights as of one moment, with what was looked up since. */
    private record Known(
            Access.State state,
            Map<String, Rights> rights,
            Map<String, String> passwordHashes,
            Set<String> certificateUsers,
            ProofCache proofs,
            List<TrustedIssuer> issuers,
            AtomicReference<@Nullable Map<String, UserBinding.Workload>> workloads) {
        static Known of(Access.State state, List<TrustedIssuer> issuers) {
            return new Known(
                    state,
                    new ConcurrentHashMap<>(),
                    new ConcurrentHashMap<>(),
                    ConcurrentHashMap.newKeySet(),
                    new ProofCache(),
                    issuers,
                    new AtomicReference<>());
        }
    }

    private final Mutex lock = new Mutex();
    private final Replica replica;
    private final LongSupplier nanos;
    private final EnforcementMark mark;
    private volatile Optional<Known> known = Optional.empty();

    /** Until this node has followed the cluster once, it does not know how old its rights are. */
    private volatile boolean hasFollowed;

    /** When it was last seen to follow. */
    private volatile long currentNanos;

    private volatile boolean closed;

    AgreedRights(Replica replica, LongSupplier nanos, EnforcementMark mark) {
        this.replica = replica;
        this.nanos = nanos;
        this.mark = mark;
    }

    /** @param checked runs after each change, and at least once a minute */
    void follow(Runnable checked) {
        awaitChange(0, checked);
    }

    private void awaitChange(long since, Runnable checked) {
        if (!closed) {
            replica.awaitFirstChange(Keyspace.ACCESS, KeyRange.ALL, since, FOLLOWED_FOR, change -> {
                long seen;
                try {
                    seen = refresh().orElse(since);
                    checked.run();
                } catch (DamagedTables reported) {
                    // Giving up here would freeze the rights, even after the tables have been replaced.
                    AGAIN.execute(() -> awaitChange(since, checked));
                    return;
                }
                if (change.found()) {
                    awaitChange(seen, checked);
                } else {
                    AGAIN.execute(() -> awaitChange(seen, checked)); // a replica that has ended answers at once
                }
            });
        }
    }

    /**
     * Reads the newest state. One thread at a time does, or a slow one would bring back rights that were withdrawn.
     *
     * @return the revision of the rights that count now; empty while there is no state
     */
    Optional<Long> refresh() {
        return lock.get(() -> Turns.exempt(this::readNewest));
    }

    private Optional<Long> readNewest() {
        boolean follows = replica.isCaughtUp(); // first, so that it holds for the state that is read
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (StateView view = newest.get()) {
            Access.State state = Access.state(view);
            if (known.filter(before -> before.state().equals(state)).isEmpty()) {
                known = Optional.of(Known.of(state, issuersIn(view)));
            }
            if (follows) {
                currentNanos = nanos.getAsLong();
                hasFollowed = true;
            }
            if (hasFollowed || state.mode() == Mode.ENFORCE) {
                mark.set(state.mode() == Mode.ENFORCE);
            }
            if (hasFollowed && !closed) {
                mark.setInDoubt(state.since() > 0);
            }
            return Optional.of(view.position().revision());
        }
    }

    /**
     * Waits briefly until this node has applied what the cluster has agreed on.
     *
     * @return false if the node is cut off or too far behind, and keeps the rights that it knows
     */
    boolean catchUp() {
        if (replica.status().accepting()
                && replica.readLinearizable(0, CATCH_UP_MAX) instanceof Replica.Reading.Ready ready) {
            ready.close();
            refresh();
            return true;
        }
        return false;
    }

    /** Parses the keys of only those issuers that have changed. */
    private List<TrustedIssuer> issuersIn(StateView view) {
        List<TrustedIssuer> former = known.map(Known::issuers).orElse(List.of());
        return Access.issuers(view, view.position().revision()).stream()
                .map(entry -> former.stream()
                        .filter(issuer -> issuer.entry().equals(entry))
                        .findFirst()
                        .orElseGet(() -> new TrustedIssuer(entry)))
                .toList();
    }

    /** Another node says that rights are enforced. That counts until this one has followed the cluster, and knows it itself. */
    void presumeEnforced() {
        lock.run(() -> {
            refresh();
            if (!hasFollowed) {
                mark.set(true);
            }
        });
    }

    private boolean arePresumedEnforced() {
        return !hasFollowed && (mark.isSet() || mark.isInDoubt()) && !areCurrent();
    }

    private Optional<Known> known() {
        if (known.isEmpty()) {
            refresh();
        }
        return known;
    }

    /** Another object whenever a right, a user or the mode has changed. */
    Object basis() {
        Optional<Known> now = known();
        return now.isPresent() ? now.get() : this;
    }

    /** {@link Mode#OFF} while this node has no state, and has not heard that rights are enforced. */
    Mode mode() {
        if (arePresumedEnforced()) {
            return Mode.ENFORCE;
        }
        Optional<Known> now = known();
        return now.isPresent() ? now.get().state().mode() : Mode.OFF;
    }

    /** Whether this is the mode of the cluster; false while this node knows nothing of it. */
    boolean are(Mode mode) {
        if (arePresumedEnforced()) {
            return mode == Mode.ENFORCE;
        }
        Optional<Known> now = known();
        return now.isPresent() && now.get().state().mode() == mode;
    }

    /** Whether this node knows, or knew within the last hour, what the cluster has agreed on. */
    boolean areCurrent() {
        boolean follows = replica.isCaughtUp();
        if (follows && !hasFollowed) {
            refresh();
        }
        return hasFollowed && (follows || nanos.getAsLong() - currentNanos <= KNOWN_FOR.toNanos());
    }

    Rights of(String user) {
        Optional<Known> now = known();
        if (now.isEmpty()) {
            return user.equals(Submission.OPERATOR) ? Rights.ALL : Rights.NONE;
        }
        Rights remembered = now.get().rights().get(user);
        if (remembered != null) {
            return remembered;
        }
        // With computeIfAbsent, a stalled read would hold a lock of the map.
        Rights read = look((view, revision) -> Optional.of(Access.rights(view, user, revision)))
                .orElse(Rights.NONE);
        now.get().rights().put(user, read);
        return read;
    }

    /** By bcrypt; empty for a user without a password, and for an unknown one. */
    String passwordHash(String user) {
        Optional<Known> now = known();
        if (now.isEmpty()) {
            return "";
        }
        String remembered = now.get().passwordHashes().get(user);
        if (remembered != null) {
            return remembered;
        }
        Optional<String> hash =
                look((view, revision) -> Access.user(view, user, revision)).map(Access.User::passwordHash);
        hash.ifPresent(found -> now.get().passwordHashes().put(user, found)); // as many as there are users
        return hash.orElse("");
    }

    /** What tokens were found to prove since the rights last changed, by the text that was shown. Take it before looking a token up. */
    ProofCache proofs() {
        Optional<Known> now = known();
        return now.isPresent() ? now.get().proofs() : new ProofCache();
    }

    List<TrustedIssuer> issuers() {
        Optional<Known> now = known();
        return now.isPresent() ? now.get().issuers() : List.of();
    }

    /** The users that are matched by claims, in the order of their names. */
    Map<String, UserBinding.Workload> workloads() {
        return known().map(now -> now.workloads()
                        .updateAndGet(loaded -> loaded != null
                                ? loaded
                                : look(AgreedRights::workloadsIn).orElse(null)))
                .orElse(Map.of());
    }

    private static Optional<Map<String, UserBinding.Workload>> workloadsIn(StateView view, long revision) {
        Map<String, UserBinding.Workload> workloads = new LinkedHashMap<>();
        for (Access.User user : Access.users(view, revision)) {
            if (user.binding() instanceof UserBinding.Workload workload) {
                workloads.put(user.name(), workload);
            }
        }
        return Optional.of(workloads);
    }

    boolean isUser(String name) {
        return look((view, revision) -> Access.user(view, name, revision)).isPresent();
    }

    /** With a certificate, a person could keep the roles of the last sign-in after the issuer has withdrawn them. */
    boolean mayUseCertificate(String name) {
        Optional<Known> now = known();
        if (remembersCertificateOf(name)) {
            return true;
        }
        boolean may = look((view, revision) -> Access.user(view, name, revision))
                .filter(user -> !(user.binding() instanceof UserBinding.Person))
                .isPresent();
        if (may) {
            now.ifPresent(current -> current.certificateUsers().add(name));
        }
        return may;
    }

    boolean remembersCertificateOf(String user) {
        return known.filter(now -> now.certificateUsers().contains(user)).isPresent();
    }

    /** Whether this user's permissions can be checked without reading the tables. */
    boolean remembersRightsOf(String user) {
        return known.filter(
                        now -> now.state().mode() == Mode.OFF || now.rights().containsKey(user))
                .isPresent();
    }

    Optional<Access.Token> token(String id) {
        return look((view, revision) -> Access.token(view, id, revision));
    }

    /** The user as whom an instance acts, while that instance may run. */
    Optional<String> userOf(ProcessToken token) {
        return look((view, revision) -> Locks.isHeld(view, token.fence())
                ? InstanceUsers.of(view, token.process(), token.placement())
                : Optional.empty());
    }

    private <T> Optional<T> look(BiFunction<StateView, Long, Optional<T>> find) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (StateView view = newest.get()) {
            return Turns.exempt(() -> find.apply(view, view.position().revision())); // renewals are authenticated, too
        }
    }

    @Override
    public void close() {
        lock.run(() -> {
            if (!closed && hasFollowed && refresh().isPresent()) {
                mark.setInDoubt(false);
            }
            closed = true;
        });
    }
}
