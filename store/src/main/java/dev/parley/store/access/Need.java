package dev.parley.store.access;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;

/** A right that something takes. */
public sealed interface Need {
    Verb verb();

    AccessKind kind();

    /** For every name of the range. */
    record Of(Verb verb, AccessKind kind, KeyRange range) implements Need {}

    /**
     * For any name at all: what is done concerns none yet, or only what the user may see is shown.
     *
     * @param suggested the names that a refusal reports as missing
     */
    record Somewhere(Verb verb, AccessKind kind, KeyRange suggested) implements Need {
        public Somewhere(Verb verb, AccessKind kind) {
            this(verb, kind, KeyRange.ALL);
        }
    }

    static Need of(Verb verb, AccessKind kind, KeyRange range) {
        return new Of(verb, kind, range);
    }

    static Need of(Verb verb, AccessKind kind, Key name) {
        return new Of(verb, kind, KeyRange.single(name));
    }

    static Need of(Verb verb, AccessKind kind, String name) {
        return of(verb, kind, Key.of(name));
    }

    static Need ofCluster(Verb verb) {
        return new Of(verb, AccessKind.CLUSTER, KeyRange.ALL);
    }
}
