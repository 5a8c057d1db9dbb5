package dev.parley.store.proof;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.merkle.Sha256;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The identity of a history: a hash that is chained through the log's entries, and stored with the state that those entries produced.
 *
 * <p>Two nodes are rarely at the same log index, so their newest hashes alone say little. The chain therefore keeps a checkpoint at the
 * first entry of each <em>term</em>. A term begins wherever a history can fork: when a node opens a writer, as every node does after its
 * start, and when ZooKeeper has elected a leader. Within a term there is only one sequence of entries, so one history is a prefix of
 * another if both are in the same term at the shorter history's last index. This is the log matching property of Raft, with hashes in
 * place of term numbers, which two sides of a fork can both assign. The comparison needs no log entries, and so works after trimming.
 *
 * <p>The chain detects accidents, not forgery. It hashes a checksum of each entry instead of the entry, which keeps the cost per write
 * negligible.
 *
 * @param terms the newest terms, oldest first; empty until the cluster has reached {@code EntryCodec.LEVEL_OF_HISTORY_CHAIN}
 */
public record HistoryChain(Head head, List<Term> terms) {

    public static final HistoryChain EMPTY = new HistoryChain(new Head(0, 0, 0, 0, 0), List.of());
    public static final int TERMS_MAX = 128;

    /**
     * The newest entry.
     *
     * @param revision the newest revision after the entry
     * @param epoch the epoch of the ZooKeeper leader that stored the entry
     * @param checksum covers this entry alone
     * @param hash covers this entry and all earlier entries
     */
    public record Head(long index, long revision, int epoch, int checksum, long hash) {}

    /** The checkpoint at the first entry of a term. */
    public record Term(long index, long hash, long revisionBefore) {}

    public enum Relation {
        /** One history is a prefix of the other. */
        CONSISTENT,
        DIVERGED,
        /** One chain has not begun, or ends before the oldest checkpoint that the other chain still has. */
        UNKNOWN
    }

    public boolean isEmpty() {
        return terms.isEmpty();
    }

    /**
     * Returns the chain with one more entry.
     *
     * @param revision the newest revision after the entry
     */
    public HistoryChain append(long index, int epoch, Bytes content, boolean opensWriter, long revision) {
        int checksum = checksum(content);
        Bytes link = new BinaryWriter(24)
                .i64(head.hash())
                .i64(index)
                .i32(content.size())
                .i32(checksum)
                .toBytes();
        long hash = ByteBuffer.wrap(Sha256.begin().digest(link.unsafeArray())).getLong();
        var next = new Head(index, revision, epoch, checksum, hash);
        if (!isEmpty() && !opensWriter && epoch == head.epoch()) {
            return new HistoryChain(next, terms);
        }
        List<Term> kept = new ArrayList<>(terms.subList(terms.size() == TERMS_MAX ? 1 : 0, terms.size()));
        kept.add(new Term(index, hash, head.revision()));
        return new HistoryChain(next, List.copyOf(kept));
    }

    /** Whether the newest entry had this content. A chain that has not begun accepts any content. */
    public boolean endsWith(Bytes content) {
        return isEmpty() || head.checksum() == checksum(content);
    }

    private static int checksum(Bytes content) {
        // An entry ends with its own CRC-32C, so that polynomial would map all entries to few values.
        var crc = new CRC32();
        crc.update(content.unsafeArray());
        return (int) crc.getValue();
    }

    /** The relation is symmetric. */
    public Relation relationTo(HistoryChain other) {
        if (isEmpty() || other.isEmpty()) {
            return Relation.UNKNOWN;
        }
        if (head.index() == other.head.index()) {
            return head.hash() == other.head.hash() ? Relation.CONSISTENT : Relation.DIVERGED;
        }
        if (head.index() < other.head.index()) {
            return other.relationTo(this);
        }
        for (Term term : terms.reversed()) {
            if (term.index() <= other.head.index()) {
                return term.equals(other.terms.getLast()) ? Relation.CONSISTENT : Relation.DIVERGED;
            }
        }
        // Unless checkpoints were dropped, the two chains began at different entries.
        return terms.size() == TERMS_MAX ? Relation.UNKNOWN : Relation.DIVERGED;
    }

    /** The last revision that both histories share, or 0 if they have no checkpoint in common. */
    public long commonRevision(HistoryChain other) {
        if (relationTo(other) == Relation.CONSISTENT) {
            return Math.min(head.revision(), other.head.revision());
        }
        for (Term shared : terms.reversed()) {
            if (other.terms.contains(shared)) {
                return Stream.concat(terms.stream(), other.terms.stream())
                        .filter(term -> term.index() > shared.index())
                        .min(Comparator.comparingLong(Term::index))
                        .orElse(shared)
                        .revisionBefore();
            }
        }
        return 0;
    }

    /** Updates a map that holds this chain without its newest entry. */
    public void storeNewestEntry(StateMap map) {
        map.putCell(SystemKeys.HISTORY, encode(head));
        if (terms.getLast().index() == head.index()) {
            map.putCell(SystemKeys.HISTORY_TERMS, encode(terms));
        }
    }

    public static HistoryChain read(MapView view) {
        return view.cell(SystemKeys.HISTORY)
                .map(head -> new HistoryChain(
                        decodeHead(new BinaryReader(head)),
                        decodeTerms(new BinaryReader(
                                view.cell(SystemKeys.HISTORY_TERMS).orElseThrow()))))
                .orElse(EMPTY);
    }

    public void writeTo(BinaryWriter out) {
        out.raw(encode(head).unsafeArray()).raw(encode(terms).unsafeArray());
    }

    public static HistoryChain readFrom(BinaryReader in) {
        return new HistoryChain(decodeHead(in), decodeTerms(in));
    }

    private static Bytes encode(Head head) {
        return new BinaryWriter(32)
                .i64(head.index())
                .i64(head.revision())
                .i32(head.epoch())
                .i32(head.checksum())
                .i64(head.hash())
                .toBytes();
    }

    private static Head decodeHead(BinaryReader in) {
        return new Head(in.i64(), in.i64(), in.i32(), in.i32(), in.i64());
    }

    private static Bytes encode(List<Term> terms) {
        BinaryWriter out = new BinaryWriter(4 + 24 * terms.size()).i32(terms.size());
        terms.forEach(term -> out.i64(term.index()).i64(term.hash()).i64(term.revisionBefore()));
        return out.toBytes();
    }

    private static List<Term> decodeTerms(BinaryReader in) {
        return List.copyOf(in.list(TERMS_MAX, () -> new Term(in.i64(), in.i64(), in.i64())));
    }
}
