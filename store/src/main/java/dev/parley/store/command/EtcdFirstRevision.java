package dev.parley.store.command;

import dev.parley.store.data.KeyRange;
import java.util.List;

/**
 * Makes revision 1, without a change, if there is no revision yet. An empty etcd is at revision 1, and its clients take 0 for "no
 * revision". The first write through the own API has revision 1, so only the etcd API asks for this, before its first answer.
 */
@StoredAs(113)
public record EtcdFirstRevision() implements Command.ClientCommand {
    @Override
    public int sinceLevel() {
        return EntryCodec.LEVEL_OF_ETCD;
    }

    @Override
    public List<KeyRange> writes(Command.Found found) {
        return List.of();
    }

    @Override
    public Command.Space space() {
        return Command.Space.NONE;
    }
}
