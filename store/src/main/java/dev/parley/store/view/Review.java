package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import java.util.List;

/**
 * The progress of a change that was submitted for approval. The change itself is {@linkplain Reviews#change stored separately}.
 *
 * <p>The last approval creates a proposal, and is recorded here only when that proposal commits. In between, the review is
 * {@linkplain #isSubmitted submitted}. If the proposal fails, or a restore drops it, the review is therefore open again without any cleanup.
 *
 * @param id the revision that opened the review
 * @param proposal the id of the latest proposal of the change; 0 if there was none
 */
public record Review(long id, String author, long atMillis, List<String> approvers, long proposal, Status status) {
    public sealed interface Status {
        record Open() implements Status {}

        /** @param revision the revision that committed the release or started the roll-out */
        record Applied(long revision) implements Status {}

        /** @param user empty if an outdated review was closed to make room for a new one */
        record Rejected(String user, String reason) implements Status {}
    }

    public Review {
        approvers = List.copyOf(approvers);
    }

    public boolean isClosed() {
        return !(status instanceof Status.Open);
    }

    /** Whether the members are voting on the change. */
    public boolean isSubmitted(MapView view) {
        return proposal > 0 && ConfigProposals.pending(view).contains(proposal);
    }

    public boolean awaitsDecision(MapView view) {
        return !isClosed() && !isSubmitted(view);
    }

    public Review withAuthor(String user) {
        return new Review(id, user, atMillis, approvers, proposal, status);
    }

    public Review withApprovers(List<String> users) {
        return new Review(id, author, atMillis, users, proposal, status);
    }

    public Review withProposal(long proposalId) {
        return new Review(id, author, atMillis, approvers, proposalId, status);
    }

    public Review withStatus(Status next) {
        return new Review(id, author, atMillis, approvers, proposal, next);
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(128).i64(id).text(author).i64(atMillis);
        out.texts(approvers).i64(proposal);
        switch (status) {
            case Status.Open open -> out.u8(1);
            case Status.Applied(long revision) -> out.u8(2).i64(revision);
            case Status.Rejected(String user, String reason) ->
                out.u8(3).text(user).text(reason);
        }
        return out.toBytes();
    }

    static Review of(Version.Live version) {
        BinaryReader in = new BinaryReader(version.value());
        return new Review(
                in.i64(),
                in.text(),
                in.i64(),
                in.list(Limits.APPROVALS_PER_REVIEW_MAX, in::text),
                in.i64(),
                readStatus(in));
    }

    private static Status readStatus(BinaryReader in) {
        int kind = in.u8();
        return switch (kind) {
            case 1 -> new Status.Open();
            case 2 -> new Status.Applied(in.i64());
            case 3 -> new Status.Rejected(in.text(), in.text());
            default -> throw new Malformed("unknown review status " + kind);
        };
    }
}
