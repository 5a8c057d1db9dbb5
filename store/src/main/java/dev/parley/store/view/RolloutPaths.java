package dev.parley.store.view;

import dev.parley.store.command.ConfigScope;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Lazy;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Malformed;
import java.util.AbstractList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The paths of a roll-out, which can take a megabyte and never change.
 *
 * <p>A roll-out that began at format level 24 or later stores them separately, and its record has only their {@link RolloutOutline}. A
 * report, a tick or a pause therefore reads and rewrites little, and this list loads the paths on first use. The record of an older roll-out
 * contains the paths themselves.
 */
public final class RolloutPaths extends AbstractList<Key> implements RandomAccess {
    /** Takes the place of the number of paths in a record that has an outline. */
    private static final int SEPARATE = -1;

    private final Optional<RolloutOutline> outline;
    private final Supplier<List<Key>> paths;
    private final Supplier<NavigableSet<Key>> sorted;

    private RolloutPaths(Optional<RolloutOutline> outline, Supplier<List<Key>> paths) {
        this.outline = outline;
        this.paths = paths;
        this.sorted = new Lazy<>(() -> new TreeSet<>(paths.get()));
    }

    private static RolloutPaths loaded(Optional<RolloutOutline> outline, List<Key> paths) {
        List<Key> copy = List.copyOf(paths);
        return new RolloutPaths(outline, () -> copy);
    }

    /** The paths of a plain list are stored inside the record. */
    public static RolloutPaths of(List<Key> paths) {
        return paths instanceof RolloutPaths same ? same : loaded(Optional.empty(), paths);
    }

    /** The paths of a new roll-out. The caller must store what {@link #encode} returns. */
    public static RolloutPaths separate(ConfigProposal proposal) {
        return loaded(Optional.of(RolloutOutline.of(proposal.changes(), proposal.comment())), proposal.paths());
    }

    public boolean isSeparate() {
        return outline.isPresent();
    }

    /** The same paths, independent of the view from which they come. */
    RolloutPaths load() {
        return loaded(outline, paths.get());
    }

    /** Whether one of the paths belongs to the scope. */
    public boolean touches(ConfigScope scope) {
        Optional<Boolean> known = outline.flatMap(present -> present.touches(scope));
        if (known.isPresent() || scope.text().size() == 0) {
            return known.orElse(scope.isPrefix());
        }
        Key next = sorted.get().ceiling(new Key(scope.text()));
        return next != null && scope.range().contains(next);
    }

    /** See {@link RolloutOutline#weight}. An older roll-out is assumed to have the largest values. */
    public int weight() {
        return outline.map(RolloutOutline::weight)
                .orElseGet(() -> RolloutOutline.weightOf(size(), Limits.VALUE_BYTES_MAX));
    }

    @Override
    public Key get(int index) {
        return paths.get().get(index);
    }

    @Override
    public int size() {
        return outline.isPresent() ? outline.get().count() : paths.get().size();
    }

    /** The value in {@link dev.parley.store.data.Keyspace#CONFIG_ROLLOUT_PATHS}. */
    public static Bytes encode(List<Key> paths) {
        var out = new BinaryWriter(512);
        write(out, paths);
        return out.toBytes();
    }

    private static void write(BinaryWriter out, List<Key> paths) {
        out.i32(paths.size());
        paths.forEach(out::key);
    }

    /** Writes the part of the roll-out's record. */
    void writeTo(BinaryWriter out) {
        outline.ifPresentOrElse(present -> present.writeTo(out.i32(SEPARATE)), () -> write(out, this));
    }

    /** @param separate finds what {@link #encode} has returned */
    static RolloutPaths read(BinaryReader record, Supplier<Bytes> separate) {
        int count = record.i32();
        if (count == SEPARATE) {
            return new RolloutPaths(Optional.of(RolloutOutline.read(record)), new Lazy<>(() -> decode(separate.get())));
        }
        if (count < 0 || count > Limits.CHANGES_PER_PROPOSAL_MAX) {
            throw new Malformed("a roll-out cannot have " + count + " paths");
        }
        return loaded(Optional.empty(), record.repeat(count, record::key));
    }

    private static List<Key> decode(Bytes value) {
        var in = new BinaryReader(value);
        return in.list(Limits.CHANGES_PER_PROPOSAL_MAX, in::key);
    }
}
