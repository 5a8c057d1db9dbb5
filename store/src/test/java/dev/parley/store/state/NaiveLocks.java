package dev.parley.store.state;

import dev.parley.store.command.Command;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Asks;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Lock.Claim;
import dev.parley.store.data.Lock.Holder;
import dev.parley.store.data.Lock.Waiter;
import dev.parley.store.data.LockName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What locks should do, in the plainest words: one list of everybody who ever asked and did not leave, in the order in
 * which they asked; after each command whoever is first in it without a grant is served, if there is room. Slow, and
 * therefore the judge.
 */
final class NaiveLocks {
    /** @param token 0 while it waits */
    private record Entry(LockName lock, Claim claim, int limit, long ask, long token, Bytes value) {
        boolean isOf(LockName name, long lease, String owner) {
            return lock.equals(name) && claim.lease() == lease && claim.owner().equals(owner);
        }

        boolean waits() {
            return token == 0;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    /** Leases that exist, and whether they were made for one claim. */
    final Map<Long, Boolean> leases = new TreeMap<>();

    /** Whether a name is held as one kind at a time. */
    boolean oneHolder;

    long revision;
    private long asks;

    List<Holder> holders(LockName name) {
        return entries.stream()
                .filter(entry -> entry.lock().equals(name) && !entry.waits())
                .map(entry -> new Holder(entry.token(), entry.ask(), entry.claim(), entry.value()))
                .sorted(Comparator.comparingLong(Holder::token))
                .toList();
    }

    List<Waiter> waiters(LockName name) {
        return entries.stream()
                .filter(entry -> entry.lock().equals(name) && entry.waits())
                .map(entry -> new Waiter(entry.ask(), entry.claim()))
                .toList();
    }

    private int taken(LockName name) {
        return holders(name).stream()
                .mapToInt(holder -> holder.claim().permits())
                .sum();
    }

    private Stream<Entry> rivals(LockName name) {
        return entries.stream()
                .filter(entry -> oneHolder
                        ? entry.lock().name().equals(name.name())
                        : entry.lock().equals(name));
    }

    private String heldAs(LockName name) {
        return rivals(name)
                .filter(entry -> !entry.waits() && !entry.lock().equals(name))
                .map(entry -> entry.lock().kind())
                .min(Comparator.naturalOrder())
                .map(LockName.Kind::text)
                .orElse("");
    }

    Outcome run(Command command) {
        return switch (command) {
            case LeaseCommand.GrantLease grant -> {
                leases.put(++revision, false);
                yield new Outcome.LeaseGranted(revision, grant.ttl());
            }
            case LeaseCommand.RevokeLease revoke -> revoke(revoke.lease());
            case LockCommand.Acquire acquire -> acquire(acquire);
            case LockCommand.Release release -> {
                List<Entry> held = entries.stream()
                        .filter(entry -> entry.lock().equals(release.lock()) && entry.token() == release.token())
                        .toList();
                yield held.isEmpty()
                        ? new Outcome.NotHolder(release.lock(), release.token())
                        : release(held.getFirst());
            }
            case LockCommand.Abandon abandon -> abandon(abandon);
            default -> throw new IllegalArgumentException("not in this model: " + command);
        };
    }

    private Outcome revoke(long lease) {
        if (leases.remove(lease) == null) {
            return new Outcome.LeaseUnknown(lease);
        }
        long ended = ++revision;
        // A lease holds and awaits its claims in the order of their names.
        List<LockName> freed = entries.stream()
                .filter(entry -> entry.claim().lease() == lease)
                .map(Entry::lock)
                .sorted(Comparator.comparing(LockName::toString))
                .toList();
        entries.removeIf(entry -> entry.claim().lease() == lease);
        freed.forEach(this::serve);
        return new Outcome.LeaseEnded(ended, 0);
    }

    private Outcome acquire(LockCommand.Acquire acquire) {
        LockName name = acquire.lock();
        boolean own = acquire.lease() instanceof Command.LeaseChoice.Own;
        long lease = acquire.lease() instanceof Command.LeaseChoice.Existing(long id) ? id : revision + 1;
        if (!own && !leases.containsKey(lease)) {
            return new Outcome.LeaseNotFound(lease);
        }
        int limit = entries.stream()
                .filter(entry -> entry.lock().equals(name))
                .mapToInt(Entry::limit)
                .findFirst()
                .orElse(acquire.limit());
        if (limit != acquire.limit()) {
            return new Outcome.LimitDiffers(name, limit);
        }
        for (Entry entry : entries) {
            if (entry.isOf(name, lease, acquire.owner())) {
                return askAgain(acquire, entry);
            }
        }
        Claim claim = new Claim(lease, acquire.owner(), acquire.permits());
        boolean free = rivals(name).noneMatch(Entry::waits)
                && heldAs(name).isEmpty()
                && taken(name) + acquire.permits() <= limit;
        if (!free && !acquire.queue()) {
            return held(name);
        }
        if (own) {
            leases.put(lease, true);
        }
        if (free) {
            Entry entry = new Entry(name, claim, limit, 0, ++revision, acquire.value());
            entries.add(entry);
            return new Outcome.LockGranted(name, new Holder(revision, 0, claim, acquire.value()), true);
        }
        revision += own ? 1 : 0;
        entries.add(new Entry(name, claim, limit, ++asks, 0, acquire.value()));
        return new Outcome.LockQueued(name, new Waiter(asks, claim));
    }

    private Outcome askAgain(LockCommand.Acquire acquire, Entry entry) {
        if (entry.claim().permits() != acquire.permits() || entry.waits() && !acquire.queue()) {
            return held(acquire.lock());
        }
        if (!entry.waits()) {
            Entry taken = new Entry(entry.lock(), entry.claim(), entry.limit(), 0, entry.token(), entry.value());
            entries.set(entries.indexOf(entry), taken);
            Holder holder = new Holder(taken.token(), 0, taken.claim(), taken.value());
            return new Outcome.LockGranted(acquire.lock(), holder, false);
        }
        long ask = oneHolder ? Asks.successor(entry.ask(), false) : ++asks;
        Entry renewed = new Entry(entry.lock(), entry.claim(), entry.limit(), ask, 0, entry.value());
        entries.set(entries.indexOf(entry), renewed);
        return new Outcome.LockQueued(acquire.lock(), new Waiter(ask, entry.claim()));
    }

    private Outcome held(LockName name) {
        return new Outcome.LockHeld(holders(name), waiters(name), heldAs(name));
    }

    private Outcome abandon(LockCommand.Abandon abandon) {
        for (Entry entry : List.copyOf(entries)) {
            if (entry.isOf(abandon.lock(), abandon.lease(), abandon.owner()) && entry.ask() == abandon.ask()) {
                if (entry.waits()) {
                    release(entry);
                    break;
                }
                return abandon.release()
                        ? release(entry)
                        : new Outcome.LockGranted(
                                abandon.lock(),
                                new Holder(entry.token(), entry.ask(), entry.claim(), entry.value()),
                                true);
            }
        }
        return new Outcome.LockAbandoned(holders(abandon.lock()), waiters(abandon.lock()), heldAs(abandon.lock()));
    }

    private Outcome release(Entry entry) {
        entries.remove(entry);
        boolean leaseEnds = leases.getOrDefault(entry.claim().lease(), false)
                && entries.stream()
                        .noneMatch(
                                other -> other.claim().lease() == entry.claim().lease());
        if (leaseEnds) {
            leases.remove(entry.claim().lease());
        }
        revision += leaseEnds || !entry.waits() ? 1 : 0;
        long released = revision;
        serve(entry.lock());
        return new Outcome.LockReleased(released);
    }

    private void serve(LockName name) {
        for (Optional<Entry> first = firstWaiter(name); first.isPresent(); first = firstWaiter(name)) {
            Entry entry = first.get();
            if (!heldAs(entry.lock()).isEmpty()
                    || taken(entry.lock()) + entry.claim().permits() > entry.limit()) {
                return;
            }
            entries.set(
                    entries.indexOf(entry),
                    new Entry(entry.lock(), entry.claim(), entry.limit(), entry.ask(), ++revision, entry.value()));
        }
    }

    /** A place that was taken over before the upgrade competes with other kinds as of that takeover. */
    private Optional<Entry> firstWaiter(LockName name) {
        Map<LockName, Entry> heads = new HashMap<>();
        rivals(name).filter(Entry::waits).forEach(entry -> heads.putIfAbsent(entry.lock(), entry));
        return heads.values().stream().min(Comparator.comparingLong(entry -> Asks.turn(entry.ask())));
    }
}
