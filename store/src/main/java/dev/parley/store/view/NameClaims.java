package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Asks;
import dev.parley.store.data.Lock;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import dev.parley.store.data.LockName.Kind;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * All who hold one name or wait for it: as a lock, as a semaphore, as an election and as a process.
 *
 * <p>A name is held as one kind at a time. Each kind keeps its own queue, and the queues are served as one, in the {@linkplain Asks order
 * of asking}. Nobody overtakes a request that has to wait, so neither kind can starve another. A {@linkplain ProcessClaim process} takes
 * its turn in that order too. The requests of its own program are exempt from the process, but not from other holders.
 *
 * <p>Below format level 28, the kinds know nothing of each other. Holders of several kinds can therefore remain from that time. They
 * continue, and a kind gets no further holder until the others have none.
 */
public final class NameClaims {
    /** A waiter, and the kind for which it waits. */
    public record Next(Kind kind, Waiter waiter) {}

    private final Map<Kind, Lock> locks;

    /** Read on demand, because a release without waiters does not depend on it. */
    private final Supplier<ProcessClaim> process;

    private NameClaims(Map<Kind, Lock> locks, Supplier<ProcessClaim> process) {
        this.locks = locks;
        this.process = process;
    }

    /** Whether the kinds of this name exclude each other. */
    public static boolean hasOneHolder(String name, int formatLevel) {
        return formatLevel >= EntryCodec.LEVEL_OF_ONE_HOLDER && !name.startsWith(LockName.RESTARTS);
    }

    /** Of all kinds, whatever the format level is. */
    public static NameClaims of(MapView view, String name) {
        Map<Kind, Lock> locks = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            Locks.find(view, kind, name).ifPresent(lock -> locks.put(kind, lock));
        }
        return new NameClaims(locks, () -> ProcessClaim.of(view, name));
    }

    /** Those that concern a request for this lock at a format level. */
    public static NameClaims around(MapView view, LockName name, int formatLevel) {
        if (hasOneHolder(name.name(), formatLevel)) {
            return of(view, name.name());
        }
        Map<Kind, Lock> locks = new EnumMap<>(Kind.class);
        Locks.find(view, name).ifPresent(lock -> locks.put(name.kind(), lock));
        return new NameClaims(locks, () -> ProcessClaim.NONE);
    }

    /** As the other, at the format level of the view. */
    public static NameClaims around(MapView view, LockName name) {
        return around(view, name, ClusterState.formatLevel(view));
    }

    /**
     * The kind whose holders keep an instance of a process from being placed. The lock of a former instance counts like any other, unless
     * the process still has an instance that could be its holder.
     */
    public static Optional<Kind> obstacleTo(
            MapView view, Process process, List<Placement> placements, int formatLevel) {
        if (!hasOneHolder(process.name(), formatLevel)
                || placements.stream().anyMatch(placement -> placement.isOf(process) && placement.isActive(view))) {
            return Optional.empty();
        }
        return of(view, process.name()).heldKinds().stream().findFirst();
    }

    public Optional<Lock> lock(Kind kind) {
        return Optional.ofNullable(locks.get(kind));
    }

    public NameClaims with(Kind kind, Lock lock) {
        Map<Kind, Lock> changed = new EnumMap<>(locks);
        changed.put(kind, lock);
        return new NameClaims(changed, process);
    }

    /** The same, for many questions during which the process does not change. */
    public NameClaims withProcessRead() {
        ProcessClaim read = process.get();
        return new NameClaims(locks, () -> read);
    }

    public boolean hasWaiters() {
        for (Lock lock : locks.values()) {
            if (!lock.waiters().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a new request can be granted at once. */
    public boolean isFreeFor(Kind kind, int permits, boolean exempt) {
        long ask = Asks.newcomer(exempt);
        boolean hasToQueue = hasWaiters()
                && first().filter(ahead -> Asks.ORDER.compare(ahead.waiter().ask(), ask) < 0)
                        .isPresent();
        return !hasToQueue && admits(kind, permits, ask);
    }

    /** The waiter to be served now. */
    public Optional<Next> next() {
        return first().filter(next -> admits(
                next.kind(), next.waiter().claim().permits(), next.waiter().ask()));
    }

    private Optional<Next> first() {
        return locks.entrySet().stream()
                .flatMap(entry -> entry.getValue().first().map(waiter -> new Next(entry.getKey(), waiter)).stream())
                .min(Comparator.comparing(next -> next.waiter().ask(), Asks.ORDER));
    }

    private boolean admits(Kind kind, int permits, long ask) {
        for (Map.Entry<Kind, Lock> entry : locks.entrySet()) {
            Lock lock = entry.getValue();
            if (entry.getKey() == kind ? permits > lock.free() : !lock.holders().isEmpty()) {
                return false;
            }
        }
        return Asks.isExempt(ask) || !process.get().precedes(Asks.turn(ask));
    }

    /** The other kind that holds the name against a request for this kind, as fences write it. Empty if there is none. */
    public String heldAs(Kind kind, boolean exempt) {
        List<Kind> held = heldKinds();
        ProcessClaim.State state =
                exempt ? ProcessClaim.State.NONE : process.get().state();
        if (state == ProcessClaim.State.PLACED || (state == ProcessClaim.State.WAITING && held.isEmpty())) {
            return Processes.FENCE;
        }
        return held.stream()
                .filter(other -> other != kind)
                .findFirst()
                .map(Kind::text)
                .orElse("");
    }

    private List<Kind> heldKinds() {
        return locks.entrySet().stream()
                .filter(entry -> !entry.getValue().holders().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }
}
