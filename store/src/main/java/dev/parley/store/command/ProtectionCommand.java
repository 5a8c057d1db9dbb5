package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.KeyRange;
import java.util.List;

/** Changes which parts of the configuration are protected or frozen. */
public sealed interface ProtectionCommand extends Command.ClientCommand {
    ProtectedScope.Selection selection();

    @Override
    default int sinceLevel() {
        return EntryCodec.LEVEL_OF_TEAMS;
    }

    @Override
    default List<KeyRange> writes(Found found) {
        return List.of();
    }

    /** These records are small and few, and an operator may need a freeze while the disk is nearly full. */
    @Override
    default Space space() {
        return Space.FOR_A_WHILE;
    }

    @StoredAs(154)
    record Protect(ProtectedScope.Selection selection, ProtectionPolicy policy) implements ProtectionCommand {
        @Override
        public int sinceLevel() {
            return policy.defaultStages().isEmpty() ? EntryCodec.LEVEL_OF_TEAMS : EntryCodec.LEVEL_OF_TARGETS;
        }
    }

    @StoredAs(155)
    record Unprotect(ProtectedScope.Selection selection) implements ProtectionCommand {}

    @StoredAs(156)
    record Freeze(ProtectedScope.Selection selection, String comment) implements ProtectionCommand {
        public Freeze {
            Bounds.text("comment", comment);
        }
    }

    @StoredAs(157)
    record Unfreeze(ProtectedScope.Selection selection) implements ProtectionCommand {}
}
