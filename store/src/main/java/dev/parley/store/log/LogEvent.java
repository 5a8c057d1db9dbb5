package dev.parley.store.log;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What a {@link ReplicatedLog} has to say. */
public sealed interface LogEvent {
    /**
     * Connected. Every append sent before was answered already, so the pipeline is empty.
     *
     * @param session grows with every new session; the same number again is a reconnect of the same session
     */
    record Connected(long session) implements LogEvent {}

    /** Not connected. Appends in flight are answered {@link AppendLost}; new ones are too until connected again. */
    record Suspended() implements LogEvent {}

    /** Stored at {@code index}, durable in a quorum. */
    record Appended(long ticket, LogIndex index) implements LogEvent {}

    /** Nobody knows: it may be in the log, may still come, or never. */
    record AppendLost(long ticket) implements LogEvent {}

    /** This send definitely stored nothing; the segment was sealed under it. The same entry may be sent again. */
    record AppendRefused(long ticket) implements LogEvent {}

    /**
     * The log's storage has reached a quota that others have set. {@link Suspended} follows, and {@link Connected} when there is some room.
     *
     * @param refused the send that definitely stored nothing; empty when the log's own bookkeeping was refused
     */
    record QuotaExceeded(OptionalLong refused) implements LogEvent {}

    /** Every append that anybody was told of before the request is at {@code index} or below. */
    record ReadIndex(long ticket, LogIndex index) implements LogEvent {}

    /** Consecutive entries from the index asked for; never empty. A hint follows when more are known to be there. */
    record Entries(List<StoredEntry> entries) implements LogEvent {}

    /** There is no entry at {@code next} yet. */
    record EndReached(LogIndex next) implements LogEvent {}

    /** Entries up to {@code trimmed} are gone: only a snapshot helps. */
    record BehindTrim(LogIndex trimmed) implements LogEvent {}

    /** The log could not be read now, nothing is known; ask again when connected. */
    record ReadFailed(String why) implements LogEvent {}

    /**
     * The log has an entry with the index and the stamp of the entry applied last.
     *
     * @param content that entry, because two histories can assign the same stamp; empty if the log begins after the index
     */
    record Verified(Optional<Bytes> content) implements LogEvent {

        public Verified() {
            this(Optional.empty());
        }
    }

    /** Something may have been appended: look. Also lost and repeated at will. */
    record Hint() implements LogEvent {}

    /** An invariant of the log is broken; the node must stop serving and say so. */
    record Broken(ReplicaFault problem, String detail) implements LogEvent {}

    /**
     * An entry as stored.
     *
     * @param stamp names this very creation of it: another log's entry at the same index has another stamp
     */
    record StoredEntry(LogIndex index, long stamp, Bytes content) {

        /** The upper half of a stamp changes whenever the log's servers elect a leader. */
        public static int epochOf(long stamp) {
            return (int) (stamp >>> 32);
        }
    }
}
