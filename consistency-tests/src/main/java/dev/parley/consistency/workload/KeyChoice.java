package dev.parley.consistency.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/** Chooses keys so that few are in use at any time, and each gets a bounded number of operations, because long histories of one key are costly to judge. */
public final class KeyChoice {
    private final String prefix;
    private final int inUse;
    private final int operationsPerKey;
    private final AtomicLong handedOut = new AtomicLong();

    public KeyChoice(String prefix, int inUse, int operationsPerKey) {
        this.prefix = prefix;
        this.inUse = inUse;
        this.operationsPerKey = operationsPerKey;
    }

    public String next(Random random) {
        long generation = handedOut.getAndIncrement() / ((long) inUse * operationsPerKey);
        return name(generation * inUse + random.nextInt(inUse));
    }

    /** Returns all keys that may have been used, the newest first. Only a final read can show that the last write of a key was lost. */
    public List<String> used() {
        long generations = handedOut.get() == 0 ? 0 : (handedOut.get() - 1) / ((long) inUse * operationsPerKey) + 1;
        List<String> names = new ArrayList<>();
        for (long i = generations * inUse - 1; i >= 0; i--) {
            names.add(name(i));
        }
        return names;
    }

    private String name(long number) {
        return prefix + "/" + number;
    }
}
