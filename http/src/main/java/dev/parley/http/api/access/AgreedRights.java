package dev.parley.http.api.access;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Rights;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.Locks;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The rights that the cluster agreed on, as this node has applied them. What was looked up is remembered until one changes. Any thread. */
final class AgreedRights implements AutoCloseable {
    /** Also how long at most a token that has expired goes on with an answer that lasts. */
    private static final Duration FOLLOWED_FOR = Duration.ofMinutes(1);

    /** While this node cannot follow the cluster, the last rights that it knew decide, for so long. */
    private static final Duration KNOWN_FOR = Duration.ofHours(1);

    private static final Executor AGAIN = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private static final int TOKENS_REMEMBERED_MAX = 10_000;

    /** Rights as of one moment, with what was looked up since. */
    private record Known(
            Access.State state,
            Map<String, Rights> rights,
            Map<String, String> passwordHashes,
            Map<String, Access.Token> tokens) {
        static Known of(Access.State state) {
            return new Known(state, new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }
    }

    private final Replica replica;
    private final LongSupplier nanos;
    private volatile Optional<Known> known = Optional.empty();

    /** Until this node has followed the cluster once, it does not know how old its rights are. */
    private volatile long currentNanos;

    private volatile boolean closed;

    AgreedRights(Replica replica, LongSupplier nanos) {
        this.replica = replica;
        this.nanos = nanos;
        this.currentNanos = nanos.getAsLong() - KNOWN_FOR.toNanos() - 1;
    }

    /** @param checked runs after each change, and at least once a minute */
    void follow(Runnable checked) {
        awaitChange(0, checked);
    }

    private void awaitChange(long since, Runnable checked) {
        if (!closed) {
            replica.awaitFirstChange(Keyspace.ACCESS, KeyRange.ALL, since, FOLLOWED_FOR, change -> {
                long seen = refresh().orElse(since);
                checked.run();
                if (change.found()) {
                    awaitChange(seen, checked);
                } else {
                    AGAIN.execute(() -> awaitChange(seen, checked)); // a replica that has ended answers at once
                }
            });
        }
    }

    /** @return the revision of the rights that count now; empty while there is no state */
    Optional<Long> refresh() {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (StateView view = newest.get()) {
            Access.State state = Access.state(view);
            if (known.filter(before -> before.state().equals(state)).isEmpty()) {
                known = Optional.of(Known.of(state));
            }
            areCurrent();
            return Optional.of(view.position().revision());
        }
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

    /** {@link Mode#OFF} while this node has no state, because then there is nothing to be had. */
    Mode mode() {
        Optional<Known> now = known();
        return now.isPresent() ? now.get().state().mode() : Mode.OFF;
    }

    /** Whether this is the mode of the cluster; false while this node has no state. */
    boolean are(Mode mode) {
        Optional<Known> now = known();
        return now.isPresent() && now.get().state().mode() == mode;
    }

    /** Whether this node knows, or knew within the last hour, what the cluster has agreed on. */
    boolean areCurrent() {
        long now = nanos.getAsLong();
        if (replica.status().ready()) {
            currentNanos = now;
        }
        return now - currentNanos <= KNOWN_FOR.toNanos();
    }

    Rights of(String user) {
        Optional<Known> now = known();
        if (now.isEmpty()) {
            return Rights.NONE;
        }
        Rights remembered = now.get().rights().get(user);
        return remembered != null
                ? remembered
                : now.get().rights().computeIfAbsent(user, asked -> look((view, revision) ->
                                Optional.of(Access.rights(view, asked, revision)))
                        .orElse(Rights.NONE));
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

    /** What was shown and found right since the rights have changed. */
    Optional<Access.Token> remembered(String shown) {
        Optional<Known> now = known();
        return Optional.ofNullable(now.isPresent() ? now.get().tokens().get(shown) : null);
    }

    /** @param isRight whether the secret that was shown belongs to the token with this id */
    Optional<Access.Token> token(String shown, String id, Predicate<Access.Token> isRight) {
        Optional<Known> now = known();
        if (now.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Access.Token> remembered = now.get().tokens();
        Optional<Access.Token> token =
                look((view, revision) -> Access.token(view, id, revision)).filter(isRight);
        if (remembered.size() < TOKENS_REMEMBERED_MAX) {
            token.ifPresent(found -> remembered.put(shown, found));
        }
        return token;
    }

    boolean isUser(String name) {
        return look((view, revision) -> Access.user(view, name, revision)).isPresent();
    }

    Optional<Access.Token> token(String id) {
        return look((view, revision) -> Access.token(view, id, revision));
    }

    /** The user who registered a process, while this placement of it may run. */
    Optional<String> userOf(ProcessToken token) {
        Fence placement = new Fence("process", token.process(), token.placement());
        return look((view, revision) -> Locks.isHeld(view, placement)
                ? Access.ownerOf(view, AccessKind.PROCESS, token.process())
                : Optional.empty());
    }

    private <T> Optional<T> look(BiFunction<StateView, Long, Optional<T>> find) {
        Optional<StateView> newest = replica.view();
        if (newest.isEmpty()) {
            return Optional.empty();
        }
        try (StateView view = newest.get()) {
            return find.apply(view, view.position().revision());
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
