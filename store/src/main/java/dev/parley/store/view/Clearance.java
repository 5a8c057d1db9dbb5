package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Why a change may pass a protection: its review, an emergency, both, or a rollback in an incident. Proposals, roll-outs and the history
 * each store a copy, so the names outlive the record of the review.
 *
 * @param author the user who requested the change
 * @param review the id of the review; 0 if there was none
 * @param untriedAcceptedBy the users who have accepted that targets of a roll-out get its value without a canary
 * @param restoredRevision the revision to which the author rolled back with the incident permission; 0 for any other change
 */
public record Clearance(
        String author,
        long review,
        List<String> approvers,
        Optional<Emergency> emergency,
        List<String> untriedAcceptedBy,
        long restoredRevision) {
    // The flags share one stored byte, so a clearance without acceptances has the bytes of format level 11.
    private static final int HAS_EMERGENCY = 1;
    private static final int HAS_ACCEPTANCES = 2;
    private static final int IS_ROLLBACK = 4;

    /** @param user who declared the emergency, which for a running roll-out need not be the author */
    public record Emergency(String user, String reason) {}

    public Clearance {
        approvers = List.copyOf(approvers);
        untriedAcceptedBy =
                untriedAcceptedBy.stream().distinct().limit(Limits.LABELS_MAX).toList();
    }

    public Clearance(String author, long review, List<String> approvers, Optional<Emergency> emergency) {
        this(author, review, approvers, emergency, List.of(), 0);
    }

    public static Clearance of(String author) {
        return new Clearance(author, 0, List.of(), Optional.empty());
    }

    public Clearance withUntriedAcceptedBy(List<String> users) {
        return new Clearance(
                author,
                review,
                approvers,
                emergency,
                Stream.concat(untriedAcceptedBy.stream(), users.stream()).toList(),
                restoredRevision);
    }

    public static Clearance ofEmergency(String author, Emergency emergency) {
        return new Clearance(author, 0, List.of(), Optional.of(emergency));
    }

    public Clearance with(Emergency declared) {
        return new Clearance(author, review, approvers, Optional.of(declared), untriedAcceptedBy, restoredRevision);
    }

    public static Clearance ofRollback(String author, long restoredRevision) {
        return new Clearance(author, 0, List.of(), Optional.empty(), List.of(), restoredRevision);
    }

    public boolean isRollback() {
        return restoredRevision > 0;
    }

    public boolean isReviewed() {
        return review > 0;
    }

    public void writeTo(BinaryWriter out) {
        out.text(author).i64(review).texts(approvers);
        out.u8((emergency.isPresent() ? HAS_EMERGENCY : 0)
                | (untriedAcceptedBy.isEmpty() ? 0 : HAS_ACCEPTANCES)
                | (isRollback() ? IS_ROLLBACK : 0));
        emergency.ifPresent(declared -> out.text(declared.user()).text(declared.reason()));
        if (!untriedAcceptedBy.isEmpty()) {
            out.texts(untriedAcceptedBy);
        }
        if (isRollback()) {
            out.i64(restoredRevision);
        }
    }

    public static Clearance read(BinaryReader in) {
        String author = in.text();
        long review = in.i64();
        List<String> approvers = in.list(Limits.APPROVALS_PER_REVIEW_MAX, in::text);
        int flags = in.u8();
        return new Clearance(
                author,
                review,
                approvers,
                (flags & HAS_EMERGENCY) != 0 ? Optional.of(new Emergency(in.text(), in.text())) : Optional.empty(),
                (flags & HAS_ACCEPTANCES) != 0 ? in.list(Limits.LABELS_MAX, in::text) : List.of(),
                (flags & IS_ROLLBACK) != 0 ? in.i64() : 0);
    }
}
