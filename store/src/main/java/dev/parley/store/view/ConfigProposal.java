package dev.parley.store.view;

import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.PartCodec;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.command.UnchangedSince;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import dev.parley.store.rollout.RolloutPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A change of the configuration that the members vote on. It ends by whatever comes first in the log: the vote that makes
 * the quorum, the vote that makes it impossible, or the word of its proposer that the time is over.
 *
 * <pre>
 *   Pending --ack that makes the quorum--> Committed, or Refused when a condition no longer holds
 *      |-----nack that makes it impossible--> Rejected
 *      '-----abort--> Aborted
 * </pre>
 *
 * @param id the revision that proposed it
 * @param node the proposer, whose own ack is part of the proposal
 * @param changes while it is pending; the values are left out afterwards
 * @param precondition on the only path, {@link Precondition#NONE} when there are several
 * @param fences to be held at the commit, too
 * @param schemaRevision of the schemas when it was proposed; below format level 20, others at the commit refuse it
 * @param required acks that commit it
 * @param voters members registered when it was proposed, in the order of their names
 * @param votes in the order of the log, the proposer's first; one of each voter at most
 * @param plan by which the changes reach the clients once they are committed; empty for all of them at once
 * @param unchanged checked again at the commit; left out once the proposal has ended
 */
public record ConfigProposal(
        long id,
        String node,
        String author,
        String comment,
        long atMillis,
        long timeoutMillis,
        List<ConfigChange> changes,
        Precondition precondition,
        List<Fence> fences,
        long schemaRevision,
        int required,
        List<String> voters,
        List<Vote> votes,
        Verdict verdict,
        Optional<RolloutPlan> plan,
        Optional<UnchangedSince> unchanged,
        Optional<Clearance> clearance) {
    /**
     * The stored kind of verdict for a pending proposal that is followed by its {@link #unchanged}. The optional plan already takes the end
     * of the format, and proposals without the condition must keep their bytes.
     */
    private static final int PENDING_IF_UNCHANGED = 6;

    /** Announces a {@link #clearance}, which the kind of the verdict then follows. */
    private static final int CLEARANCE = 7;

    /** @param reason of a nack; empty otherwise */
    public record Vote(String node, boolean ack, String reason) {}

    /** Where it stands. */
    public sealed interface Verdict {
        record Pending() implements Verdict {}

        record Committed(long revision) implements Verdict {}

        /** So many nacks that the quorum cannot be had. */
        record Rejected() implements Verdict {}

        /** The quorum was there, but a condition did not hold any more. */
        record Refused(Outcome why) implements Verdict {}

        record Aborted() implements Verdict {}
    }

    public ConfigProposal {
        changes = List.copyOf(changes);
        fences = List.copyOf(fences);
        voters = List.copyOf(voters);
        votes = List.copyOf(votes);
    }

    public List<Key> paths() {
        return changes.stream().map(ConfigChange::path).toList();
    }

    public boolean isPending() {
        return verdict instanceof Verdict.Pending;
    }

    long acks() {
        return votes.stream().filter(Vote::ack).count();
    }

    public boolean hasQuorum() {
        return acks() >= required;
    }

    public boolean isImpossible() {
        return votes.size() - acks() > voters.size() - required;
    }

    /** Whether this node may vote, and did not yet. */
    public boolean awaits(String voter) {
        return isPending()
                && voters.contains(voter)
                && votes.stream().noneMatch(vote -> vote.node().equals(voter));
    }

    public ConfigProposal with(Vote vote) {
        List<Vote> more = new ArrayList<>(votes);
        more.add(vote);
        return copy(changes, more, verdict, clearance);
    }

    /** The values are in {@link Keyspace#CONFIG}, or nowhere. */
    public ConfigProposal ended(Verdict end) {
        List<ConfigChange> paths =
                changes.stream().map(ConfigChange::withoutValue).toList();
        return copy(paths, votes, end, clearance);
    }

    public ConfigProposal withoutClearance() {
        return copy(changes, votes, verdict, Optional.empty());
    }

    private ConfigProposal copy(
            List<ConfigChange> otherChanges,
            List<Vote> otherVotes,
            Verdict otherVerdict,
            Optional<Clearance> otherClearance) {
        return new ConfigProposal(
                id,
                node,
                author,
                comment,
                atMillis,
                timeoutMillis,
                otherChanges,
                precondition,
                fences,
                schemaRevision,
                required,
                voters,
                otherVotes,
                otherVerdict,
                plan,
                otherVerdict instanceof Verdict.Pending ? unchanged : Optional.empty(),
                otherClearance);
    }

    Bytes encode() {
        BinaryWriter out = new BinaryWriter(512);
        out.i64(id).text(node).text(author).text(comment).i64(atMillis).i64(timeoutMillis);
        out.i32(changes.size());
        changes.forEach(change -> change.writeTo(out));
        PartCodec.writePrecondition(out, precondition);
        out.i32(fences.size());
        fences.forEach(fence -> out.text(fence.kind()).text(fence.name()).i64(fence.token()));
        out.i64(schemaRevision).i32(required).i32(voters.size());
        voters.forEach(out::text);
        writeVotes(out, votes);
        clearance.ifPresent(present -> present.writeTo(out.u8(CLEARANCE)));
        switch (verdict) {
            case Verdict.Pending pending ->
                unchanged.ifPresentOrElse(
                        condition -> condition.writeTo(out.u8(PENDING_IF_UNCHANGED)), () -> out.u8(1));
            case Verdict.Committed(long revision) -> out.u8(2).i64(revision);
            case Verdict.Rejected rejected -> out.u8(3);
            case Verdict.Refused(Outcome why) -> out.u8(4).longBytes(OutcomeCodec.encode(why));
            case Verdict.Aborted aborted -> out.u8(5);
        }
        plan.ifPresent(rollout -> rollout.writeTo(out)); // left out, so that others are as they always were
        return out.toBytes();
    }

    static ConfigProposal decode(Bytes content) {
        BinaryReader in = new BinaryReader(content);
        long id = in.i64();
        String node = in.text();
        String author = in.text();
        String comment = in.text();
        long atMillis = in.i64();
        long timeoutMillis = in.i64();
        List<ConfigChange> changes = in.list(Limits.CHANGES_PER_PROPOSAL_MAX, () -> ConfigChange.read(in));
        Precondition precondition = PartCodec.readPrecondition(in);
        List<Fence> fences = in.list(Limits.FENCES_PER_COMMAND_MAX, () -> new Fence(in.text(), in.text(), in.i64()));
        long schemaRevision = in.i64();
        int required = in.i32();
        List<String> voters = in.list(Limits.MEMBERS_MAX, in::text);
        List<Vote> votes = readVotes(in);
        int kind = in.u8();
        Optional<Clearance> clearance = Optional.empty();
        if (kind == CLEARANCE) {
            clearance = Optional.of(Clearance.read(in));
            kind = in.u8();
        }
        Verdict verdict = readVerdict(kind, in);
        Optional<UnchangedSince> unchanged =
                kind == PENDING_IF_UNCHANGED ? Optional.of(UnchangedSince.read(in)) : Optional.empty();
        Optional<RolloutPlan> plan = in.isAtEnd() ? Optional.empty() : Optional.of(RolloutPlan.read(in));
        return new ConfigProposal(
                id,
                node,
                author,
                comment,
                atMillis,
                timeoutMillis,
                changes,
                precondition,
                fences,
                schemaRevision,
                required,
                voters,
                votes,
                verdict,
                plan,
                unchanged,
                clearance);
    }

    private static Verdict readVerdict(int kind, BinaryReader in) {
        return switch (kind) {
            case 1, PENDING_IF_UNCHANGED -> new Verdict.Pending();
            case 2 -> new Verdict.Committed(in.i64());
            case 3 -> new Verdict.Rejected();
            case 4 -> new Verdict.Refused(OutcomeCodec.decode(in.longBytes(Limits.REMEMBERED_ANSWER_BYTES_MAX)));
            case 5 -> new Verdict.Aborted();
            default -> throw new Malformed("unknown verdict type " + kind);
        };
    }

    static void writeVotes(BinaryWriter out, List<Vote> votes) {
        out.i32(votes.size());
        votes.forEach(vote -> out.text(vote.node()).flag(vote.ack()).text(vote.reason()));
    }

    static List<Vote> readVotes(BinaryReader in) {
        return in.list(Limits.MEMBERS_MAX, () -> new Vote(in.text(), in.flag(), in.text()));
    }

    /** Its name in {@link Keyspace#PROPOSAL}: ids in their order. */
    public static Key keyOf(long id) {
        String digits = Long.toString(id);
        return Key.of("0".repeat(19 - digits.length()) + digits);
    }

    public static long idOf(Key key) {
        return Long.parseLong(key.toString());
    }
}
