package dev.parley.http.api.read;

import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Reading;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Which state a read asks for, and how current it must be.
 *
 * @param stale whether the state of this node is enough, without agreement with the others
 * @param revisionMin the oldest state that will do; 0 when any will
 * @param revision to read the state as of this revision, instead of the newest
 * @param timeout for this node to reach that state
 */
public record ReadLevel(boolean stale, long revisionMin, Optional<Long> revision, Duration timeout) {
    public static final List<String> PARAMETERS = List.of("consistency", "min_revision", "revision", "timeout");

    /** The parameters of resources that have no earlier states. */
    public static final List<String> NEWEST = List.of("consistency", "min_revision", "timeout");

    public static ReadLevel of(Params params) {
        return new ReadLevel(
                params.text("consistency").map(ReadLevel::isStale).orElse(false),
                params.number("min_revision", 0, Numbers.MAX).orElse(0L),
                params.number("revision", 0, Numbers.MAX),
                params.timeout());
    }

    public static boolean isStale(String consistency) {
        return switch (consistency) {
            case "linearizable" -> false;
            case "stale" -> true;
            default -> throw Problem.parameter("consistency", "consistency must be linearizable or stale.");
        };
    }

    /** The level of a watch. When the client names the first revision, a stale read is enough to begin. @param known whether it does */
    public ReadLevel beginning(boolean known) {
        return known ? new ReadLevel(true, revisionMin, Optional.empty(), timeout) : this;
    }

    /** This level for the state as of {@code snapshot}, for further pages of a list. */
    public ReadLevel at(long snapshot) {
        return new ReadLevel(stale, revisionMin, Optional.of(snapshot), timeout);
    }

    /** Opens the state; the caller closes it. @throws Problem when this node cannot provide it */
    public OpenRead open(Replica replica) {
        return opened(stale ? replica.readStale(least(), timeout) : replica.readLinearizable(least(), timeout));
    }

    /**
     * Opens the state once more for a request that has opened it before. The node's state only advances and holds only committed changes, so
     * it is linearizable for that request without another round trip to the other nodes.
     */
    public OpenRead reopen(Replica replica) {
        Optional<StateView> newest = stale ? Optional.empty() : replica.view();
        return newest.map(view -> at(new OpenRead(view, 0, false))).orElseGet(() -> open(replica));
    }

    /** Answers from the state as soon as this node can provide it; does not wait. */
    public CompletionStage<Supplier<Answer>> read(Replica replica, Function<OpenRead, Answer> evaluate) {
        CompletableFuture<Supplier<Answer>> answer = new CompletableFuture<>();
        replica.read(
                stale,
                least(),
                timeout,
                reading -> answer.complete(() -> {
                    try (OpenRead read = opened(reading)) {
                        return evaluate.apply(read);
                    }
                }));
        return answer;
    }

    private long least() {
        return stale ? Math.max(revisionMin, revision.orElse(0L)) : revisionMin;
    }

    private OpenRead opened(Reading reading) {
        return switch (reading) {
            case Reading.Ready ready -> at(new OpenRead(ready.view(), ready.ageMillis(), stale));
            case Reading.Unavailable unavailable -> throw Outcomes.refusal(unavailable.why());
        };
    }

    private OpenRead at(OpenRead newest) {
        if (revision.isEmpty()) {
            return newest;
        }
        if (revision.get() > newest.revision()) {
            newest.close();
            throw Compaction.ahead("revision", newest.revision());
        }
        long compacted = ClusterState.compactionRevision(newest.view());
        if (revision.get() < compacted) {
            Problem problem = newest.mark(Compaction.problem("revision", compacted));
            newest.close();
            throw problem;
        }
        return newest.at(revision.get());
    }
}
