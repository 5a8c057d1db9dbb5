package dev.parley.store.command;

import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import java.util.List;

/** Requests, gives or denies the approval of a configuration change. */
public sealed interface ReviewCommand extends Command.ClientCommand {
    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_TEAMS;
    }

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /** @param change its timeout and its checked revision are replaced with those of the last approval */
    @StoredAs(158)
    record OpenReview(ProposeChecked change) implements ReviewCommand {
        @Override
        public Precondition precondition() {
            return change.precondition();
        }
    }

    /**
     * Opens a review that becomes outdated when its effect changes, and not whenever one of its layers does.
     *
     * @param outdatedReview a review whose effect has changed, which may be closed to make room; 0 if the node knows of none
     */
    @StoredAs(180)
    record OpenReviewOfEffect(ReviewedChange change, long outdatedReview) implements ReviewCommand {

        public OpenReviewOfEffect {
            if (change.effect().isEmpty()) {
                throw new IllegalArgumentException("the change has no effect to compare");
            }
        }

        @Override
        public Precondition precondition() {
            return change.entries().map(ProposeChecked::precondition).orElse(Precondition.NONE);
        }

        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_PLANS;
        }
    }

    /**
     * Approves a review. The last required approval also proposes the change.
     *
     * @param checkedRevision the revision at which the change satisfied the schemas and still had its effect; 0 if it was not checked
     * @param timeoutMillis how long the members have to vote
     */
    @StoredAs(159)
    record ApproveReview(long review, long checkedRevision, long timeoutMillis) implements ReviewCommand {
        public ApproveReview {
            Bounds.notNegative("review", review);
            Bounds.notNegative("revision", checkedRevision);
            Bounds.notNegative("timeout", timeoutMillis);
        }
    }

    @StoredAs(160)
    record RejectReview(long review, String reason) implements ReviewCommand {
        public RejectReview {
            Bounds.notNegative("review", review);
            Bounds.text("reason", reason);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }
}
