package dev.parley.store.data;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * How much each user holds of one limit, in a node's memory. Every limit that evicts asks such an account for its {@linkplain #largest
 * largest holder}. The account has an entry only while a user holds something, so the limit bounds the account too. Thread-safe.
 */
public final class HolderAccount {
    /** How many holders of a limit are reported. */
    public static final int REPORTED_MAX = 3;

    private final Map<String, Holding> byUser = new HashMap<>();
    private final NavigableSet<Holding> bySize = new TreeSet<>(Holding.LARGEST_FIRST);
    private long total;

    /** Counts an amount regardless of any limit, or gives one back if the difference is negative. No holding falls below zero. */
    public synchronized void add(String user, long difference) {
        Holding before = byUser.remove(user);
        long amount = difference;
        if (before != null) {
            bySize.remove(before);
            total -= before.amount();
            amount += before.amount();
        }
        if (amount > 0) {
            var after = new Holding(user, amount);
            byUser.put(user, after);
            bySize.add(after);
            total += amount;
        }
    }

    /** Counts an amount for the claimant if the reserve allows it. Otherwise nothing changes, and the result says why. */
    public synchronized Optional<Shortage> tryAdd(Reserve reserve, Claimant claimant, long amount) {
        Optional<Shortage> shortage = reserve.check(claimant, of(claimant.user()), total, amount);
        if (shortage.isEmpty()) {
            add(claimant.user(), amount);
        }
        return shortage;
    }

    /** Returns an idempotent action that gives back an amount which has been counted. */
    public Runnable release(String user, long amount) {
        long[] unreleased = {amount};
        return () -> {
            synchronized (this) {
                add(user, -unreleased[0]);
                unreleased[0] = 0;
            }
        };
    }

    public synchronized long of(String user) {
        Holding holder = byUser.get(user);
        return holder == null ? 0 : holder.amount();
    }

    public synchronized long total() {
        return total;
    }

    /** The holder from whom a limit that evicts takes an item. What belongs to nobody counts as one holder. */
    public Optional<Holding> largest() {
        return largest(holder -> true);
    }

    /** The same among the holders who have an item to give up. */
    public synchronized Optional<Holding> largest(Predicate<String> isEligible) {
        for (Holding holding : bySize) {
            if (isEligible.test(holding.user())) {
                return Optional.of(holding);
            }
        }
        return Optional.empty();
    }

    /** The few users who hold the most, largest first. */
    public synchronized List<Holding> largestUsers() {
        return bySize.stream()
                .filter(holder -> !holder.user().isEmpty())
                .limit(REPORTED_MAX)
                .toList();
    }
}
