package dev.parley.store.data;

import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.SetDigest;
import java.util.List;
import java.util.Optional;

/**
 * What one revision changed, who asked for it and when. Kept by revision, for watches and history.
 *
 * <pre>
 *   bytes  field, as the tables keep it; the revision is the table's own key
 *       8  agreed time
 *     2+n  node
 *     2+n  author
 *       4  count of changes, then for each: 1 keyspace, 2+n key
 *       1  count of hashes of the revision, 32 for each
 *       1  1 when 32 bytes of digest follow
 * </pre>
 *
 * @param atMillis agreed time in Unix milliseconds: for people, never for decisions
 * @param node the node that proposed it
 * @param author as given by the client, unverified; empty when none was given
 * @param changes in the order they were made; a key appears once
 * @param hash what the revision adds to the tree of all revisions
 */
public record RevisionRecord(
        long revision, long atMillis, String node, String author, List<Change> changes, RevisionHash hash) {
    /** The most is the end of all placements and proposals when a backup becomes a new cluster. */
    public static final int CHANGES_MAX = CountedLimit.PROCESSES.ceiling() * Limits.MEMBERS_MAX
            + CountedLimit.PENDING_PROPOSALS.ceiling()
            + Limits.PROPOSALS_KEPT_MAX;

    public record Change(Keyspace keyspace, Key key) {}

    /**
     * What makes history provable.
     *
     * @param completed the leaf of the revision, and the tops of the subtrees that it completes, upwards; so each hash of
     *     the tree is kept once
     * @param digest of the live state after it; kept with one revision in {@link #REVISIONS_PER_DIGEST} only
     */
    public record RevisionHash(List<Hash> completed, Optional<SetDigest> digest) {
        /** Of a record that is not sealed yet, or never will be. */
        public static final RevisionHash NONE = new RevisionHash(List.of(), Optional.empty());

        public static final int REVISIONS_PER_DIGEST = 64;

        public RevisionHash {
            completed = List.copyOf(completed);
        }
    }

    /** A revision whose hash is not computed yet. */
    public RevisionRecord(long revision, long atMillis, String node, String author, List<Change> changes) {
        this(revision, atMillis, node, author, changes, RevisionHash.NONE);
    }

    public RevisionRecord withHash(RevisionHash computed) {
        return new RevisionRecord(revision, atMillis, node, author, changes, computed);
    }

    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(encodedSize())
                .i64(atMillis)
                .text(node)
                .text(author)
                .i32(changes.size());
        for (Change change : changes) {
            out.u8(change.keyspace().code()).key(change.key());
        }
        out.u8(hash.completed().size());
        hash.completed().forEach(completed -> out.raw(completed.unsafeArray()));
        out.flag(hash.digest().isPresent());
        hash.digest().ifPresent(digest -> out.raw(digest.toHash().unsafeArray()));
        return out.toBytes();
    }

    /** Exact when all text is ASCII, so that most need no second buffer. */
    private int encodedSize() {
        int hashes = hash.completed().size() + (hash.digest().isPresent() ? 1 : 0);
        int size = 18 + node.length() + author.length() + Hash.BYTES * hashes;
        for (Change change : changes) {
            size += 3 + change.key().bytes().size();
        }
        return size;
    }

    /** @throws Malformed when these bytes are not an encoded record */
    public static RevisionRecord decode(long revision, Bytes encoded) {
        BinaryReader in = new BinaryReader(encoded);
        long atMillis = in.i64();
        String node = in.text();
        String author = in.text();
        List<Change> changes = in.list(CHANGES_MAX, () -> new Change(Keyspace.ofCode(in.u8()), in.key()));
        List<Hash> completed = in.repeat(in.u8(), in::hash);
        Optional<SetDigest> digest = in.flag() ? Optional.of(SetDigest.of(in.hash())) : Optional.empty();
        in.expectEnd();
        return new RevisionRecord(
                revision, atMillis, node, author, List.copyOf(changes), new RevisionHash(completed, digest));
    }
}
