package dev.parley.store.data;

/**
 * The map as apply sees it: every write is visible to the next read at once. Confined to the thread that applies.
 * A failed read throws; the node must then halt, because it cannot know what the others decided.
 */
public interface StateMap extends MapView {
    void put(Keyspace keyspace, Key key, Version version);

    /** Called once per revision, in order, with no gap, after the puts of that revision. */
    void record(RevisionRecord record);

    void putCell(Bytes name, Bytes content);

    void removeCell(Bytes name);

    /** Called between two commands of an entry, where the map may move what the entry has written so far out of memory. */
    default void betweenCommands() {}

    /** Says that no key of the range lives at the newest revision, which {@code revision} is, so that scans may pass it over. */
    default void emptied(Keyspace keyspace, KeyRange range, long revision) {}
}
