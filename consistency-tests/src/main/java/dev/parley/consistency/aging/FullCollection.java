package dev.parley.consistency.aging;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A collection that drops its oldest entries. It overflows on the first day, and gets one more entry in each step. */
final class FullCollection implements AgingSubject {
    private static final int WRITERS = 16;

    /** Adds the entry with this number, and returns a test for whether the collection still has it. */
    interface Addition {
        Predicate<AgingSite> add(AgingSite site, int number);
    }

    private final String name;
    private final int capacity;
    private final Addition addition;
    private final AtomicInteger added = new AtomicInteger();
    private boolean hidesDropped = true;
    private Predicate<AgingSite> hasOldest = site -> true;
    private Predicate<AgingSite> hasNewest = site -> false;

    /** @param capacity how many additions are certain to displace an earlier one */
    FullCollection(String name, int capacity, Addition addition) {
        this.name = name;
        this.capacity = capacity;
        this.addition = addition;
    }

    /** Allows a node to show a dropped entry for as long as its tables happen to hold it. */
    FullCollection readableUntilMerged() {
        hidesDropped = false;
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void begin(AgingSite site) {
        hasOldest = add(site);
        site.awaitEverywhere(() -> BrokenByAge.require(hasOldest.test(site), "the first entry is missing"));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(() -> fill(site), threads))
                            .limit(WRITERS)
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof BrokenByAge broken ? broken : failure;
        }
        addAndCheck(site);
    }

    private void fill(AgingSite site) {
        while (added.get() <= capacity) {
            add(site);
        }
    }

    @Override
    public void check(AgingSite site, int step) {
        site.awaitEverywhere(() -> BrokenByAge.require(hasNewest.test(site), "the last step's entry is missing"));
        addAndCheck(site);
    }

    private void addAndCheck(AgingSite site) {
        hasNewest = add(site);
        site.awaitEverywhere(() -> BrokenByAge.require(hasNewest.test(site), "a new entry is missing"));
        if (hidesDropped) {
            site.awaitEverywhere(() -> BrokenByAge.require(!hasOldest.test(site), "the oldest entry is still there"));
        }
    }

    private Predicate<AgingSite> add(AgingSite site) {
        return addition.add(site, added.getAndIncrement());
    }
}
