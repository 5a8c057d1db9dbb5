package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.ClusterClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Deletes expired tokens, which would otherwise count toward the limit forever.
 *
 * <p>A deletion cannot be undone, so one reading of the leader's clock is not enough: a token must have expired according to two consecutive
 * sweeps. The interval between them is measured in the cluster's age, which does not follow a clock that jumps.
 */
final class TokenSweep {
    static final Duration INTERVAL = Duration.ofMinutes(5);

    private static final int DELETIONS_MAX = 10_000;

    private TokenSweep() {}

    static void tick(BatchContext run, long clockMillis) {
        var changes = new AccessChanges(run);
        if (run.formatLevel() < EntryCodec.LEVEL_OF_TEAMS || changes.count(Family.TOKEN) == 0) {
            return;
        }
        long ageMillis = ClusterClock.ageMillis(run.map());
        Optional<BinaryReader> previous = run.map().cell(SystemKeys.TOKEN_SWEEP).map(BinaryReader::new);
        if (previous.isPresent()) {
            long previousAgeMillis = previous.get().i64();
            long cutoffMillis = Math.min(previous.get().i64(), clockMillis);
            if (ageMillis - previousAgeMillis < INTERVAL.toMillis()) {
                return;
            }
            List<String> expired = TokenIndex.expired(run, cutoffMillis, DELETIONS_MAX);
            if (!expired.isEmpty()) {
                expired.forEach(id -> changes.delete(Family.TOKEN, id));
                changes.commitUnaudited("");
            }
        }
        run.map()
                .putCell(
                        SystemKeys.TOKEN_SWEEP,
                        new BinaryWriter(16).i64(ageMillis).i64(clockMillis).toBytes());
    }
}
