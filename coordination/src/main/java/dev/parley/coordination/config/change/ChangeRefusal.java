package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Key;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Why a change was not made or planned. Only {@link NotCommitted} can leave the outcome unknown, and only {@link AfterAborts} follows an
 * effect. A {@code field} is the part of the request that is at fault, as the API spells it.
 */
public sealed interface ChangeRefusal {
    /** A refusal that a sentence explains fully. */
    record Invalid(Flaw flaw, Optional<String> field, String detail) implements ChangeRefusal {}

    /** The change is valid, but probably not what its author meant. See {@link RefusedChange#doubtful}. */
    record Doubtful(Doubt doubt, String path, String detail, Optional<String> meant) implements ChangeRefusal {}

    /** A review would replace a secret that is newer than the review. An approver cannot insist on that. */
    record NewerSecret(String path, String detail) implements ChangeRefusal {}

    /** The context denied a permission, memory or a record in the audit log. Whoever made the context knows what the cause means. */
    record Denied(RuntimeException cause) implements ChangeRefusal {}

    /** New values break the rules of schemas or validators. */
    record Rejected(List<ConfigChecker.Fault> faults) implements ChangeRefusal {}

    record MalformedSchema(String field, String why) implements ChangeRefusal {}

    /** Stored values violate a new schema. Only the readable paths are listed. */
    record SchemaViolated(List<Key> paths, String detail) implements ChangeRefusal {}

    /** An entry of the release to undo has a later change. */
    record ChangedAgain(Key path, String detail) implements ChangeRefusal {}

    /** The revision to undo stands for a roll-out. */
    record NamesRollout(String field, String detail, Rollout rollout) implements ChangeRefusal {}

    /** A precondition describes one entry, but the release has several. */
    record AmbiguousCondition(Precondition precondition) implements ChangeRefusal {}

    record RevisionAhead(String field, long newest) implements ChangeRefusal {}

    record RevisionGone(String field, long readableSince) implements ChangeRefusal {}

    /** This node cannot provide the state. */
    record Unavailable(Replica.Refusal why) implements ChangeRefusal {}

    /** The change gave up waiting for other changes, or found no room in their queue. */
    record NoTurn(Replica.Refusal why, Optional<Shortage> shortage) implements ChangeRefusal {}

    /** The state machine would refuse the command, if there is one yet, in the state of this revision. */
    record Foreseen(Outcome.Refused why, long revision, Optional<Command> command) implements ChangeRefusal {}

    /** The command was submitted, and is not known to be in force. */
    record NotCommitted(Command command, ConfigProposer.Proposed proposed) implements ChangeRefusal {
        /** What the state machine decided, if anything. */
        public Optional<Outcome> outcome() {
            return proposed.refusal();
        }
    }

    /**
     * A protection or a freeze refused the release. This lists everything that the release lacks, so that one more attempt is enough.
     *
     * @param emptiedLayer the prefix of a layer that keeps the incident permission from applying
     */
    record Restricted(
            NotCommitted cause,
            List<Outcome.Restricted> obstacles,
            Optional<String> emptiedLayer,
            Optional<StageAdvice> stages)
            implements ChangeRefusal {}

    /** A protection wants the change of a review to be a roll-out. */
    record NeedsStages(NotCommitted cause, StageAdvice stages) implements ChangeRefusal {}

    /** The requester may not accept the targets that a roll-out would leave untried. */
    record UntriedTargets(NotCommitted cause) implements ChangeRefusal {}

    /** @param wording turns the explanation of the cause into a more helpful one */
    record Explained(ChangeRefusal cause, UnaryOperator<String> wording) implements ChangeRefusal {}

    /** The cause was found in the state of this revision. */
    record FoundAt(ChangeRefusal cause, long revision) implements ChangeRefusal {}

    /** A rollback was refused after it had aborted these roll-outs, which do not come back. */
    record AfterAborts(ChangeRefusal cause, List<Rollout> aborted) implements ChangeRefusal {}

    /** Stages that all protections of a change accept, and the stages that these protections name as their default. */
    record StageAdvice(List<RolloutPlan.Stage> suggested, Optional<List<RolloutPlan.Stage>> defaults) {
        public static StageAdvice of(ProtectionCheck check) {
            return new StageAdvice(check.suggestedStages(), check.defaultStages());
        }
    }
}
