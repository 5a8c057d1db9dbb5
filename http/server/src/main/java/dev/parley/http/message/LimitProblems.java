package dev.parley.http.message;

import dev.parley.store.command.Outcome;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Shortage;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the refusal at a limit: which limit it is, what is full, and how to make room. A refusal names no other user. */
public final class LimitProblems {
    private LimitProblems() {}

    /** @param type the type with which this limit has always refused */
    public static Problem of(ProblemType type, Shortage shortage) {
        return of(type, new Outcome.LimitReached(shortage.limit().text(), shortage.max(), shortage.isOwnShare()));
    }

    public static Problem of(ProblemType type, Outcome.LimitReached reached) {
        String advice = counted(reached)
                .map(limit -> " To make room, " + limit.remedy() + ".")
                .orElse("");
        return naming(Problem.of(type, "The " + statement(reached) + "." + advice), reached);
    }

    /** Adds the fields by which a program tells which limit refused, and whether only the caller's own share is used up. */
    public static Problem naming(Problem problem, CountedLimit limit, boolean isOwnShare) {
        return naming(problem, new Outcome.LimitReached(limit.text(), limit.max(), isOwnShare));
    }

    private static Problem naming(Problem problem, Outcome.LimitReached reached) {
        return problem.with(json -> {
            json.name("limit").text(reached.limit());
            exhausted(reached).ifPresent(what -> json.name("exhausted").text(what));
        });
    }

    /** Worded to follow "the". */
    public static String statement(Outcome.LimitReached reached) {
        String cause = reached.isOwnShare()
                ? ": the user's own share is used up, and the rest is kept for other users"
                : exhausted(reached).map(what -> ": the " + what + " is full").orElse("");
        return "limit of " + reached.max() + " " + reached.limit() + " has been reached" + cause;
    }

    /** Empty for the limit of a single object, such as the keys of one lease. */
    private static Optional<String> exhausted(Outcome.LimitReached reached) {
        return reached.isOwnShare()
                ? Optional.of("share")
                : counted(reached).map(limit -> limit.scope().name().toLowerCase(Locale.ROOT));
    }

    private static Optional<CountedLimit> counted(Outcome.LimitReached reached) {
        return Stream.of(CountedLimit.values())
                .filter(limit -> limit.text().equals(reached.limit()))
                .findFirst();
    }
}
