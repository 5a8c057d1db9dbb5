package dev.parley.coordination.zookeeper.log;

import dev.parley.coordination.zookeeper.connection.DerivedPassword;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.recipe.MemberAnnouncement;
import dev.parley.store.log.LogIndex;
import dev.parley.store.log.ReplicaFault;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the cluster's log, or founds it, once in a cluster's life. Blocks; call it from a thread that may.
 *
 * <p>A log is only ever founded where there is none, by a node that knows none, when every configured peer says the
 * same of itself. A wiped ensemble beside nodes with data is a loss to be told, not a beginning.
 */
public final class LogFormation {
    private static final Logger LOG = LoggerFactory.getLogger(LogFormation.class);
    private static final int ATTEMPTS_MAX = 20;
    private static final int CHECK_ATTEMPTS_MAX = 3;
    private static final int BATCH_DELETES = 100;

    private LogFormation() {}

    /** How it went. */
    public sealed interface Formed {
        /** The log this node's tables belong to, or for a fresh node the one in use, whose beginning may be gone. */
        record Found(UUID log) implements Formed {}

        /** There was none; now there is. */
        record Founded(UUID log) implements Formed {}

        /** Nothing was changed. */
        record Refused(Reason reason, String detail) implements Formed {}

        /** The ensemble did not answer, or not for long enough; try again. */
        record Unavailable(String why) implements Formed {}
    }

    /** Why a node must not join now. */
    public enum Reason {
        /** This node has applied a log that the ensemble does not know (any more). */
        LOG_BEHIND_REPLICA(ReplicaFault.LOG_BEHIND_REPLICA.toString()),
        /** As before, and the ensemble has another log: this node's data belongs to another cluster, or to a log that was given up. */
        OTHER_LOG(ReplicaFault.LOG_BEHIND_REPLICA.toString()),
        /** There is no log, this node has nothing, but not every peer says the same. */
        PEERS_NOT_FRESH("peers-not-fresh"),
        /** This node would replace a log whose members still have sessions. */
        FORMER_MEMBERS("former-members");

        private final String code;

        Reason(String code) {
            this.code = code;
        }

        /** As shown to people. */
        public String code() {
            return code;
        }
    }

    /**
     * @param manifestLog the log named by this node's manifest; empty for a node without data
     * @param everyPeerIsFresh asked only when there is no log at all; true when each configured peer answered that it
     *     has no data either. May block.
     * @param newLog makes the identity of a log to be founded
     */
    public static Formed form(
            EnsembleConnection connection,
            Optional<UUID> manifestLog,
            BooleanSupplier everyPeerIsFresh,
            Supplier<UUID> newLog) {
        return attempted(() -> new Attempt(connection).form(manifestLog, everyPeerIsFresh, newLog));
    }

    /**
     * Gives up the log in use, if there is one, for a new one that goes on behind {@code applied}. Only the most
     * advanced node may do this: what the others applied beyond is lost to them. Deletes what was given up. May be called
     * again after a crash: the log is found then. Refuses while a member of the log in use has a session.
     */
    public static Formed refound(EnsembleConnection connection, UUID newLog, LogIndex applied) {
        return attempted(() -> new Attempt(connection).refound(newLog, applied.value()));
    }

    /**
     * As {@link #refound}, but only where there is no log, for tables that came out of a backup. May be called again
     * after a crash: the log is found then.
     *
     * @param everyPeerIsFresh asked only when there is no log; true when this node may found one
     */
    public static Formed foundBehind(
            EnsembleConnection connection, UUID newLog, LogIndex applied, BooleanSupplier everyPeerIsFresh) {
        return attempted(() -> new Attempt(connection).foundBehind(newLog, applied.value(), everyPeerIsFresh));
    }

    private interface Trial {
        Formed run() throws KeeperException, InterruptedException;
    }

    private static Formed attempted(Trial trial) {
        try {
            return trial.run();
        } catch (UnmetRequirement unmet) {
            return new Formed.Unavailable(unmet.getMessage());
        } catch (KeeperException failure) {
            return new Formed.Unavailable("ZooKeeper returned " + failure.code());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Formed.Unavailable("interrupted");
        }
    }

    private static final class Attempt {
        private final EnsembleConnection connection;
        private final String logs;

        Attempt(EnsembleConnection connection) {
            this.connection = connection;
            this.logs = connection.path("/log");
        }

        Formed form(Optional<UUID> manifestLog, BooleanSupplier everyPeerIsFresh, Supplier<UUID> newLog)
                throws KeeperException, InterruptedException {
            ZooKeeper zooKeeper = checkedHandle();
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                Stat stat = new Stat();
                Optional<UUID> current = inUse(zooKeeper, stat);
                if (manifestLog.isPresent()) {
                    return resume(manifestLog.get(), current);
                }
                if (current.isPresent()) {
                    return new Formed.Found(current.get());
                }
                if (!everyPeerIsFresh.getAsBoolean()) {
                    return new Formed.Refused(
                            Reason.PEERS_NOT_FRESH,
                            "no log exists, and not all peers have confirmed that they have no data");
                }
                createParents(zooKeeper);
                UUID log = newLog.get();
                if (found(zooKeeper, log, new RootRecord(0, 1, 0), 0)) {
                    return new Formed.Founded(log);
                }
            }
            return new Formed.Unavailable("the log was repeatedly created and deleted while this node was joining");
        }

        Formed refound(UUID newLog, long applied) throws KeeperException, InterruptedException {
            ZooKeeper zooKeeper = checkedHandle();
            if (hasMembers(zooKeeper) && !inUse(zooKeeper, new Stat()).equals(Optional.of(newLog))) {
                return new Formed.Refused(Reason.FORMER_MEMBERS, "former members still have sessions in ZooKeeper");
            }
            createParents(zooKeeper);
            Stat stat = new Stat();
            Formed formed = inUse(zooKeeper, stat).equals(Optional.of(newLog))
                    ? new Formed.Found(newLog)
                    : foundBehind(zooKeeper, newLog, applied, stat);
            return formed instanceof Formed.Unavailable || deleteOthers(zooKeeper, newLog)
                    ? formed
                    : new Formed.Unavailable("the previous log has not been deleted yet");
        }

        private boolean hasMembers(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
            try {
                return !zooKeeper
                        .getChildren(connection.path(MemberAnnouncement.PATH), false)
                        .isEmpty();
            } catch (KeeperException.NoNodeException none) {
                return false;
            }
        }

        /** Every server would keep them in its memory for ever. @return whether they are gone */
        private boolean deleteOthers(ZooKeeper zooKeeper, UUID log) throws KeeperException, InterruptedException {
            boolean deleted = true;
            for (String each : zooKeeper.getChildren(logs, false)) {
                deleted &= each.equals(log.toString())
                        || ZKUtil.deleteRecursive(zooKeeper, logs + "/" + each, BATCH_DELETES);
            }
            return deleted;
        }

        Formed foundBehind(UUID newLog, long applied, BooleanSupplier everyPeerIsFresh)
                throws KeeperException, InterruptedException {
            ZooKeeper zooKeeper = checkedHandle();
            createParents(zooKeeper);
            Stat stat = new Stat();
            Optional<UUID> current = inUse(zooKeeper, stat);
            if (current.isPresent()) {
                return resume(newLog, current);
            }
            if (!everyPeerIsFresh.getAsBoolean()) {
                return new Formed.Refused(
                        Reason.PEERS_NOT_FRESH, "this node's data comes from a backup, but cluster.may-begin is false");
            }
            return foundBehind(zooKeeper, newLog, applied, stat);
        }

        private Formed foundBehind(ZooKeeper zooKeeper, UUID newLog, long applied, Stat stat)
                throws KeeperException, InterruptedException {
            return found(zooKeeper, newLog, new RootRecord(0, applied + 1, applied), stat.getVersion())
                    ? new Formed.Founded(newLog)
                    : new Formed.Unavailable("another node changed the active log at the same time");
        }

        private static Formed resume(UUID known, Optional<UUID> current) {
            if (current.isPresent() && current.get().equals(known)) {
                return new Formed.Found(known);
            }
            String data = "this node's data comes from log " + known + ", but ";
            return current.map(other -> new Formed.Refused(Reason.OTHER_LOG, data + "the active log is " + other))
                    .orElseGet(() -> new Formed.Refused(Reason.LOG_BEHIND_REPLICA, data + "ZooKeeper has no log"));
        }

        private Optional<UUID> inUse(ZooKeeper zooKeeper, Stat stat) throws KeeperException, InterruptedException {
            try {
                byte[] data = zooKeeper.getData(logs, false, stat);
                if (connection.isExternal()) {
                    connection.adoptDigestOf(zooKeeper.getACL(logs, null));
                }
                return data == null || data.length == 0
                        ? Optional.empty()
                        : Optional.of(UUID.fromString(new String(data, java.nio.charset.StandardCharsets.US_ASCII)));
            } catch (KeeperException.NoNodeException none) {
                return Optional.empty();
            }
        }

        private void createParents(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
            if (connection.isExternal()) {
                // Asking the peers takes time, in which embedded servers may have founded the log.
                DerivedPassword.fallBackIfNeeded(connection);
                learnDigest(zooKeeper, logs);
            }
            if (!connection.sendsSecret()) {
                createMissing(zooKeeper, connection.path(DerivedPassword.MARKER));
            }
            createMissing(zooKeeper, logs);
        }

        /**
         * Lets the servers write an ACL for this session, to see how they hash passwords. The ephemeral znode for that is a sibling of
         * the first znode that has to be created, so it needs no further permission.
         */
        private void learnDigest(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
            String trial;
            try {
                trial = zooKeeper.create(
                        path + "-trial-", new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL_SEQUENTIAL);
            } catch (KeeperException.NoNodeException noParent) {
                learnDigest(zooKeeper, ZKPaths.getPathAndNode(path).getPath());
                return;
            } catch (KeeperException.NoAuthException refused) {
                throw UnmetRequirement.permissionToCreate(path);
            }
            boolean isKnown = connection.adoptDigestOf(zooKeeper.getACL(trial, null));
            try {
                zooKeeper.delete(trial, -1);
            } catch (KeeperException.NoAuthException createOnly) {
                LOG.debug("event=trial_left_to_the_session path={}", trial);
            }
            if (!isKnown) {
                throw UnmetRequirement.digestAlgorithm();
            }
        }

        /** Works upwards, because ZooKeeper checks the permission to create a znode before it checks whether the znode exists. */
        private void createMissing(ZooKeeper zooKeeper, String path) throws KeeperException, InterruptedException {
            try {
                zooKeeper.create(path, new byte[0], connection.aclFor(path), CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException there) {
                LOG.trace("event=exists path={}", path);
            } catch (KeeperException.NoNodeException noParent) {
                createMissing(zooKeeper, ZKPaths.getPathAndNode(path).getPath());
                createMissing(zooKeeper, path);
            } catch (KeeperException.NoAuthException refused) {
                throw connection.isExternal() ? UnmetRequirement.permissionToCreate(path) : refused;
            }
        }

        /** All or nothing; false when somebody else was first. */
        private boolean found(ZooKeeper zooKeeper, UUID log, RootRecord root, int logsVersion)
                throws KeeperException, InterruptedException {
            LogPaths paths = new LogPaths(logs, log);
            byte[] name = log.toString().getBytes(java.nio.charset.StandardCharsets.US_ASCII);
            byte[] segment = new SegmentRecord(root.base(), false).encode();
            List<Op> founding = List.of(
                    Op.setData(logs, name, logsVersion),
                    Op.create(paths.root(), root.encode(), connection.acl(), CreateMode.PERSISTENT),
                    Op.create(paths.segment(0), segment, connection.acl(), CreateMode.PERSISTENT));
            try {
                zooKeeper.multi(founding);
                return true;
            } catch (KeeperException.BadVersionException raced) {
                return false;
            } catch (KeeperException.ConnectionLossException ambiguous) {
                // Either it is there now, or it is not: the name is ours alone.
                return inUse(connection.handle(), new Stat()).equals(Optional.of(log));
            }
        }

        private ZooKeeper checkedHandle() throws KeeperException, InterruptedException {
            ZooKeeper zooKeeper = connection.handle();
            if (connection.isExternal()) {
                checkServer(zooKeeper);
                DerivedPassword.fallBackIfNeeded(connection);
                if (isBeingDropped(zooKeeper)) {
                    throw UnmetRequirement.finishedDrop(connection.path(""));
                }
            }
            return zooKeeper;
        }

        private boolean isBeingDropped(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
            try {
                return inUse(zooKeeper, new Stat()).equals(Optional.of(LogRemoval.DROPPED));
            } catch (KeeperException.NoAuthException closed) {
                // The next step fails too, and explains the missing permission.
                return false;
            }
        }
    }

    /** @throws UnmetRequirement if the server is too old, or refuses the login */
    static void checkServer(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
        checkServer(zooKeeper, CHECK_ATTEMPTS_MAX);
    }

    private static void checkServer(ZooKeeper zooKeeper, int attemptsLeft)
            throws KeeperException, InterruptedException {
        try {
            // This request came with 3.6, like the persistent watches that the log needs, and has no effect.
            zooKeeper.getEphemerals();
        } catch (KeeperException.UnimplementedException tooOld) {
            throw UnmetRequirement.version();
        } catch (KeeperException.SessionClosedRequireAuthException | KeeperException.AuthFailedException refused) {
            throw UnmetRequirement.login();
        } catch (KeeperException.ConnectionLossException closed) {
            // A server closes the connection after each refusal, which must not hide the reason from the next
            // check.
            if (attemptsLeft == 1) {
                throw closed;
            }
            checkServer(zooKeeper, attemptsLeft - 1);
        }
    }
}
