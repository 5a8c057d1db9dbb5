package dev.parley.store.rollout;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import java.util.Optional;

/**
 * What the results of a roll-out's health query add up to. The verdict is part of the replicated state, so a new leader continues to count
 * where the previous one stopped. All times are ages of the cluster's clock, in milliseconds.
 *
 * @param age when the evaluation that gave {@code latest} began
 */
public record QueryVerdict(QueryResult latest, long age, int failuresInARow, Optional<Failure> lastFailure) {
    public static final QueryVerdict NONE =
            new QueryVerdict(QueryResult.inconclusive("the query has not been evaluated yet"), -1, 0, Optional.empty());

    public static final int FAILURES_TO_STOP = 3;

    /** A new leader and the end of a stage cause extra evaluations, which must not count one bad moment twice. */
    private static final long FAILURES_APART_MILLIS = 5_000;

    private static final long RECENT_MILLIS = 30_000;

    public record Failure(long age, String detail) {}

    public QueryVerdict after(QueryResult result, long resultAge) {
        if (resultAge < age) {
            return this;
        }
        if (result.kind() != QueryResult.Kind.FAILING) {
            return new QueryVerdict(result, resultAge, 0, lastFailure);
        }
        boolean isRepetition =
                failuresInARow > 0 && resultAge - lastFailure.orElseThrow().age() < FAILURES_APART_MILLIS;
        return isRepetition
                ? new QueryVerdict(result, resultAge, failuresInARow, lastFailure)
                : new QueryVerdict(
                        result, resultAge, failuresInARow + 1, Optional.of(new Failure(resultAge, result.detail())));
    }

    /** Why a stage may not end now; empty if it may. */
    public Optional<String> objection(long nowAge) {
        if (latest.kind() != QueryResult.Kind.PASSING) {
            return Optional.of(latest.detail());
        }
        return lastFailure
                .filter(failure -> nowAge - failure.age() < RECENT_MILLIS)
                .map(failure -> failure.detail() + " within the last " + RECENT_MILLIS / 1_000 + " s");
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(64);
        latest.writeTo(out);
        out.i64(age).i32(failuresInARow).flag(lastFailure.isPresent());
        lastFailure.ifPresent(failure -> out.i64(failure.age()).text(failure.detail()));
        return out.toBytes();
    }

    public static QueryVerdict decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        return new QueryVerdict(
                QueryResult.read(in),
                in.i64(),
                in.i32(),
                in.flag() ? Optional.of(new Failure(in.i64(), in.text())) : Optional.empty());
    }
}
