package dev.parley.store.config;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ConfigEntry;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What one revision did to one path of the configuration. */
public sealed interface ConfigHistoryItem {
    Key path();

    long revision();

    Optional<Clearance> clearance();

    /** Stores the presence of a clearance in the second bit of an older flag, so that items without a clearance keep their bytes. */
    private static void writeFlags(BinaryWriter out, boolean flag, Optional<Clearance> clearance) {
        out.u8((flag ? 1 : 0) | (clearance.isPresent() ? 2 : 0));
        clearance.ifPresent(present -> present.writeTo(out));
    }

    private static Optional<Clearance> readClearance(BinaryReader in, int flags) {
        return (flags & 2) == 0 ? Optional.empty() : Optional.of(Clearance.read(in));
    }

    /** The proposal behind a change. @param node through which it was proposed */
    record Source(long proposal, String node, String comment) {}

    /**
     * The stable value was put or deleted.
     *
     * @param deletedBy empty for a put, whose {@link ConfigEntry} names its proposal, and for a deletion by a roll-out
     */
    record Write(
            Key path,
            Version version,
            long atMillis,
            String author,
            Optional<Source> deletedBy,
            Optional<Clearance> clearance)
            implements ConfigHistoryItem {
        @Override
        public long revision() {
            return version.modRevision();
        }

        public Optional<Source> source() {
            if (version instanceof Version.Live live) {
                ConfigEntry entry = ConfigEntry.of(live);
                return Optional.of(new Source(entry.proposal(), entry.node(), entry.comment()));
            }
            return deletedBy;
        }

        Bytes encode() {
            BinaryWriter out =
                    new BinaryWriter(256).i64(revision()).i64(atMillis).text(author);
            writeFlags(out, deletedBy.isPresent(), clearance);
            deletedBy.ifPresent(by -> out.i64(by.proposal()).text(by.node()).text(by.comment()));
            return out.raw(VersionCodec.encode(version).unsafeArray()).toBytes();
        }

        static Write decode(Key path, Bytes content) {
            BinaryReader in = new BinaryReader(content);
            long revision = in.i64();
            long atMillis = in.i64();
            String author = in.text();
            int flags = in.u8();
            Optional<Clearance> clearance = readClearance(in, flags);
            Optional<Source> deletedBy =
                    (flags & 1) != 0 ? Optional.of(new Source(in.i64(), in.text(), in.text())) : Optional.empty();
            return new Write(path, VersionCodec.decode(revision, in.rest()), atMillis, author, deletedBy, clearance);
        }
    }

    /**
     * A roll-out began a stage, or was reverted.
     *
     * @param value that the clients of the stage see; empty if the roll-out deletes the path or was reverted
     */
    record RolloutStep(
            Key path,
            long revision,
            long atMillis,
            long rollout,
            Rollout.State state,
            int stage,
            String reason,
            Optional<Bytes> value,
            Optional<Clearance> clearance)
            implements ConfigHistoryItem {
        Bytes encode() {
            BinaryWriter out = new BinaryWriter(256).i64(revision).i64(atMillis).i64(rollout);
            out.u8(state.code()).i32(stage).text(reason);
            writeFlags(out, value.isPresent(), clearance);
            value.ifPresent(json -> out.raw(json.unsafeArray()));
            return out.toBytes();
        }

        static RolloutStep decode(Key path, Bytes content) {
            BinaryReader in = new BinaryReader(content);
            long revision = in.i64();
            long atMillis = in.i64();
            long rollout = in.i64();
            Rollout.State state = Rollout.State.ofCode(in.u8());
            int stage = in.i32();
            String reason = in.text();
            int flags = in.u8();
            Optional<Clearance> clearance = readClearance(in, flags);
            Optional<Bytes> value = (flags & 1) != 0 ? Optional.of(in.rest()) : Optional.empty();
            return new RolloutStep(path, revision, atMillis, rollout, state, stage, reason, value, clearance);
        }
    }

    /** The items of a revision that is not compacted, in the order of its changes. */
    static List<ConfigHistoryItem> of(MapView view, RevisionRecord record, KeyRange range) {
        List<Change> changes = record.changes().stream()
                .filter(change -> change.keyspace() == Keyspace.CONFIG || change.keyspace() == Keyspace.CONFIG_TRAIL)
                .filter(change -> range.contains(change.key()))
                .toList();
        if (changes.isEmpty()) {
            return List.of();
        }
        // A revision either changes stable values or moves roll-outs on; the trails that change with stable values are
        // no steps.
        boolean changesValues = changes.stream().anyMatch(change -> change.keyspace() == Keyspace.CONFIG);
        return changesValues ? writes(view, record, changes) : steps(view, record, changes);
    }

    private static List<ConfigHistoryItem> writes(MapView view, RevisionRecord record, List<Change> changes) {
        Optional<ConfigProposal> proposal = ConfigProposals.committed(view, record);
        Optional<Clearance> clearance = proposal.flatMap(ConfigProposal::clearance)
                .or(() -> changedRollouts(view, record).findFirst().flatMap(Rollout::clearance));
        Optional<Source> source = proposal.map(by -> new Source(by.id(), by.node(), by.comment()));
        List<ConfigHistoryItem> items = new ArrayList<>();
        for (Change change : changes) {
            if (change.keyspace() == Keyspace.CONFIG) {
                Optional<Version.Live> put = view.liveAt(Keyspace.CONFIG, change.key(), record.revision());
                Version version = put.isPresent() ? put.get() : new Version.Tombstone(record.revision());
                items.add(new Write(
                        change.key(),
                        version,
                        record.atMillis(),
                        record.author(),
                        put.isPresent() ? Optional.empty() : source,
                        clearance));
            }
        }
        return items;
    }

    private static List<ConfigHistoryItem> steps(MapView view, RevisionRecord record, List<Change> changes) {
        // Only a restore from a backup changes more than one roll-out in a revision.
        Map<Key, Rollout> rollouts = new HashMap<>();
        changedRollouts(view, record).forEach(rollout -> rollout.paths().forEach(path -> rollouts.put(path, rollout)));
        List<ConfigHistoryItem> items = new ArrayList<>();
        for (Change change : changes) {
            Rollout rollout = rollouts.get(change.key());
            if (rollout
                    != null) { // otherwise the trail was deleted together with a roll-out that is no longer remembered
                items.add(new RolloutStep(
                        change.key(),
                        record.revision(),
                        record.atMillis(),
                        rollout.id(),
                        rollout.state(),
                        rollout.begun().size(),
                        rollout.reason(),
                        Rollouts.stagedValue(view, change.key(), record.revision()),
                        rollout.clearance()));
            }
        }
        return items;
    }

    private static Stream<Rollout> changedRollouts(MapView view, RevisionRecord record) {
        return record.changes().stream()
                .filter(change -> change.keyspace() == Keyspace.CONFIG_ROLLOUT)
                .flatMap(change -> view.liveAt(Keyspace.CONFIG_ROLLOUT, change.key(), record.revision()).stream())
                .map(live -> Rollout.of(view, live));
    }
}
