package dev.parley.spring;

import dev.parley.client.HeldLock;
import java.util.Optional;

/** Gives a {@link RunOnce} method the term under which it runs, because a scheduled method can have no parameters. */
public final class CurrentRun {
    private static final ThreadLocal<HeldLock> TERM = new ThreadLocal<>();

    private CurrentRun() {}

    /**
     * The term with which the method should fence its writes. It is empty on other threads, and if the method runs without an election:
     * with {@code parley.in-memory=true}, or with a disabled schedule.
     */
    public static Optional<HeldLock> term() {
        return Optional.ofNullable(TERM.get());
    }

    static void runUnder(HeldLock term, Runnable method) {
        Optional<HeldLock> outer = term();
        TERM.set(term);
        try {
            method.run();
        } finally {
            outer.ifPresentOrElse(TERM::set, TERM::remove);
        }
    }
}
