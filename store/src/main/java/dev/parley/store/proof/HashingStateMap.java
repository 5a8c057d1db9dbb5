package dev.parley.store.proof;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.RevisionRecord.RevisionHash;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.merkle.Frontier;
import dev.parley.store.merkle.GrowingFrontier;
import dev.parley.store.merkle.Hash;
import dev.parley.store.merkle.Hasher;
import dev.parley.store.merkle.SetDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The map as the commands of one batch see it. Whatever they write, in any keyspace, counts in the tree of revisions
 * and in the digest of the live state: no command has to think of it.
 */
public final class HashingStateMap implements StateMap, ReadThrough {
    /** Versions read are kept until the revision ends, because most are about to be replaced; so many bytes of them. */
    private static final int READ_BYTES_MAX = 4 << 20;

    /** What one takes beside its key and value, roughly. */
    private static final int READ_OVERHEAD_BYTES = 128;

    /** A map that was larger is not cleared but replaced, because it stays as large, and as slow to clear. */
    private static final int TOUCHED_CLEARED_MAX = 64;

    /** What is known of a key while a revision is made. */
    private static final class Touched {
        /** As the revision found it; absent when that was not kept. */
        private @Nullable Optional<Version> former;

        /** The hash of what the revision makes of it, if that lives; absent while nothing was written. */
        private @Nullable Optional<Hash> written;
    }

    /**
     * What the tree of all revisions and the digest of the live state go on from.
     *
     * <pre>
     *   8 revision, 32 digest, 8 count of leaves, 32 for each peak
     * </pre>
     *
     * @param revision that both are of
     */
    public record ProofState(long revision, Frontier frontier, SetDigest digest) {
        static final ProofState START = new ProofState(0, Frontier.EMPTY, SetDigest.EMPTY);

        Bytes encode() {
            BinaryWriter out = new BinaryWriter(
                            48 + Hash.BYTES * frontier.peaks().size())
                    .i64(revision)
                    .raw(digest.toHash().unsafeArray())
                    .i64(frontier.count());
            frontier.peaks().forEach(peak -> out.raw(peak.unsafeArray()));
            return out.toBytes();
        }

        public static Optional<ProofState> in(MapView view, Bytes cell) {
            return view.cell(cell).map(ProofState::decode);
        }

        private static ProofState decode(Bytes content) {
            BinaryReader in = new BinaryReader(content);
            long revision = in.i64();
            SetDigest digest = SetDigest.of(in.hash());
            long count = in.i64();
            Frontier frontier = new Frontier(count, in.repeat(Long.bitCount(count), in::hash));
            in.expectEnd();
            return new ProofState(revision, frontier, digest);
        }
    }

    private final StateMap map;
    private final Hasher hasher = new Hasher();

    /** The first key that this revision touched; most touch no other. */
    private @Nullable Change first;

    private Touched ofFirst = new Touched();
    private Map<Change, Touched> ofOthers = new HashMap<>();
    private int readBytes;
    private long revision;
    private @Nullable GrowingFrontier frontier;
    private SetDigest digest = SetDigest.EMPTY;

    /** @param revision newest one */
    public HashingStateMap(StateMap map, long revision) {
        this.map = map;
        this.revision = revision;
    }

    @Override
    public MapView source() {
        return map;
    }

    private GrowingFrontier frontier() {
        GrowingFrontier loaded = frontier;
        return loaded == null ? load() : loaded;
    }

    private GrowingFrontier load() {
        ProofState before = ProofState.in(map, SystemKeys.PROVEN).orElse(ProofState.START);
        if (before.revision() != revision) {
            throw new IllegalStateException("the tree is at revision " + before.revision() + ", not at " + revision);
        }
        GrowingFrontier loaded = new GrowingFrontier(before.frontier());
        frontier = loaded;
        digest = before.digest();
        return loaded;
    }

    private Touched touched(Keyspace keyspace, Key key) {
        Change known = first;
        if (known == null) {
            first = new Change(keyspace, key);
            return ofFirst;
        }
        return isOf(known, keyspace, key)
                ? ofFirst
                : ofOthers.computeIfAbsent(new Change(keyspace, key), change -> new Touched());
    }

    private static boolean isOf(Change change, Keyspace keyspace, Key key) {
        return change.keyspace() == keyspace && change.key().equals(key);
    }

    @Override
    public void put(Keyspace keyspace, Key key, Version version) {
        frontier();
        Touched known = touched(keyspace, key);
        Optional<Version> former = known.former;
        if (former == null) {
            former = map.at(keyspace, key, revision);
        }
        if (former.isPresent() && former.get() instanceof Version.Live replaced) {
            digest = digest.minus(LeafCodec.item(hasher, keyspace, key, replaced));
        }
        write(known, keyspace, key, version);
    }

    /** Saves {@link #put} the search for a former version, for a key that the caller knows to be missing at the newest revision. */
    public void create(Keyspace keyspace, Key key, Version version) {
        frontier();
        write(touched(keyspace, key), keyspace, key, version);
    }

    private void write(Touched known, Keyspace keyspace, Key key, Version version) {
        Optional<Hash> item = LeafCodec.item(hasher, keyspace, key, version);
        if (item.isPresent()) {
            digest = digest.plus(item.get());
        }
        known.written = item;
        map.put(keyspace, key, version);
    }

    /** The keys that a revision deletes which does nothing else. A value that was read once is not looked for again, nor kept. */
    public final class Deletion {
        private final List<Change> changes = new ArrayList<>();
        private SetDigest deleted = SetDigest.EMPTY;

        /** @param live as the key is at the newest revision */
        public void add(Keyspace keyspace, Key key, Version.Live live) {
            changes.add(new Change(keyspace, key));
            deleted = deleted.plus(LeafCodec.item(hasher, keyspace, key, live));
        }

        /** In the order in which they were added. */
        public List<Change> changes() {
            return changes;
        }
    }

    /** Makes the revision that deletes these keys. */
    public void record(RevisionRecord record, Deletion deletion) {
        frontier();
        digest = digest.minus(deletion.deleted.toHash());
        Version tombstone = new Version.Tombstone(record.revision());
        for (Change change : record.changes()) {
            map.put(change.keyspace(), change.key(), tombstone);
        }
        seal(record, change -> Optional.empty());
    }

    @Override
    public void record(RevisionRecord record) {
        seal(record, this::itemOf);
    }

    private void seal(RevisionRecord record, Function<Change, Optional<Hash>> items) {
        Hash leaf = hasher.leaf(LeafCodec.encode(record, items).unsafeArray());
        GrowingFrontier grown = frontier();
        List<Hash> completed = grown.append(hasher, leaf);
        boolean withDigest = grown.count() % RevisionHash.REVISIONS_PER_DIGEST == 0;
        RevisionHash hash = new RevisionHash(completed, withDigest ? Optional.of(digest) : Optional.empty());
        map.record(record.withHash(hash));
        revision = record.revision();
        first = null;
        ofFirst = new Touched();
        if (ofOthers.size() > TOUCHED_CLEARED_MAX) {
            ofOthers = new HashMap<>();
        } else if (!ofOthers.isEmpty()) {
            ofOthers.clear();
        }
        readBytes = 0;
    }

    private Optional<Hash> itemOf(Change change) {
        Touched known = change.equals(first) ? ofFirst : ofOthers.get(change);
        Optional<Hash> item = known == null ? null : known.written;
        if (item == null) {
            throw new IllegalStateException(change + " is recorded but was not written");
        }
        return item;
    }

    /** Writes down what the next batch goes on from; once for the whole batch. */
    public void end() {
        GrowingFrontier grown = frontier;
        if (grown != null) {
            map.putCell(SystemKeys.PROVEN, new ProofState(revision, grown.frontier(), digest).encode());
        }
    }

    @Override
    public void putCell(Bytes name, Bytes content) {
        map.putCell(name, content);
    }

    @Override
    public void removeCell(Bytes name) {
        map.removeCell(name);
    }

    @Override
    public void emptied(Keyspace keyspace, KeyRange range, long newest) {
        map.emptied(keyspace, range, newest);
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long atRevision) {
        if (atRevision != revision) {
            return map.at(keyspace, key, atRevision);
        }
        // A guarded write reads its key twice: to compare it, and to replace it.
        Change known = first;
        Optional<Version> found = known != null && isOf(known, keyspace, key) ? ofFirst.former : null;
        if (found == null) {
            found = map.at(keyspace, key, revision);
            keep(keyspace, key, found);
        }
        return found;
    }

    /** Whoever deletes a range scans it first. */
    @Override
    public void scan(Keyspace keyspace, KeyRange range, long atRevision, boolean reverse, Visitor visitor) {
        map.scan(keyspace, range, atRevision, reverse, (key, live) -> {
            if (atRevision == revision) {
                keep(keyspace, key, Optional.of(live));
            }
            return visitor.visit(key, live);
        });
    }

    private void keep(Keyspace keyspace, Key key, Optional<Version> found) {
        int valueBytes =
                found.orElse(null) instanceof Version.Live live ? live.value().size() : 0;
        int bytes = key.bytes().size() + valueBytes + READ_OVERHEAD_BYTES;
        if (readBytes + bytes <= READ_BYTES_MAX) {
            readBytes += bytes;
            touched(keyspace, key).former = found;
        }
    }
}
