package dev.parley.store.state;

import dev.parley.store.access.UserName;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.CastVote;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.config.CommitGuard;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import dev.parley.store.data.Version.Tombstone;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import dev.parley.store.view.ConfigProposal.Vote;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.ConfigSchemas;
import dev.parley.store.view.Holdings;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Members;
import dev.parley.store.view.RolloutPart;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.SecretWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Agreement on the configuration, by votes in the log. A proposal and its end make a revision each; a commit is in the
 * revision of the end. What holds when it is proposed is looked at again when it is committed, because a pending
 * proposal locks nothing.
 */
final class ConfigHandler {
    private static final Outcome ACKNOWLEDGED = new Outcome.Acknowledged();

    /** Precedes every revision, so that a proposal without a check is refused if it needs one. */
    static final long NEVER_CHECKED = -1;

    private ConfigHandler() {}

    /** @param precondition on the revision of a schema */
    static Outcome decide(BatchContext run, Submission submission, ConfigCommand command, Precondition precondition) {
        return switch (command) {
            case Propose propose -> propose(run, submission, propose, Optional.empty(), Optional.empty());
            case ConfigCommand.ProposeIfUnchanged(
                    Propose propose,
                    Optional<RolloutPlan> plan,
                    UnchangedSince unchanged) -> propose(run, submission, propose, plan, Optional.of(unchanged));
            case ConfigCommand.ProposeChecked checked ->
                propose(
                        run,
                        submission,
                        checked.proposal(),
                        checked.plan(),
                        checked.unchanged(),
                        checked.checkedRevision(),
                        emergencyClearance(submission));
            case ConfigCommand.ProposeRollback(ConfigCommand.ProposeChecked release, long restored) ->
                propose(
                        run,
                        submission,
                        release.proposal(),
                        Optional.empty(),
                        release.unchanged(),
                        release.checkedRevision(),
                        emergencyClearance(submission)
                                .or(() -> Optional.of(Clearance.ofRollback(submission.author(), restored))));
            case ConfigCommand.KeepConfig keep -> ACKNOWLEDGED;
            case CastVote vote -> vote(run, vote);
            case ConfigCommand.AbortProposal abort -> abort(run, abort);
            case ConfigCommand.PutSchema put ->
                ProtectionHandler.changeSchema(
                        run,
                        submission,
                        put.prefix(),
                        () -> SchemaHandler.put(run, submission.author(), put, precondition));
            case ConfigCommand.DeleteSchema delete ->
                ProtectionHandler.changeSchema(
                        run,
                        submission,
                        delete.prefix(),
                        () -> SchemaHandler.delete(run, submission.author(), delete, precondition));
            case ConfigCommand.ReportConfig report -> ConfigAckHandler.report(run, submission.author(), report);
        };
    }

    /** @param plan by which the changes reach the clients; empty for all of them at once */
    static Outcome propose(
            BatchContext run,
            Submission submission,
            Propose propose,
            Optional<RolloutPlan> plan,
            Optional<UnchangedSince> unchanged) {
        return propose(run, submission, propose, plan, unchanged, NEVER_CHECKED, emergencyClearance(submission));
    }

    private static Optional<Clearance> emergencyClearance(Submission submission) {
        return ProtectionHandler.emergencyOf(submission)
                .map(emergency -> Clearance.ofEmergency(submission.author(), emergency));
    }

    static Outcome propose(
            BatchContext run,
            Submission submission,
            Propose propose,
            Optional<RolloutPlan> plan,
            Optional<UnchangedSince> unchanged,
            long checkedRevision,
            Optional<Clearance> clearance) {
        List<String> voters =
                Members.all(run.map()).stream().map(Members.Member::node).toList();
        int required = propose.quorum().of(voters.size());
        if (!voters.contains(run.node()) || required > voters.size()) {
            return new Outcome.QuorumImpossible(required, voters.size());
        }
        // The comment of an approval must not pass for that of the review's author.
        String comment = clearance.filter(Clearance::isReviewed).isPresent()
                ? propose.comment()
                : run.commentOr(propose.comment());
        ConfigProposal proposal = new ConfigProposal(
                run.nextRevision(),
                run.node(),
                clearance.map(Clearance::author).orElse(submission.author()),
                comment,
                run.atMillis(),
                propose.timeoutMillis(),
                propose.changes(),
                propose.precondition(),
                submission.fences(),
                ConfigSchemas.revision(run.map()),
                required,
                voters,
                List.of(),
                new Verdict.Pending(),
                plan,
                unchanged,
                clearance);
        Optional<Census> census = CanaryHandler.censusOf(run, submission, clearance);
        Optional<Outcome> refusal = refusal(run, proposal, census)
                .or(() -> CanaryHandler.acceptanceRefusal(run, submission, proposal))
                .or(() -> run.limitRefusal(CountedLimit.PENDING_PROPOSALS))
                .or(() -> outdatedCheck(run, proposal, checkedRevision));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        census.ifPresent(taken -> CanaryHandler.proposed(run, submission, proposal, taken));
        List<Change> changes = new ArrayList<>(List.of(changeOf(proposal)));
        forgetOldest(run, changes);
        changes.addAll(ReviewHandler.proposed(run, proposal));
        ConfigProposals.put(run.map(), proposal, run.nextRevision());
        if (run.hasShares()) {
            addToPending(run, proposal, 1);
        }
        ConfigRevisions.commit(run, submission.author(), changes);
        count(run, proposal.with(new Vote(run.node(), true, "")));
        return new Outcome.Proposed(proposal.id());
    }

    /** Without access control, an author can be any text, also one that is too long for the name of a cell. */
    private static void addToPending(BatchContext run, ConfigProposal proposal, int difference) {
        if (UserName.isValid(proposal.author())) {
            Holdings.PENDING_PROPOSALS.add(run.map(), proposal.author(), difference);
        }
    }

    private static Change changeOf(ConfigProposal proposal) {
        return new Change(Keyspace.PROPOSAL, ConfigProposal.keyOf(proposal.id()));
    }

    /** The oldest that is not pending goes, once enough are remembered. */
    private static void forgetOldest(BatchContext run, List<Change> changes) {
        long count = ConfigProposals.count(run.map());
        if (count >= Limits.PROPOSALS_KEPT_MAX) {
            List<Key> pending = new ArrayList<>();
            List<Key> oldest = new ArrayList<>(1);
            run.map()
                    .scan(
                            Keyspace.PROPOSAL,
                            ConfigProposals.remembered(run.map()),
                            run.revision(),
                            false,
                            (key, live) -> {
                                (live.version() == 1 ? pending : oldest).add(key);
                                return oldest.isEmpty();
                            });
            Stream.concat(pending.stream(), oldest.stream())
                    .findFirst()
                    .ifPresent(first ->
                            SystemKeys.putNumber(run.map(), SystemKeys.PROPOSALS_FROM, ConfigProposal.idOf(first)));
            for (Key key : oldest) {
                run.map().put(Keyspace.PROPOSAL, key, new Tombstone(run.nextRevision()));
                changes.add(new Change(Keyspace.PROPOSAL, key));
                count--;
            }
        }
        SystemKeys.putNumber(run.map(), SystemKeys.PROPOSAL_COUNT, count + 1);
    }

    // -- votes ----------------------------------------------------------------------------------------------------

    private static Outcome vote(BatchContext run, CastVote cast) {
        Optional<ConfigProposal> proposal =
                ConfigProposals.find(run.map(), cast.proposal()).filter(found -> found.awaits(run.node()));
        if (proposal.isEmpty()) {
            return new Outcome.Superseded(
                    "proposal " + cast.proposal() + " awaits no vote of " + run.node() + " (any more)");
        }
        count(run, proposal.get().with(new Vote(run.node(), cast.ack(), cast.reason())));
        return ACKNOWLEDGED;
    }

    private static void count(BatchContext run, ConfigProposal voted) {
        if (voted.hasQuorum()) {
            // The comparison comes first, because an outdated difference can cause any of the other refusals.
            Optional<Outcome> refusal = ComputedChangeHandler.commitRefusal(run, voted.id())
                    .or(() -> refusal(run, voted, Rollouts.census(run.map(), voted.id())))
                    .or(() -> Locks.fenceRefusal(run.map(), voted.fences()))
                    .or(() -> schemaRefusal(run, voted))
                    .or(() -> outdatedCheck(run, voted, voted.id()));
            if (refusal.isPresent()) {
                end(run, voted, new Verdict.Refused(refusal.get()), List.of());
            } else {
                commit(run, withoutUnusedRollback(run, voted));
            }
        } else if (voted.isImpossible()) {
            end(run, voted, new Verdict.Rejected(), List.of());
        } else {
            ConfigProposals.putVotes(run.map(), voted);
        }
    }

    /** The history and the events mention the incident permission only if the change would have been refused without it. */
    private static ConfigProposal withoutUnusedRollback(BatchContext run, ConfigProposal proposal) {
        if (proposal.clearance().filter(Clearance::isRollback).isEmpty()) {
            return proposal;
        }
        ConfigProposal ordinary = proposal.withoutClearance();
        Optional<Census> census = Rollouts.census(run.map(), proposal.id());
        return ProtectionCheck.refusal(run.map(), run.revision(), ordinary, census)
                        .isPresent()
                ? proposal
                : ordinary;
    }

    /** Before {@link CommitGuard} knew the schemas of prefixes, a change of any such schema refused all pending proposals. */
    private static Optional<Outcome> schemaRefusal(BatchContext run, ConfigProposal proposal) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_SERIAL_CHANGES
                        || ConfigSchemas.revision(run.map()) == proposal.schemaRevision()
                ? Optional.empty()
                : Optional.of(new Outcome.Superseded("the schemas changed while the proposal was voted on"));
    }

    /** @param validAt a revision at which the proposer's checks of schemas and secrets are known to have held */
    private static Optional<Outcome> outdatedCheck(BatchContext run, ConfigProposal proposal, long validAt) {
        return CommitGuard.checkRefusal(run.map(), run.revision(), run.formatLevel(), proposal.changes(), validAt);
    }

    private static Outcome abort(BatchContext run, ConfigCommand.AbortProposal abort) {
        Optional<ConfigProposal> pending =
                ConfigProposals.find(run.map(), abort.proposal()).filter(ConfigProposal::isPending);
        pending.ifPresent(proposal -> end(run, proposal, new Verdict.Aborted(), List.of()));
        return pending.isPresent()
                ? ACKNOWLEDGED
                : new Outcome.Superseded("proposal " + abort.proposal() + " is not pending (any more)");
    }

    private static void commit(BatchContext run, ConfigProposal proposal) {
        if (run.hasApplicationSchemas()) {
            ApplicationSchemas.recordCommit(
                    run.map(), proposal.changes(), proposal.plan().isPresent(), run.nextRevision());
        }
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_PLANS) {
            SecretWrites.recordCommit(run.map(), proposal.changes(), run.nextRevision());
        }
        if (proposal.plan().isPresent()) {
            Verdict begun = new Verdict.Committed(run.nextRevision());
            end(
                    run,
                    proposal,
                    begun,
                    RolloutHandler.begin(run, proposal, proposal.plan().get()));
            RolloutHandler.started(run, proposal.id());
            return;
        }
        List<Change> written = new ArrayList<>(proposal.changes().size());
        long revision = run.nextRevision();
        for (ConfigChange change : proposal.changes()) {
            if (change.json().isPresent()) {
                Bytes json = change.json().get();
                ConfigEntry entry = new ConfigEntry(proposal.id(), proposal.node(), proposal.comment(), json);
                run.put(Keyspace.CONFIG, change.path(), "", entry.encode());
            } else if (live(run, change.path()).isPresent()) {
                run.map().put(Keyspace.CONFIG, change.path(), new Tombstone(revision));
            } else {
                continue; // deleted by another since, or never there
            }
            written.add(new Change(Keyspace.CONFIG, change.path()));
            RolloutHandler.startAnew(run, change.path(), written);
        }
        end(run, proposal, new Verdict.Committed(revision), written);
    }

    private static void end(BatchContext run, ConfigProposal proposal, Verdict verdict, List<Change> written) {
        ConfigProposal ended = proposal.ended(verdict);
        List<Change> changes = new ArrayList<>(written);
        changes.add(changeOf(ended));
        if (verdict instanceof Verdict.Committed) {
            changes.addAll(ReviewHandler.committed(run, proposal));
            proposal.clearance()
                    .flatMap(Clearance::emergency)
                    .ifPresent(emergency -> ProtectionEvents.emergency(run, emergency, proposal.paths()));
            proposal.clearance()
                    .filter(Clearance::isRollback)
                    .ifPresent(rollback -> ProtectionEvents.rollback(run, proposal, rollback.restoredRevision()));
        }
        if (!(verdict instanceof Verdict.Committed) || proposal.plan().isEmpty()) {
            RolloutPart.removeAll(run.map(), proposal.id());
        }
        ComputedChangeHandler.proposalEnded(run, ended);
        ConfigProposals.put(run.map(), ended, run.nextRevision());
        addToPending(run, ended, -1);
        ConfigRevisions.commit(run, proposal.author(), changes);
    }

    private static Optional<Live> live(BatchContext run, Key path) {
        return run.map().liveAt(Keyspace.CONFIG, path, run.revision());
    }

    // -- conditions -----------------------------------------------------------------------------------------------

    private static Optional<Outcome> refusal(BatchContext run, ConfigProposal proposal, Optional<Census> census) {
        return ProtectionCheck.refusal(run.map(), run.revision(), proposal, census)
                .or(() -> ConfigConditions.of(proposal)
                        .refusal(run.map(), run.revision(), proposal.author(), run.formatLevel()));
    }
}
