package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import java.util.List;

/** About locks, semaphores, elections and what they guard. */
public sealed interface LockCommand extends Command.ClientCommand {
    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /** Older nodes treat an entry as corrupt if its lock has a name such as {@code orders/7}. */
    private static int levelOf(String name) {
        return Bounds.isName(name) ? EntryCodec.LOWEST_LEVEL : EntryCodec.LEVEL_OF_ONE_HOLDER;
    }

    /**
     * Asks for permits of a lock. An exclusive lock and an election take all of them.
     *
     * @param lease not {@link LeaseChoice.None}: what nobody keeps alive would be held for ever
     * @param limit permits there are; all who use the lock must name the same
     * @param value of a candidate, empty otherwise
     * @param queue whether to wait when it is held
     */
    record Acquire(LockName lock, String owner, LeaseChoice lease, int permits, int limit, Bytes value, boolean queue)
            implements LockCommand {
        public Acquire {
            Bounds.owner(owner);
            Bounds.permits(permits, limit);
            Bounds.size("value", value, Limits.CANDIDATE_VALUE_BYTES_MAX);
            if (lease instanceof LeaseChoice.None) {
                throw new IllegalArgumentException("a lock needs a lease");
            }
        }

        /** The same under a lease that is there already. */
        public Acquire under(long existing) {
            return new Acquire(lock, owner, new LeaseChoice.Existing(existing), permits, limit, value, queue);
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock.name());
        }
    }

    /**
     * Ends the wait of one request.
     *
     * @param ask which request; one that took over its place is not touched
     * @param release also when it was granted in the meantime, because nobody is there any more to take it
     */
    record Abandon(LockName lock, long lease, String owner, long ask, boolean release) implements LockCommand {
        public Abandon {
            Bounds.owner(owner);
        }

        @Override
        public Space space() {
            return Space.NONE;
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock.name());
        }
    }

    /** Lets go what was granted with this token; those who wait get it. */
    record Release(LockName lock, long token) implements LockCommand {
        @Override
        public Space space() {
            return Space.NONE;
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock.name());
        }
    }

    /** Changes what the leader of an election says of itself. */
    record SetCandidateValue(LockName lock, long token, Bytes value) implements LockCommand {
        public SetCandidateValue {
            Bounds.size("value", value, Limits.CANDIDATE_VALUE_BYTES_MAX);
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock.name());
        }
    }

    /** Notes that the function of the singleton with this token has returned, while its term goes on. */
    record MarkReturned(LockName lock, long token) implements LockCommand {
        @Override
        public int sinceLevel() {
            return EntryCodec.LEVEL_OF_ONE_HOLDER;
        }
    }

    /** From now on writes below {@code prefix} need a fence of this lock. */
    record PutGuard(String lock, String id, Bytes prefix) implements LockCommand {
        public PutGuard {
            LockName.requireValid(lock);
            Bounds.name(id);
            Bounds.size("prefix", prefix, Key.SIZE_BYTES_MAX);
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock);
        }
    }

    record DeleteGuard(String lock, String id) implements LockCommand {
        public DeleteGuard {
            LockName.requireValid(lock);
            Bounds.name(id);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }

        @Override
        public int sinceLevel() {
            return levelOf(lock);
        }
    }
}
