package dev.parley.http.etcd;

import dev.parley.http.etcd.message.KeyValue;
import dev.parley.http.etcd.snapshot.RevisionSort;
import dev.parley.http.etcd.snapshot.SnapshotLease;
import dev.parley.http.etcd.snapshot.SnapshotWriter;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord;
import dev.parley.store.data.Version;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Leases;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes what a state has for clients of etcd: the keys as they were at the compaction revision, every change since, and the leases.
 * Revisions are those of this store.
 */
final class SnapshotContent {
    private static final int CHANGES_BETWEEN_CHECKS = 1_024;

    private final StateView view;
    private final SnapshotWriter out;
    private final Runnable goOn;
    private long passed;

    /** The newest revision that was written. */
    private long last;

    /** @param goOn asked again and again; throws when the snapshot is to be given up */
    SnapshotContent(StateView view, SnapshotWriter out, Runnable goOn) {
        this.view = view;
        this.out = out;
        this.goOn = goOn;
    }

    /** @param scratch directory for files that are needed meanwhile */
    void write(Path scratch) throws IOException {
        long compacted = ClusterState.compactionRevision(view);
        long newest = view.position().revision();
        writeLiveAt(compacted, scratch);
        long next = compacted + 1;
        while (next <= newest) {
            next = writeChangesOf(next);
        }
        if (last < newest) {
            // The newest revisions changed no key. A change of no key keeps etcd from giving them to others.
            out.delete(newest, 0, new byte[0]);
        }
        out.leases(leases(newest));
        out.finish(compacted);
    }

    private void writeLiveAt(long revision, Path scratch) throws IOException {
        try (RevisionSort sort = new RevisionSort(scratch)) {
            view.scan(Keyspace.KV, KeyRange.ALL, revision, false, (key, version) -> {
                try {
                    sort.add(version.modRevision(), encode(key, version));
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
                last = Math.max(last, version.modRevision());
                count();
                return true;
            });
            sort.writeTo(out, this::count);
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /** @return the revision that exists after it */
    private long writeChangesOf(long revision) throws IOException {
        var record = view.revision(revision);
        if (record.isEmpty()) {
            return RevisionGap.at(view, revision)
                    .map(RevisionGap::next)
                    .orElseThrow(() -> new IllegalStateException("there is no record of revision " + revision));
        }
        long place = 0;
        for (RevisionRecord.Change change : record.get().changes()) {
            if (change.keyspace() == Keyspace.KV) {
                write(change.key(), revision, place);
                last = revision;
                count();
                place++;
            }
        }
        return revision + 1;
    }

    private void write(Key key, long revision, long place) throws IOException {
        Version version = view.at(Keyspace.KV, key, revision)
                .orElseThrow(() -> new IllegalStateException("revision " + revision + " lacks a key that it changed"));
        switch (version) {
            case Version.Live live -> out.put(revision, place, encode(key, live));
            case Version.Tombstone tombstone ->
                out.delete(
                        revision,
                        place,
                        KeyValue.newBuilder()
                                .setKey(KeyAnswers.bytes(key.bytes()))
                                .build()
                                .toByteArray());
        }
    }

    private static byte[] encode(Key key, Version.Live version) {
        return KeyAnswers.keyValue(key, version).toByteArray();
    }

    private void count() {
        if (++passed % CHANGES_BETWEEN_CHECKS == 0) {
            goOn.run();
        }
    }

    private List<SnapshotLease> leases(long revision) {
        List<SnapshotLease> leases = new ArrayList<>();
        view.scan(Keyspace.LEASE, KeyRange.ALL, revision, false, (name, version) -> {
            long id = Long.parseLong(name.toString());
            Duration ttl = Duration.ofMillis(new BinaryReader(version.value()).i64());
            Duration left = Leases.find(view, id).map(Leases.Lease::left).orElse(ttl);
            leases.add(new SnapshotLease(id, seconds(ttl), seconds(left)));
            return true;
        });
        leases.sort(Comparator.comparing(SnapshotLease::id, Long::compareUnsigned));
        return leases;
    }

    /** At least one, because none would mean all of it. */
    private static long seconds(Duration duration) {
        return Math.max(1, duration.toSeconds());
    }
}
