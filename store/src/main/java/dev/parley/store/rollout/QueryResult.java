package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.Malformed;

/**
 * The result of one evaluation of a roll-out's health query.
 *
 * @param detail explains a result that does not pass
 */
public record QueryResult(Kind kind, String detail) {
    public static final QueryResult PASSING = new QueryResult(Kind.PASSING, "");

    /** The ordinals are stored, so new constants go at the end. */
    public enum Kind {
        /** There are samples, and every one is 1. */
        PASSING,
        /** A sample is 0. */
        FAILING,
        /** Anything else, such as an error or an empty result. */
        INCONCLUSIVE
    }

    public QueryResult {
        Bounds.text("detail", detail);
    }

    public static QueryResult failing(String detail) {
        return new QueryResult(Kind.FAILING, detail);
    }

    public static QueryResult inconclusive(String detail) {
        return new QueryResult(Kind.INCONCLUSIVE, detail);
    }

    public void writeTo(BinaryWriter out) {
        out.u8(kind.ordinal()).text(detail);
    }

    public static QueryResult read(BinaryReader in) {
        int ordinal = in.u8();
        if (ordinal >= Kind.values().length) {
            throw new Malformed("unknown query result type " + ordinal);
        }
        return new QueryResult(Kind.values()[ordinal], in.text());
    }
}
