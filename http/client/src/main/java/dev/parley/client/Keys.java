package dev.parley.client;

/** A range of keys, which are ordered by the bytes of their UTF-8. */
public sealed interface Keys {
    /** All that begin with the prefix. It must not be empty. */
    record Prefixed(String prefix) implements Keys {
        /** Refuses an empty prefix. */
        public Prefixed {
            requireText(prefix);
        }
    }

    /** Those from {@code start} on and before {@code end}. */
    record Between(String start, String end) implements Keys {
        /** Refuses empty bounds. */
        public Between {
            requireText(start);
            requireText(end);
        }
    }

    /** All keys that begin with the prefix, such as {@code orders/}. */
    static Keys withPrefix(String prefix) {
        return new Prefixed(prefix);
    }

    /** All keys from {@code start} on and before {@code end}. */
    static Keys between(String start, String end) {
        return new Between(start, end);
    }

    private static void requireText(String bound) {
        if (bound.isEmpty()) {
            throw new IllegalArgumentException("a key prefix or range bound must not be empty");
        }
    }
}
