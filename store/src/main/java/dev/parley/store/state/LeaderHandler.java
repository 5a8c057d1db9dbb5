package dev.parley.store.state;

import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaderCommand.RaiseFormatLevel;
import dev.parley.store.command.LeaderCommand.Tick;
import dev.parley.store.command.LeaderCommand.Trim;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Limits;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.LogSize;
import dev.parley.store.view.Members;
import dev.parley.store.view.Members.Member;
import dev.parley.store.view.Ownership;
import dev.parley.store.view.RevisionAges;
import java.util.List;

/** What the leader asks for, and what it does to the log itself. The caller has checked that the epoch is current. */
final class LeaderHandler {
    private LeaderHandler() {}

    static Outcome decide(BatchContext run, String author, LeaderCommand command) {
        return switch (command) {
            case Tick tick -> tick(run, tick);
            case Trim trim -> trim(run, trim);
            case RaiseFormatLevel raise -> raiseFormatLevel(run, raise);
            case LeaderCommand.ForgetHistory forget -> CompactionHandler.forget(run, forget);
            case LeaderCommand.ExpireLease expire -> LeaseHandler.expire(run, author, expire);
            case LeaderCommand.CheckpointLeases checkpoint -> LeaseHandler.checkpoint(run, checkpoint);
            case LeaderCommand.HookNotified notified -> HookHandler.notified(run, notified);
            case LeaderCommand.RecordCensus census -> CanaryHandler.recordCensus(run, census);
            case LeaderCommand.CountQuotas count -> QuotaHandler.count(run);
            case LeaderCommand.RecordQueryResult result -> RolloutHandler.recordQueryResult(run, result);
        };
    }

    private static Outcome tick(BatchContext run, Tick tick) {
        long previousTickMillis = SystemKeys.number(run.map(), SystemKeys.TICK, tick.atMillis());
        ClusterClock.tick(run.map(), tick.atMillis());
        RolloutTick.run(run, previousTickMillis, tick.atMillis());
        JobHandler.tick(run);
        ConfigRevisions.tick(run);
        IdempotencyHandler.tick(run);
        LeaseCounts.tick(run);
        TokenSweep.tick(run, tick.atMillis());
        RevisionAges.mark(run.map(), run.revision());
        return new Outcome.Acknowledged();
    }

    private static Outcome trim(BatchContext run, Trim trim) {
        long former = ClusterState.trimPoint(run.map());
        if (trim.index() <= former) {
            return new Outcome.Superseded("trimmed to " + former + " already");
        }
        if (trim.index() > run.index() - Limits.ENTRIES_KEPT_MIN) {
            return new Outcome.Superseded("the newest " + Limits.ENTRIES_KEPT_MIN + " entries are kept");
        }
        List<Member> members = Members.all(run.map());
        long holding = members.stream()
                .filter(member -> member.durable() >= trim.index())
                .count();
        int needed = Members.storesToTrim(members.size());
        if (holding < needed) {
            return new Outcome.Superseded(trim.index() + " is durable in " + holding + " stores, not " + needed);
        }
        SystemKeys.putNumber(run.map(), SystemKeys.TRIM, trim.index());
        LogSize.trim(run.map(), former, trim.index());
        return new Outcome.Acknowledged();
    }

    private static Outcome raiseFormatLevel(BatchContext run, RaiseFormatLevel raise) {
        int agreed = ClusterState.formatLevel(run.map());
        if (raise.level() <= agreed) {
            return new Outcome.Superseded("the format level is " + agreed + " already");
        }
        List<Member> members = Members.all(run.map());
        boolean everyoneReadsIt = members.stream().allMatch(member -> member.formatLevel() >= raise.level());
        if (members.isEmpty() || !everyoneReadsIt) {
            return new Outcome.Superseded("not every member reads format level " + raise.level());
        }
        boolean ownedByName = !Ownership.isByIdentity(run.map());
        run.raiseFormatLevel(raise.level());
        if (ownedByName && Ownership.isByIdentity(run.map())) {
            Ownership.retireUnknown(run.map(), run.unkept(), run.revision());
        }
        return new Outcome.Acknowledged();
    }
}
