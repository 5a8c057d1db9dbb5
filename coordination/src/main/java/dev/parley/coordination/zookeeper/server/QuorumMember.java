package dev.parley.coordination.zookeeper.server;

import dev.parley.store.disk.DiskCalls;
import dev.parley.store.disk.DiskMonitor;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.DigestWatcher;
import org.apache.zookeeper.metrics.impl.NullMetricsProvider;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.server.util.ZxidUtils;
import org.jspecify.annotations.Nullable;

/** This process' member of an ensemble, which may or may not vote. */
final class QuorumMember implements Server {
    static final int CLIENTS_MAX = 200;
    private static final long START_MILLIS_MAX = 60_000;
    private static final long STOP_MILLIS_MAX = 10_000;

    /** Longer than an election takes whose members hear each other. */
    private static final long CONNECT_ANEW_MILLIS = 8_000;

    private static final long ASIDE_POLL_MILLIS = 50;

    private final Main main;
    private final Thread thread;

    private QuorumMember(Main main, Thread thread) {
        this.main = main;
        this.thread = thread;
    }

    /** ZooKeeper's own main class, which runs the peer to its end; this one also says when it has begun. */
    private static final class Main extends QuorumPeerMain {
        private final CountDownLatch decided = new CountDownLatch(1);
        private final AtomicReference<Throwable> failure = new AtomicReference<>();
        private final AtomicReference<QuorumPeer> peer = new AtomicReference<>();
        private final AtomicReference<Optional<ServingMember>> serving = new AtomicReference<>(Optional.empty());
        private final EmbeddedConfig config;
        private final DurableSnapLog storage;
        private final ObservedDatabase database;
        private final MembershipStore memberships;
        private final QuorumCheck quorumCheck;
        private volatile boolean aside;
        private volatile boolean closing;

        Main(
                EmbeddedConfig config,
                DurableSnapLog storage,
                DigestWatcher digestWatcher,
                MembershipStore memberships,
                QuorumCheck quorumCheck) {
            this.memberships = memberships;
            this.quorumCheck = quorumCheck;
            this.config = config;
            this.storage = storage;
            this.database = new ObservedDatabase(storage, digestWatcher);
        }

        @Override
        protected QuorumPeer getQuorumPeer() throws SaslException {
            QuorumTimeouts timeouts = new QuorumTimeouts(config);
            DiskCalls calls = DiskMonitor.callsAt(config.dataDir());
            QuorumPeer made = new ReconfigurablePeer(memberships) {
                @Override
                public void setZabState(ZabState phase) {
                    // Leaders and followers pass this point before they exchange any data. After an exception,
                    // ZooKeeper returns to the election.
                    if (phase == ZabState.DISCOVERY
                            && !quorumCheck.mayJoin((int) getCurrentVote().getId())) {
                        throw new IllegalStateException("this server must not join the elected quorum");
                    }
                    timeouts.enter(phase, this);
                    super.setZabState(phase);
                }

                // The loops of a leader and of a follower end when this is false. The synchronization also asks, but it
                // would mistake an early end for success.
                @Override
                public boolean isRunning() {
                    return super.isRunning() && !(aside && getZabState() == ZabState.BROADCAST);
                }

                @Override
                void awaitElection() throws InterruptedException {
                    database.backlog().clear();
                    while (aside || (!closing && !quorumCheck.mayVote())) {
                        Thread.sleep(ASIDE_POLL_MILLIS);
                    }
                }

                @Override
                public synchronized void start() {
                    super.start();
                    decided.countDown();
                }

                @Override
                public void setTxnFactory(FileTxnSnapLog usual) {
                    super.setTxnFactory(storage);
                }

                // ZooKeeper forces the content of the file, but not its name, and a member that forgets an epoch may
                // vote twice in it.
                @Override
                public void setCurrentEpoch(long epoch) throws IOException {
                    calls.write(() -> super.setCurrentEpoch(epoch));
                    storage.forceNames();
                }

                @Override
                public void setAcceptedEpoch(long epoch) throws IOException {
                    calls.write(() -> super.setAcceptedEpoch(epoch));
                    storage.forceNames();
                }

                // Called with null before a server that led or followed is shut down.
                @Override
                public void setZooKeeperServer(@Nullable ZooKeeperServer server) {
                    serving.getAndSet(Optional.ofNullable(server).map(begun -> member(begun, this)))
                            .ifPresent(ServingMember::end);
                    database.backlog().setServing(server != null);
                    super.setZooKeeperServer(server);
                    if (server == null && (aside || closing)) {
                        leaveAtOnce(this);
                    }
                }

                @Override
                public void setZKDatabase(ZKDatabase usual) {
                    super.setZKDatabase(database);
                }
            };
            database.onLoad(zxid -> catchUpEpoch(made, ZxidUtils.getEpochFromZxid(zxid)));
            peer.set(made);
            return made;
        }

        /**
         * A follower stores the leader's data first and the leader's epoch second, and ZooKeeper refuses to start after a kill between
         * the two. Completing the step is safe, because a server with a transaction of an epoch has everything that precedes the epoch.
         */
        private void catchUpEpoch(QuorumPeer starting, long epochOfData) {
            try {
                boolean wasAccepted =
                        epochOfData > 0 && epochOfData <= new ZooKeeperDirectory(config.dataDir()).acceptedEpoch();
                if (wasAccepted && starting.getCurrentEpoch() < epochOfData) {
                    starting.setCurrentEpoch(epochOfData);
                }
            } catch (FileNotFoundException noEpochStored) {
                // ZooKeeper then takes the epoch from the data by itself.
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        /**
         * ZooKeeper's shutdown waits for the disk before it releases the followers, and until then it tells voters that the former
         * leader still leads. Either would delay the election.
         */
        private static void leaveAtOnce(QuorumPeer leaving) {
            leaving.setPeerState(QuorumPeer.ServerState.LOOKING);
            Leader leader = leaving.leader;
            if (leader != null) {
                leader.getLearners().forEach(LearnerHandler::shutdown);
            }
        }

        private ServingMember member(ZooKeeperServer server, ReconfigurablePeer peer) {
            Optional<LongSupplier> lastProposed = server instanceof LeaderZooKeeperServer leading
                    ? Optional.of(leading.getLeader()::getLastProposed)
                    : Optional.empty();
            return new ServingMember(
                    config.myId(), peer::voters, server, database, () -> acceptedEpoch(peer), lastProposed);
        }

        private static long acceptedEpoch(QuorumPeer peer) {
            try {
                return peer.getAcceptedEpoch();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        void run(QuorumPeerConfig config) {
            try {
                runFromConfig(config);
            } catch (Exception | Error thrown) {
                failure.set(thrown);
            } finally {
                decided.countDown();
            }
        }
    }

    /**
     * Takes over {@code storage}.
     *
     * @param onDeath runs if the server ends without having been closed, which ZooKeeper merely logs
     */
    static QuorumMember start(
            EmbeddedConfig config,
            DurableSnapLog storage,
            DigestWatcher digestWatcher,
            MembershipStore memberships,
            QuorumCheck quorumCheck,
            Runnable onDeath) {
        QuorumPeerConfig parsed = new QuorumPeerConfig();
        try {
            parsed.parseProperties(properties(config));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (QuorumPeerConfig.ConfigException invalid) {
            throw new IllegalArgumentException("ZooKeeper rejected its settings: " + invalid.getMessage(), invalid);
        }
        Main main = new Main(config, storage, digestWatcher, memberships, quorumCheck);
        var threads = new MemberThreads(config.myId());
        main.database.beforeReplay(threads::awaitCommitProcessor);
        Thread thread = threads.start(() -> main.run(parsed));
        QuorumMember member = new QuorumMember(main, thread);
        member.awaitStart();
        Thread.ofVirtual().name("zookeeper-election-" + config.myId()).start(() -> {
            member.connectAnewWhileAlone();
            if (!thread.isAlive() && !main.closing) {
                onDeath.run();
            }
        });
        return member;
    }

    private void awaitStart() {
        try {
            if (!main.decided.await(START_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                close();
                throw new IllegalStateException("ZooKeeper did not start within " + START_MILLIS_MAX + " ms");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            close();
            throw new IllegalStateException("interrupted while ZooKeeper was starting", interrupted);
        }
        Throwable failure = main.failure.get();
        if (failure != null) {
            close();
            throw new IllegalStateException("ZooKeeper did not start: " + failure.getMessage(), failure);
        }
    }

    /**
     * TCP waits twice as long each time before it repeats what was not acknowledged. So a member that was cut off would hear of the
     * others only about as long after the network healed as it was away. Who looks for a leader for long connects anew instead.
     */
    private void connectAnewWhileAlone() {
        try {
            boolean lookedBefore = false;
            while (!thread.join(Duration.ofMillis(CONNECT_ANEW_MILLIS))) {
                boolean looks = mode() == EmbeddedZooKeeper.Mode.LOOKING;
                QuorumCnxManager connections = main.peer.get().getQuorumCnxManager();
                if (looks && lookedBefore && connections != null) {
                    connections.softHalt(); // the next notification opens another one
                }
                lookedBefore = looks;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Properties properties(EmbeddedConfig config) {
        Properties properties = new Properties();
        properties.setProperty("dataDir", config.dataDir().toAbsolutePath().toString());
        String clientPort = config.isSecure() ? "secureClientPort" : "clientPort";
        properties.setProperty(clientPort + "Address", config.clientHost());
        properties.setProperty(clientPort, Integer.toString(config.clientPort()));
        config.tls().ifPresent(tls -> tls.addTo(properties));
        properties.setProperty("standaloneEnabled", "false");
        properties.setProperty("tickTime", Integer.toString(config.tickTimeMillis()));
        properties.setProperty("initLimit", Integer.toString(config.initLimitTicks()));
        properties.setProperty("syncLimit", Integer.toString(config.syncLimitTicks()));
        properties.setProperty("connectToLearnerMasterLimit", Integer.toString(config.syncLimitTicks()));
        properties.setProperty("minSessionTimeout", Integer.toString(config.sessionTimeoutMinMillis()));
        properties.setProperty("maxSessionTimeout", Integer.toString(config.sessionTimeoutMaxMillis()));
        properties.setProperty("maxClientCnxns", Integer.toString(CLIENTS_MAX));
        properties.setProperty("metricsProvider.className", NullMetricsProvider.class.getName());
        for (EmbeddedConfig.Peer peer : config.peers()) {
            properties.setProperty(
                    "server." + peer.id(), peer.host() + ":" + peer.quorumPort() + ":" + peer.electionPort());
        }
        return properties;
    }

    @Override
    public int clientPort() {
        QuorumPeer peer = main.peer.get();
        return peer == null ? 0 : Math.max(peer.getClientPort(), peer.getSecureClientPort());
    }

    @Override
    public EmbeddedZooKeeper.Mode mode() {
        QuorumPeer peer = main.peer.get();
        if (peer == null) {
            return EmbeddedZooKeeper.Mode.LOOKING;
        }
        return switch (peer.getPeerState()) {
            case LEADING -> EmbeddedZooKeeper.Mode.LEADER;
            case FOLLOWING, OBSERVING -> EmbeddedZooKeeper.Mode.FOLLOWER;
            case LOOKING -> EmbeddedZooKeeper.Mode.LOOKING;
        };
    }

    @Override
    public Optional<ServingMember> serving() {
        return main.serving.get();
    }

    @Override
    public void standAside(boolean aside) {
        main.aside = aside;
    }

    @Override
    public long unwrittenBytes() {
        return main.database.backlog().bytes();
    }

    @Override
    public void close() {
        main.closing = true;
        QuorumPeer peer = main.peer.get();
        if (peer != null) {
            peer.shutdown();
        }
        try {
            thread.join(STOP_MILLIS_MAX);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        // A leader that is shut down before it serves may say afterwards that it does.
        main.serving.getAndSet(Optional.empty()).ifPresent(ServingMember::end);
    }
}
