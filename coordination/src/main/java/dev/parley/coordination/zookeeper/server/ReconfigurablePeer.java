package dev.parley.coordination.zookeeper.server;

import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.quorum.Election;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper peer with dynamic reconfiguration. It differs from the stock peer in four ways.
 *
 * <p>It stores every proposed and every committed membership durably before it acts on it. A server that acknowledged a change and then
 * forgot it could help the former voters to elect a second leader.
 *
 * <p>It leaves the founding membership at version 0. The stock leader assigns a version as soon as it is elected, and earlier releases
 * of Parley, which run without reconfiguration, reject followers that have one. That would break a rolling upgrade.
 *
 * <p>It can start without being a voter, and then follows the leader without being counted. ZooKeeper's observers cannot serve this
 * purpose: the leader refuses to promote an observer that the new majority needs, as the step from one voter to two does.
 *
 * <p>It uses {@link JointElection}, which also finds a leader after a change was interrupted.
 */
class ReconfigurablePeer extends QuorumPeer {

    private final MembershipStore store;
    private final Object lock = new Object();
    private volatile @Nullable QuorumCnxManager electionConnections;

    /** Empty until {@link #start}. Written under the lock. */
    private volatile Optional<Known> known = Optional.empty();

    /** This server as it was configured, for the time in which it is no voter. */
    private volatile Optional<QuorumServer> self = Optional.empty();

    /** @param voters the ids of the committed membership, which every linearizable read needs */
    private record Known(Agreement state, Set<Integer> voters) {
        Known(Agreement state) {
            this(state, state.committed().ids());
        }
    }

    ReconfigurablePeer(MembershipStore store) throws SaslException {
        this.store = store;
    }

    /** The committed voters. The result changes before this server tells any other that a change is committed. */
    Set<Integer> voters() {
        return known.map(Known::voters).orElse(Set.of());
    }

    @Override
    public boolean isReconfigEnabled() {
        return true;
    }

    @Override
    public synchronized void start() {
        self = Optional.ofNullable(getView().get(getMyId()));
        Optional<Agreement> stored = store.load();
        stored.ifPresent(this::restore);
        known = Optional.of(new Known(stored.orElseGet(() -> Agreement.of(membershipOf(getQuorumVerifier())))));
        super.start();
    }

    /** ZooKeeper calls this again after each change of the voters, when it has shut down the previous election and its connections. */
    @Override
    protected Election createElectionAlgorithm(int type) {
        QuorumCnxManager connections = createCnxnManager();
        electionConnections = connections;
        connections.listener.start();
        var election = new JointElection(this, connections);
        election.start();
        return election;
    }

    @Override
    public @Nullable QuorumCnxManager getQuorumCnxManager() {
        return electionConnections;
    }

    /** Runs on the peer's thread before each election, which it can delay. */
    void awaitElection() throws InterruptedException {}

    private void restore(Agreement state) {
        // ZooKeeper only accepts a higher version, and the stored one may be 0 like the configured one.
        getQuorumVerifier().setVersion(-1);
        super.setQuorumVerifier(verifierOf(state.committed()), false);
        state.proposed().ifPresent(proposed -> super.setLastSeenQuorumVerifier(verifierOf(proposed), false));
    }

    /** Includes this server even if it does not vote, because ZooKeeper refuses to start otherwise. No quorum is derived from this. */
    @Override
    public Map<Long, QuorumServer> getView() {
        Map<Long, QuorumServer> view = new HashMap<>(super.getView());
        self.ifPresent(server -> view.putIfAbsent(server.id, server));
        return view;
    }

    @Override
    public QuorumVerifier setQuorumVerifier(QuorumVerifier committed, boolean writeToDisk) {
        synchronized (lock) {
            known.map(Known::state)
                    .filter(state -> committed.getVersion() > state.committed().version())
                    .ifPresent(state -> save(membershipOf(committed), state.proposed()));
        }
        return super.setQuorumVerifier(committed, false);
    }

    @Override
    public void setLastSeenQuorumVerifier(QuorumVerifier proposed, boolean writeToDisk) {
        if (isAssignedByElection(proposed.getVersion())) {
            return;
        }
        synchronized (lock) {
            known.ifPresent(now -> save(now.state().committed(), Optional.of(membershipOf(proposed))));
        }
        super.setLastSeenQuorumVerifier(proposed, false);
    }

    /** The version of a real change is the zxid of its transaction, and no transaction has the counter 0. */
    private static boolean isAssignedByElection(long version) {
        return version != Membership.FOUNDING && ZxidUtils.getCounterFromZxid(version) == 0;
    }

    private void save(Membership committed, Optional<Membership> proposed) {
        var state = new Agreement(committed, proposed.filter(next -> next.version() > committed.version()));
        if (!known.map(Known::state).equals(Optional.of(state))) {
            store.save(state);
            known = Optional.of(new Known(state));
        }
    }

    private static Membership membershipOf(QuorumVerifier verifier) {
        return new Membership(
                verifier.getVersion(),
                verifier.getVotingMembers().values().stream()
                        .map(server -> new EmbeddedConfig.Peer(
                                (int) server.id,
                                bracketed(server.addr.getOne().getHostString()),
                                server.addr.getOne().getPort(),
                                server.electionAddr.getOne().getPort()))
                        .toList());
    }

    private static String bracketed(String host) {
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    private QuorumVerifier verifierOf(Membership membership) {
        try {
            return configFromString(membership.text().replace(',', '\n'));
        } catch (IOException | ConfigException invalid) {
            throw new IllegalStateException(
                    "ZooKeeper rejected the stored list of voters " + membership.text(), invalid);
        }
    }
}
