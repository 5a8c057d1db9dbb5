package dev.parley.store.data;

import java.util.Optional;
import java.util.function.LongPredicate;

/** Reads the multi-version map. A read at a revision sees every version at or below it and nothing above. */
public interface MapView {
    /** The newest version at or below {@code revision}; a tombstone is a version. */
    Optional<Version> at(Keyspace keyspace, Key key, long revision);

    /** As {@link #at} but only a live one. */
    default Optional<Version.Live> liveAt(Keyspace keyspace, Key key, long revision) {
        return at(keyspace, key, revision)
                .filter(Version.Live.class::isInstance)
                .map(Version.Live.class::cast);
    }

    /** Visits the keys that are live at {@code revision}, in key order or backwards, until the visitor says stop. */
    void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor);

    /** How many keys are live at {@code revision}. Takes less time than a scan, because no value is read. */
    default long count(Keyspace keyspace, KeyRange range, long revision) {
        long[] count = {0};
        scan(keyspace, range, revision, false, (key, live) -> {
            count[0]++;
            return true;
        });
        return count[0];
    }

    /** What {@code revision} changed; empty when it is above the newest or was compacted. */
    Optional<RevisionRecord> revision(long revision);

    /**
     * A revision, at least {@code since}, up to which no later revision has changed the range. The result is a shortcut through the
     * history: a view that cannot tell cheaply returns {@code since}, and the caller reads the next {@link #revision} before it asks again.
     */
    default long unchangedUpTo(Keyspace keyspace, KeyRange range, long since) {
        return since;
    }

    /**
     * Visits the revision of every stored version in the range that is newer than {@code since}, in no order, and reads no value. The visitor
     * also gets the other versions that the search has to pass, which may be older, or newer than this view.
     *
     * @return false if the visitor has stopped the search, or if this view cannot search
     */
    default boolean visitRevisions(Keyspace keyspace, KeyRange range, long since, LongPredicate visitor) {
        return false;
    }

    /** A system cell: no history, newest content only. */
    Optional<Bytes> cell(Bytes name);

    /** Visits the cells whose name starts with {@code prefix}, in name order. */
    void cells(Bytes prefix, CellVisitor visitor);

    /** As {@link #cells}, for the names after {@code after}, which has the prefix too. The tables seek there instead of scanning. */
    default void cellsAfter(Bytes prefix, Bytes after, CellVisitor visitor) {
        cells(prefix, (name, content) -> name.compareTo(after) <= 0 || visitor.visit(name, content));
    }

    /** Called for each entry of a scan. */
    @FunctionalInterface
    interface Visitor {
        /** @return false to stop */
        boolean visit(Key key, Version.Live version);
    }

    @FunctionalInterface
    interface CellVisitor {
        /** @return false to stop */
        boolean visit(Bytes name, Bytes content);
    }
}
