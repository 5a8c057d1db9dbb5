package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import java.util.List;

/**
 * Encloses a command that a node has computed from a snapshot of the configuration. The node adds these wrappers on its own account, so they
 * need no permission beyond those of the enclosed command.
 */
public sealed interface ComputedChange extends Command.ClientCommand {
    Command.ClientCommand command();

    /** The change is a difference from the entries in a scope, and is void if one of them is put or deleted after the revision. */
    @StoredAs(235)
    record ComparedWith(ConfigScope scope, long revision, Command.ClientCommand command) implements ComputedChange {
        public ComparedWith {
            Bounds.notNegative("revision", revision);
        }
    }

    /** The end of the change also ends a reservation of the sending node, which saves the next change a round through the log. */
    @StoredAs(236)
    record UnderReservation(long number, Command.ClientCommand command) implements ComputedChange {}

    /**
     * The change is void if a name that may be confused with one of its new names is committed after the revision.
     *
     * @param names pairs of 64-bit hashes, as {@link dev.parley.store.config.RecentNames} describes them
     */
    @StoredAs(237)
    record WithNewNames(Bytes names, long revision, Command.ClientCommand command) implements ComputedChange {
        public static final int PAIR_BYTES = 2 * Long.BYTES;
        public static final int PAIRS_MAX = 256;

        public WithNewNames {
            Bounds.size("names", names, PAIRS_MAX * PAIR_BYTES);
            Bounds.notNegative("revision", revision);
        }

        @Override
        public int sinceLevel() {
            return Math.max(EntryCodec.LEVEL_OF_INTENDED_CONFIG, command.sinceLevel());
        }
    }

    @Override
    default Command unconditional() {
        return command().unconditional();
    }

    @Override
    default Command.Precondition precondition() {
        return command().precondition();
    }

    @Override
    default Space space() {
        return command().space();
    }

    @Override
    default int sinceLevel() {
        return Math.max(EntryCodec.LEVEL_OF_SERIAL_CHANGES, command().sinceLevel());
    }

    @Override
    default List<KeyRange> writes(Found found) {
        return command().writes(found);
    }
}
