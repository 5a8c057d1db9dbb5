package dev.parley.client;

import java.util.Objects;

/** What must hold for a key so that a {@link KeyTransaction} succeeds. */
public sealed interface Check {
    /** The key. */
    String key();

    /** The key was last changed by this revision; 0: there is no such key. */
    record Revision(String key, long revision) implements Check {
        /** Refuses null. */
        public Revision {
            Objects.requireNonNull(key, "the key of a check is null");
        }
    }

    /** The key exists. */
    record Present(String key) implements Check {
        /** Refuses null. */
        public Present {
            Objects.requireNonNull(key, "the key of a check is null");
        }
    }

    /** The key has these bytes, of whatever content type. */
    record Content(String key, Value value) implements Check {
        /** Refuses null. */
        public Content {
            Objects.requireNonNull(key, "the key of a check is null");
            Objects.requireNonNull(value, "the value of a check is null");
        }
    }

    /** There is no such key. */
    static Check absent(String key) {
        return new Revision(key, 0);
    }

    /** There is such a key. */
    static Check present(String key) {
        return new Present(key);
    }

    /** Nobody has changed the key since this revision, which did. */
    static Check revision(String key, long revision) {
        return new Revision(key, revision);
    }

    /** The key has this text as its value. */
    static Check value(String key, String text) {
        return new Content(key, Value.of(text));
    }
}
