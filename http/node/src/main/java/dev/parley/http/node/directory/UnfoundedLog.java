package dev.parley.http.node.directory;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.LogFormation;
import dev.parley.coordination.zookeeper.log.LogFormation.Formed;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.log.LogIndex;
import dev.parley.store.storage.StateStore;
import java.util.Optional;
import java.util.UUID;

/**
 * A log that the tables are bound to already, but that perhaps nobody has founded yet: an operator restored a backup, or
 * gave up a log that has fewer entries than the tables. Kept in the identity directory until it is founded, once.
 *
 * @param replaces whether it takes the place of the log in use; otherwise there must be none
 */
public record UnfoundedLog(UUID log, boolean replaces) {
    private static final String FOUND = "found ";
    private static final String REPLACE = "replace ";

    public static Optional<UnfoundedLog> in(NodeIdentity identity) {
        return identity.newLog()
                .map(text -> text.startsWith(REPLACE)
                        ? new UnfoundedLog(UUID.fromString(text.substring(REPLACE.length())), true)
                        : new UnfoundedLog(UUID.fromString(text.substring(FOUND.length())), false));
    }

    void writeTo(NodeIdentity identity) {
        identity.rememberNewLog((replaces ? REPLACE : FOUND) + log);
    }

    /** @throws StartFailure when the tables are not the ones that were bound to it */
    public void checkTables(StateStore store, NodeDirectory directory) {
        if (!store.log().equals(Optional.of(log))) {
            throw new StartFailure("the restore into " + directory.path()
                    + " was not finished; delete that directory and restore the backup again");
        }
    }

    public Formed form(EnsembleConnection connection, LogIndex applied, boolean mayBegin) {
        return replaces
                ? LogFormation.refound(connection, log, applied)
                : LogFormation.foundBehind(connection, log, applied, () -> mayBegin);
    }
}
