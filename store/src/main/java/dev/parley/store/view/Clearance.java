package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;

/**
 * Why a change may pass a protection: its review, an emergency, or both. Proposals, roll-outs and the history each store a copy, so the
 * names outlive the record of the review.
 *
 * @param author the user who requested the change
 * @param review the id of the review; 0 if there was none
 */
public record Clearance(String author, long review, List<String> approvers, Optional<Emergency> emergency) {
    /** @param user who declared the emergency, which for a running roll-out need not be the author */
    public record Emergency(String user, String reason) {}

    public Clearance {
        approvers = List.copyOf(approvers);
    }

    public static Clearance ofEmergency(String author, Emergency emergency) {
        return new Clearance(author, 0, List.of(), Optional.of(emergency));
    }

    public Clearance with(Emergency declared) {
        return new Clearance(author, review, approvers, Optional.of(declared));
    }

    public boolean isReviewed() {
        return review > 0;
    }

    public void writeTo(BinaryWriter out) {
        out.text(author).i64(review).texts(approvers).flag(emergency.isPresent());
        emergency.ifPresent(declared -> out.text(declared.user()).text(declared.reason()));
    }

    public static Clearance read(BinaryReader in) {
        return new Clearance(
                in.text(),
                in.i64(),
                in.list(Limits.APPROVALS_PER_REVIEW_MAX, in::text),
                in.flag() ? Optional.of(new Emergency(in.text(), in.text())) : Optional.empty());
    }
}
