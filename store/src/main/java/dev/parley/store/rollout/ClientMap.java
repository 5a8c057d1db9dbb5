package dev.parley.store.rollout;

import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.ReadThrough;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.data.Version.Live;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The state as one client sees it: its configuration has the values that roll-outs gave the client, and a revision changed a path only if
 * it changed what the client sees of it. All else is as it is. So whatever reads a state, such as a watch, need not know of roll-outs.
 *
 * @param reader is told when the client is shown a value that others do not see yet
 * @param withheld the roll-outs whose values the client does not get, although they have reached it
 */
public record ClientMap(MapView source, ConfigClient client, Reader reader, Set<Long> withheld) implements ReadThrough {
    public ClientMap(MapView source, ConfigClient client, Reader reader) {
        this(source, client, reader, Set.of());
    }

    /** Who wants to know which clients have a new value. */
    @FunctionalInterface
    public interface Reader {
        Reader NOBODY = (rollout, client, since) -> {};

        /** @param since the revision that gave it to the client */
        void read(long rollout, ConfigClient client, long since);
    }

    @Override
    public Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        Optional<Version> stable = source.at(keyspace, key, revision);
        if (keyspace != Keyspace.CONFIG) {
            return stable;
        }
        Optional<PathTrail> trail =
                source.liveAt(Keyspace.CONFIG_TRAIL, key, revision).map(PathTrail::of);
        if (trail.isEmpty()) {
            return stable;
        }
        Function<PathTrail.Passage, Optional<Long>> sinceOf = passage ->
                withheld.contains(passage.rollout()) ? Optional.empty() : passage.since(source, client, revision);
        if (reader != Reader.NOBODY) {
            trail.get().running().map(PathTrail.Running::passage).ifPresent(passage -> sinceOf.apply(passage)
                    .ifPresent(since -> reader.read(passage.rollout(), client, since)));
        }
        return trail.get().seenBy(sinceOf, stable);
    }

    @Override
    public void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        if (keyspace != Keyspace.CONFIG) {
            source.scan(keyspace, range, revision, reverse, visitor);
            return;
        }
        Deque<Key> rolledOut = new ArrayDeque<>();
        source.scan(Keyspace.CONFIG_TRAIL, range, revision, reverse, (path, trail) -> rolledOut.add(path));
        boolean[] goOn = {true};
        source.scan(Keyspace.CONFIG, range, revision, reverse, (path, live) -> {
            while (goOn[0] && !rolledOut.isEmpty() && isBefore(rolledOut.getFirst(), path, reverse)) {
                goOn[0] = visit(rolledOut.remove(), revision, visitor);
            }
            if (goOn[0]) {
                boolean differs = path.equals(rolledOut.peek());
                goOn[0] = differs ? visit(rolledOut.remove(), revision, visitor) : visitor.visit(path, live);
            }
            return goOn[0];
        });
        while (goOn[0] && !rolledOut.isEmpty()) {
            goOn[0] = visit(rolledOut.remove(), revision, visitor);
        }
    }

    private static boolean isBefore(Key one, Key other, boolean reverse) {
        return reverse ? one.compareTo(other) > 0 : one.compareTo(other) < 0;
    }

    private boolean visit(Key path, long revision, Visitor visitor) {
        Optional<Live> seen = liveAt(Keyspace.CONFIG, path, revision);
        return seen.isEmpty() || visitor.visit(path, seen.get());
    }

    @Override
    public long count(Keyspace keyspace, KeyRange range, long revision) {
        if (keyspace != Keyspace.CONFIG) {
            return source.count(keyspace, range, revision);
        }
        long[] count = {0};
        scan(keyspace, range, revision, false, (path, live) -> {
            count[0]++;
            return true;
        });
        return count[0];
    }

    @Override
    public Optional<RevisionRecord> revision(long revision) {
        return source.revision(revision).map(this::seen);
    }

    @Override
    public long unchangedUpTo(Keyspace keyspace, KeyRange range, long since) {
        long stable = source.unchangedUpTo(keyspace, range, since);
        return keyspace == Keyspace.CONFIG
                ? Math.min(stable, source.unchangedUpTo(Keyspace.CONFIG_TRAIL, range, since))
                : stable;
    }

    /** What a record of the source has changed for this client. */
    public RevisionRecord seen(RevisionRecord record) {
        List<Change> changes = new ArrayList<>(record.changes().size());
        Set<Key> paths = new HashSet<>();
        for (Change change : record.changes()) {
            if (change.keyspace() != Keyspace.CONFIG && change.keyspace() != Keyspace.CONFIG_TRAIL) {
                changes.add(change);
            } else if (paths.add(change.key()) && isSeen(change, record.revision())) {
                changes.add(new Change(Keyspace.CONFIG, change.key()));
            }
        }
        return new RevisionRecord(
                record.revision(), record.atMillis(), record.node(), record.author(), changes, record.hash());
    }

    /** A watch examines the changes of all paths before it selects its own, so this lookup does not make the client a reader. */
    private boolean isSeen(Change change, long revision) {
        Key path = change.key();
        Optional<Live> trail = source.liveAt(Keyspace.CONFIG_TRAIL, path, revision);
        if (change.keyspace() == Keyspace.CONFIG && trail.isEmpty()) {
            return true; // Without a roll-out, every client sees the change, so its value need not be read.
        }
        return new ClientMap(source, client, Reader.NOBODY, withheld)
                .at(Keyspace.CONFIG, path, revision)
                .filter(version -> version.modRevision() == revision)
                .isPresent();
    }
}
