package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.view.Quotas;
import java.util.List;

/** Changes how much may be stored below a prefix of keys, see {@link Quotas}. */
public sealed interface QuotaCommand extends Command.Conditional {

    /** The key of a quota in its keyspace has one byte more. */
    int PREFIX_BYTES_MAX = Key.SIZE_BYTES_MAX - 1;

    Bytes prefix();

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_QUOTAS;
    }

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /**
     * Makes a quota, or changes it. It may be below what there is: then nothing can be added before enough is deleted.
     *
     * @param bytesMax of keys and values together
     */
    @StoredAs(130)
    record PutQuota(Bytes prefix, long keysMax, long bytesMax) implements QuotaCommand {
        /** Instead of a number, for what is not limited. */
        public static final long UNLIMITED = Long.MAX_VALUE;

        public PutQuota {
            Bounds.size("prefix", prefix, PREFIX_BYTES_MAX);
            Bounds.notNegative("keys", keysMax);
            Bounds.notNegative("bytes", bytesMax);
        }
    }

    /** Deletes a quota. */
    @StoredAs(131)
    record DeleteQuota(Bytes prefix) implements QuotaCommand {
        public DeleteQuota {
            Bounds.size("prefix", prefix, PREFIX_BYTES_MAX);
        }

        @Override
        public Space space() {
            return Space.FOR_A_WHILE;
        }
    }
}
