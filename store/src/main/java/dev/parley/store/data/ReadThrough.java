package dev.parley.store.data;

import java.util.Optional;
import java.util.function.LongPredicate;

/** A view that answers from another one. */
public interface ReadThrough extends MapView {
    /** The one that answers at this moment. */
    MapView source();

    @Override
    default Optional<Version> at(Keyspace keyspace, Key key, long revision) {
        return source().at(keyspace, key, revision);
    }

    @Override
    default void scan(Keyspace keyspace, KeyRange range, long revision, boolean reverse, Visitor visitor) {
        source().scan(keyspace, range, revision, reverse, visitor);
    }

    @Override
    default long count(Keyspace keyspace, KeyRange range, long revision) {
        return source().count(keyspace, range, revision);
    }

    @Override
    default Optional<RevisionRecord> revision(long revision) {
        return source().revision(revision);
    }

    @Override
    default long unchangedUpTo(Keyspace keyspace, KeyRange range, long since) {
        return source().unchangedUpTo(keyspace, range, since);
    }

    @Override
    default boolean visitRevisions(Keyspace keyspace, KeyRange range, long since, LongPredicate visitor) {
        return source().visitRevisions(keyspace, range, since, visitor);
    }

    @Override
    default Optional<Bytes> cell(Bytes name) {
        return source().cell(name);
    }

    @Override
    default void cells(Bytes prefix, CellVisitor visitor) {
        source().cells(prefix, visitor);
    }

    @Override
    default void cellsAfter(Bytes prefix, Bytes after, CellVisitor visitor) {
        source().cellsAfter(prefix, after, visitor);
    }
}
