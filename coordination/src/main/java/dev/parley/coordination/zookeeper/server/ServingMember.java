package dev.parley.coordination.zookeeper.server;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestRecord;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server in this process while it serves clients, as the leader of its ensemble or as a follower. Any thread. */
public final class ServingMember {
    private static final Logger LOG = LoggerFactory.getLogger(ServingMember.class);

    /** A leader resigns when it would have to number a transaction higher than this. */
    static final long COUNTER_MAX = 0xFFFF_FFFEL;

    /** The followers share the queued bytes, so this is also the limit for all of them together. */
    private static final long QUEUED_BYTES_MAX = 2 * EmbeddedZooKeeper.UNWRITTEN_BYTES_MAX;

    private final CommittedTree tree;
    private final ZooKeeperServer zooKeeper;
    private final ObservedDatabase database;
    private final int server;
    private final Supplier<Set<Integer>> voters;
    private final LongSupplier acceptedEpoch;
    private final Optional<LongSupplier> lastProposed;

    /** @param lastProposed the newest transaction that was sent to the members; empty for a follower */
    ServingMember(
            int server,
            Supplier<Set<Integer>> voters,
            ZooKeeperServer zooKeeper,
            ObservedDatabase database,
            LongSupplier acceptedEpoch,
            Optional<LongSupplier> lastProposed) {
        this.tree = new CommittedTree(database.getDataTree());
        this.zooKeeper = zooKeeper;
        this.database = database;
        this.server = server;
        this.voters = voters;
        this.acceptedEpoch = acceptedEpoch;
        this.lastProposed = lastProposed;
    }

    public CommittedTree tree() {
        return tree;
    }

    public boolean isLeader() {
        return lastProposed.isPresent();
    }

    /** A follower has its data a moment before it accepts sessions. */
    public boolean acceptsSessions() {
        return zooKeeper.isRunning();
    }

    public Voter voter() {
        return new Voter(server, voters.get(), acceptedEpoch.getAsLong());
    }

    /**
     * Has a leader say when its tree shows every write that was acknowledged to anybody before this call, unless another one leads by
     * now. Nothing happens for a follower, or when the leader ends before.
     *
     * @param then told of the epoch that it leads, at once or on the thread that applies transactions, which it must not block
     */
    public void whenComplete(Consumer<Voter> then) {
        lastProposed.ifPresent(proposed -> {
            long zxid = proposed.getAsLong();
            var leader = new Voter(server, voters.get(), ZxidUtils.getEpochFromZxid(zxid));
            database.whenApplied(zxid, () -> then.accept(leader));
        });
    }

    /** What became of a transaction. @param path that its last operation made; empty when it failed */
    public record Outcome(Code code, String path) {}

    /**
     * Hands the server a transaction of a client in this process. Over the connection it would pass three more threads on its way there, and
     * three on the way back. The ensemble checks session and rights as for any other.
     *
     * @param session the id of one that is connected to this server
     * @param ids as which the session has authenticated
     * @param operations the last one creates a znode
     * @param then told on the thread that applies transactions, which it must not block; never when the server ends before, which cuts the
     *     connection
     * @return false when the server has ended, and nothing was sent
     */
    public boolean submit(long session, List<Id> ids, List<Op> operations, Consumer<Outcome> then) {
        if (tree.hasEnded() || !zooKeeper.isRunning()) {
            return false;
        }
        int number = database.expect(session, result -> {
            if (!tree.hasEnded()) {
                Code code = Code.get(result.err);
                then.accept(new Outcome(code, code == Code.OK ? result.multiResult.getLast().path : ""));
            }
        });
        send(session, number, OpCode.multi, new MultiOperationRecord(operations), ids);
        return true;
    }

    /** For a leader, itself and the servers that follow it, whether they vote or not. */
    public Set<Integer> connectedServers() {
        Set<Integer> connected = new HashSet<>(Set.of(server));
        if (zooKeeper instanceof LeaderZooKeeperServer leading && leading.getLeader() != null) {
            leading.getLeader().getForwardingFollowers().stream()
                    .filter(LearnerHandler::synced)
                    // The handler has no public accessor for its server's id.
                    .map(follower -> follower.getLearnerHandlerInfo().get("sid"))
                    .forEach(id -> connected.add(Integer.parseInt(String.valueOf(id))));
        }
        return connected;
    }

    /**
     * Disconnects the followers for which this leader has queued too much. A follower whose disk is slow reads nothing while it stores a
     * snapshot, and ZooKeeper limits only the time that it waits for such a follower. The follower connects again by itself.
     */
    public void dropBackloggedFollowers() {
        dropBackloggedFollowers(QUEUED_BYTES_MAX);
    }

    void dropBackloggedFollowers(long queuedBytesMax) {
        if (zooKeeper instanceof LeaderZooKeeperServer leading && leading.getLeader() != null) {
            for (LearnerHandler follower : leading.getLeader().getLearners()) {
                Map<String, Object> info = follower.getLearnerHandlerInfo();
                if (info.get("queued_packets_size") instanceof Long queued && queued > queuedBytesMax) {
                    LOG.atWarn()
                            .addKeyValue("server", info.get("sid"))
                            .addKeyValue("queued_bytes", queued)
                            .log("disconnecting a ZooKeeper follower that does not keep up");
                    follower.shutdown();
                }
            }
        }
    }

    /**
     * Proposes other voters, on the condition that the membership still has this version. ZooKeeper only lets its superuser do that.
     * Parley configures no password for that user, so no client can change the voters over a connection, whatever secret it knows.
     *
     * @param session the id of one that is connected to this server
     * @return the result; it never completes if the server ends first
     */
    public CompletableFuture<Code> reconfigure(long session, long version, List<EmbeddedConfig.Peer> next) {
        var outcome = new CompletableFuture<Code>();
        if (!tree.hasEnded() && zooKeeper.isRunning()) {
            int number = database.expect(session, result -> outcome.complete(Code.get(result.err)));
            var change = new ReconfigRequest(null, null, Membership.serverList(next), version);
            send(session, number, OpCode.reconfig, change, List.of(new Id("super", "")));
        }
        return outcome;
    }

    private void send(long session, int number, int type, Record content, List<Id> ids) {
        var request = new Request(null, session, number, type, RequestRecord.fromRecord(content), ids);
        request.setOwner(ServerCnxn.me);
        zooKeeper.submitRequestNow(request);
    }

    /** The server may apply from now on what was not agreed on. */
    void end() {
        tree.end();
        database.forgetWaiting();
        if (isLeader() && ZxidUtils.getCounterFromZxid(zooKeeper.getZxid()) > COUNTER_MAX) {
            LOG.info("ZooKeeper has used up its transaction counter and holds a routine election to reset it");
        }
    }
}
