package dev.parley.store.storage;

import dev.parley.store.data.StateMap;
import dev.parley.store.log.LogIndex;
import dev.parley.store.proof.HistoryChain;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Where the state machine's map lives. Confined to the owner thread, but for {@link #view()} and {@link #log()}.
 * A failure to read or write throws {@link StoreFailure}; the node must halt.
 */
public interface StateStore extends AutoCloseable {
    /** The id of the directory, which it got when it was made. */
    UUID id();

    /** The log this state comes from; empty in a directory that never followed one. */
    Optional<UUID> log();

    /** Binds a fresh directory to a log, durably. @throws IllegalStateException when bound to another one */
    void bind(UUID log);

    /** What apply writes into. Changes show to readers at the next {@link #publish}. */
    StateMap map();

    /** Makes everything written so far visible to readers, as of {@code position}. Called after each entry. */
    void publish(Position position);

    /** The newest published state. */
    Position position();

    /** How far the state is on disk; advances after a flush, some time later. */
    Position durable();

    /**
     * Called after each publish and on each tick of the owner: starts a flush or a merge in the background when one is
     * due, and collects the result of one that has finished.
     */
    void maintain(long nowNanos);

    /** How much space the disk has, as of at most a second ago. */
    Room room();

    /** The newest published state, for any thread. The caller closes it. */
    StateView view();

    /**
     * Replaces everything by a state of the same log that was made elsewhere, durably; the directory gets another id.
     * Open views stay readable. Changes of the former state that were not durable are lost.
     */
    void install(Incoming incoming, Replaced former);

    /** What is known about a state that a snapshot replaces. */
    enum Replaced {
        /** The snapshot continues the state, whose files are deleted. */
        OUTDATED,
        /** The files are set aside, so that an operator can examine the damage. */
        DAMAGED,
        /** The state may hold writes that the snapshot lacks, so its files are set aside. */
        UNVERIFIED
    }

    /**
     * Sets who is notified when a view reads something that does not verify.
     *
     * @param listener called on any thread, perhaps often, with the {@linkplain StateView#store directory} and the damage; the
     *     reader of the view gets a {@link DamagedTables} all the same
     */
    void onDamage(BiConsumer<UUID, String> listener);

    /** The owner is to end soon: from now on it does not wait for space on a full disk, which is a failure then. Any thread. */
    default void stopWaiting() {}

    /** Asks for a flush ahead of schedule. A later {@link #maintain} starts it. */
    void requestFlush();

    /** Stops background work, without a last flush: a close must not be needed. May be called twice. */
    @Override
    void close();

    /** A state made elsewhere, whole and verified, that waits on this node's disk. */
    interface Incoming {
        /** The log it comes from. */
        Optional<UUID> log();

        Position position();

        HistoryChain history();
    }

    /** Room on the disk, by a reserve that is configured. */
    enum Room {
        ENOUGH,
        /** Less than the reserve is free: nothing that takes room may be proposed. */
        SHORT,
        /** Less than half of it: what is left is for the cluster itself. */
        SPENT
    }

    /**
     * A point of the log and of the store.
     *
     * @param stamp of the entry at {@code applied}, see {@link dev.parley.store.log.LogEvent.StoredEntry}
     * @param revision newest revision
     */
    record Position(LogIndex applied, long stamp, long revision) {
        public static final Position START = new Position(LogIndex.BEFORE_FIRST, 0, 0);
    }
}
