package dev.parley.http.message;

import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Shortage;
import java.util.Locale;

/** Explains a refusal by a limit that a node decides in memory. The explanation names no user. */
public final class ShortageProblems {
    private ShortageProblems() {}

    /** @param type the type with which this limit has always refused */
    public static Problem of(ProblemType type, Shortage shortage) {
        CountedLimit limit = shortage.limit();
        String detail = shortage.isOwnShare()
                ? "You have used up your share of this " + scope(limit) + "'s " + limit.text()
                        + ", and the rest is reserved for other users. Release some of what you hold."
                : "This " + scope(limit) + " has reached its limit of " + shortage.max() + " " + limit.text()
                        + ". To make room, " + limit.remedy() + ".";
        return naming(Problem.of(type, detail), limit, shortage.isOwnShare());
    }

    /** Adds the fields by which a program tells which limit refused, and whether only the caller's own share is used up. */
    public static Problem naming(Problem problem, CountedLimit limit, boolean isOwnShare) {
        return problem.with(json -> json.name("limit").text(limit.text()))
                .with(json -> json.name("exhausted").text(isOwnShare ? "share" : scope(limit)));
    }

    private static String scope(CountedLimit limit) {
        return limit.scope().name().toLowerCase(Locale.ROOT);
    }
}
