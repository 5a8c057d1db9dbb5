package dev.parley.http.node;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.LivenessReconciler;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.outgoing.BodySignature;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.plugin.Plugins;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.zookeeper.server.ZooKeeperTls;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.audit.AuditRoots;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.message.RequestIds;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.PrometheusSettings;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.ensemble.VoterAutopilot;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.event.HookClient;
import dev.parley.http.node.integrity.BackgroundScrub;
import dev.parley.http.node.peer.InternalApi;
import dev.parley.http.node.process.ProcessParts;
import dev.parley.http.node.prometheus.HealthQueryLoop;
import dev.parley.http.node.prometheus.PrometheusClient;
import dev.parley.http.node.runtime.CertificateWatch;
import dev.parley.http.node.runtime.Logs;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.QueuedAppender;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.http.node.security.Exposure;
import dev.parley.http.node.security.Surroundings;
import dev.parley.http.server.ParleyHttp;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.disk.FileKind;
import dev.parley.store.view.Access;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a node from the disk outwards: directory, links to the other nodes, tables, and last the way into the cluster. The HTTP port
 * opens while the tables do, because the others must be able to ask whether this node is fresh; it says 503 until there is something
 * behind it. Used once, by one thread.
 */
final class NodeAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAssembly.class);
    static final String USUAL_CLUSTER = "parley";
    private static final List<String> SUBSYSTEMS =
            List.of("persistence", "store", "cluster", "notification", "gateway");

    private final NodeConfig config;
    private final String version;
    private final HttpPort port;
    private final NodeEnvironment environment;
    private final NodeRuntime runtime;
    private final FormatLevelLog formatLevels = new FormatLevelLog();

    NodeAssembly(NodeConfig config, String version, NodeEnvironment environment) {
        this.config = config;
        this.version = version;
        this.port = new HttpPort(config, version);
        this.environment = environment;
        this.runtime = NodeRuntime.in(environment);
    }

    /**
     * @param overridesPeers whether the stored ensemble has replaced the configured one
     * @throws StartFailure when the node cannot start; what was opened is closed again
     */
    Node open(boolean overridesPeers) {
        try {
            return assemble(overridesPeers);
        } catch (RuntimeException failure) {
            runtime.stop().end();
            try {
                runtime.opened().close();
            } catch (RuntimeException unwinding) {
                failure.addSuppressed(unwinding);
            }
            QueuedAppender.flush();
            if (failure instanceof UncheckedIOException && failure.getCause() instanceof IOException cause) {
                throw NodeDirectory.unusable(config.dataDirectory(), cause);
            }
            throw failure;
        }
    }

    private Node assemble(boolean overridesPeers) {
        NodeDirectory directory = runtime.own(NodeDirectory.open(config.dataDirectory()));
        var disk = runtime.own(new DiskMonitor(directory.fileKinds(), environment.nanos()));
        NodeSetup setup = identify(directory, disk);
        var olderPeers = new OlderPeers(setup);
        olderPeers.requireNoneAt(() -> knownUrls(directory));
        runtime.own(olderPeers.endChecksOnceReady(runtime.replica(), runtime.stop()));
        PeerIdentity self = setup.self();
        long startNanos = runtime.nanos();
        var board = new StatusBoard(
                new EventLog(self.node(), self.incarnation().toString(), environment.epochMillis()),
                new NodeReports(environment.nanos()),
                Subsystems.starting(SUBSYSTEMS));

        // Loops and links, which need no tables.
        runtime.own(runtime.loops()::close);
        EnforcementMark mark = directory.identity().enforcement();
        var progress = new JoinProgress(
                config.storage().logBytesMax(), () -> runtime.replica().status().ready());
        GossipParts gossip = openGossip(setup, mark, progress, board);
        var server = new NodeServer(setup, runtime.faults());
        var voters = new VoterService(
                runtime.replica(),
                progress.presence()::alive,
                () -> board.reports().unavailable(gossip.mesh().suspected()),
                overridesPeers,
                environment.nanos());
        var files = new StoreFiles(config.dataDirectory(), environment.nanos());
        files.whenOpen(view -> {
            formatLevels.observe(view);
            // Tables that were restored from a backup come without the mark.
            if (Access.state(view).mode() == Access.Mode.ENFORCE) {
                mark.set(true);
            }
        });
        var exposure = new Exposure(config, runtime.replica());
        var alarm = new HistoryAlarm(board.events());
        var state = new NodeState(
                setup, runtime, progress, server, voters, gossip, files, exposure, alarm, disk, board, startNanos);
        return serve(state, mark);
    }

    /** Opens the log file first, so that it shows why the rest of the start fails. */
    private NodeSetup identify(NodeDirectory directory, DiskMonitor disk) {
        NodeIdentity identity = directory.identity();
        String id = identity.node(config.nodeId(), environment.secrets());
        Logs.open(config.logging(), id, disk.callsOf(FileKind.LOG), runtime.failures());
        LOG.atInfo()
                .addKeyValue("version", version)
                .addKeyValue("data", directory.path())
                .addKeyValue("continued", directory.isContinued())
                .log("starting");
        port.requireAddresses();
        Optional<NodeTls> tls = CertificateWatch.open(config, environment.epochMillis());
        var cluster = new ClusterAccess(
                config,
                identity.cluster(config.clusterId(), USUAL_CLUSTER),
                identity.secret(config.secret(), environment.secrets()),
                tls,
                directory.certificates());
        tls.ifPresent(ours -> cluster.useInZooKeeper(ours.certificates()));
        if (config.zookeeper() instanceof ZooKeeperSettings.External) {
            identity.rememberZooKeeper(cluster.connectForOthers());
        }
        var self = PeerIdentity.startedAt(
                id, environment.epochMillis().getAsLong(), environment.ids().get());
        Plugins plugins = config.plugins().map(Plugins::load).orElse(Plugins.NONE);
        return new NodeSetup(config, version, directory, cluster, self, plugins);
    }

    /** The configured peers, the last known members, and those that a recovery has removed. */
    private Stream<String> knownUrls(NodeDirectory directory) {
        List<ZooKeeperPeer> peers =
                config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded ? embedded.others() : List.of();
        return Stream.concat(
                peers.stream().map(ZooKeeperPeer::url),
                new MemberFile(directory.gossip()).readWithFormer().stream().map(PeerAddress::url));
    }

    private GossipParts openGossip(NodeSetup setup, EnforcementMark mark, JoinProgress progress, StatusBoard board) {
        if (config.initialAdminToken().isPresent()
                && setup.directory().identity().knownLog().isEmpty()) {
            mark.set(true); // Chat, channels and groups are served before the node has a state.
        }
        return runtime.own(GossipParts.open(
                setup.cluster(),
                setup.self(),
                setup.directory().gossip(),
                mark,
                runtime.replica(),
                members -> hasEveryPeer(members, setup.self().node(), progress),
                board.reports(),
                runtime.failures(),
                runtime.loops(),
                environment));
    }

    /** Opens the parts that serve requests, and then the HTTP port and the tables side by side. */
    private Node serve(NodeState state, EnforcementMark mark) {
        NodeSetup setup = state.setup();
        String id = setup.self().node();
        Supplier<List<ServerRecord>> servers =
                () -> state.voters().view().map(EnsembleView::servers).orElse(List.of());
        var surroundings = new Surroundings(config, runtime.replica(), servers);
        Egress egress = config.outgoing().egress(surroundings::rule);
        var outgoing = runtime.own(new OutgoingPost(egress, config.hooks().key().map(BodySignature::new)));
        AuditWriter audit = runtime.own(AuditWriter.open(
                setup.directory().audit(),
                id,
                config.audit().level(),
                config.audit().whenFull(),
                () -> environment.ids().get().toString(),
                environment.epochMillis()));
        AuditRoots auditRoots = new AuditRoots(audit, runtime.replica(), id);
        startEarlyLoops(state, auditRoots);
        CompletableFuture<ParleyHttp> http = new CompletableFuture<>();
        NodeMonitor monitor = runtime.own(monitor(state, http));
        monitor.start();
        ProcessParts processes = openProcesses(state, outgoing);
        var agreed = new ReplicaAssembly(state);
        NodeServices services = services(state, agreed, processes, egress, outgoing);
        CompletableFuture<Void> mayServeGrpc = HandshakeDelay.start(runtime, () -> mayReachQuorum(state));
        // Both take their time, and neither needs the other to begin.
        StartTask.run(
                "listen",
                http,
                () -> runtime.own(port.listen(id, setup.cluster(), services, audit, mark, mayServeGrpc)));
        try {
            agreed.open(http, monitor::mustEnd);
            agreed.startLoops(outgoing);
            startUpkeep(state);
            return new Node(new Node.Parts(
                    runtime, state, monitor, processes, auditRoots, StartTask.result(http), agreed.joined()));
        } catch (RuntimeException failure) {
            http.handle((listening, refused) -> listening).join();
            runtime.stop().end();
            agreed.abandon();
            throw failure;
        }
    }

    private void startEarlyLoops(NodeState state, AuditRoots auditRoots) {
        StopSignal stop = runtime.stop();
        var stallGuard = new StallGuard(state);
        NodeDirectory directory = state.setup().directory();
        runtime.loops().startUnlisted("stall-guard", () -> stallGuard.run(stop));
        runtime.loops().startUnlisted("permissions", () -> directory.keepPrivate(stop));
        runtime.loops().startUnlisted("audit-roots", () -> auditRoots.run(stop::of));
    }

    private ProcessParts openProcesses(NodeState state, OutgoingPost outgoing) {
        NodeSetup setup = state.setup();
        return runtime.own(ProcessParts.open(
                setup.self().node(),
                config.processes(),
                setup.plugins().kinds(),
                runtime.replica(),
                state.board(),
                state.progress()::sessionTimeout,
                setup.directory().forProcesses(),
                text -> InternalApi.sign(setup.cluster().secret(), text),
                outgoing,
                runtime.faults(),
                environment));
    }

    private NodeServices services(
            NodeState state, ReplicaAssembly agreed, ProcessParts processes, Egress egress, OutgoingPost outgoing) {
        var requestIds = RequestIds.countingFrom(environment.ids().get());
        var clocks = new Environment(environment.nanos(), environment.epochMillis(), requestIds, environment.secrets());
        return new NodeServices(
                runtime.replica(),
                state,
                internalApi(state.setup(), state.voters(), agreed),
                state.gossip().forRequests(),
                state.storeFiles(),
                state.board(),
                processes,
                config.prometheus().map(this::startHealthQueries).orElse(HealthQueries.UNCONFIGURED),
                egress,
                HookClient.of(outgoing, config, environment),
                clocks);
    }

    private static boolean mayReachQuorum(NodeState state) {
        Mesh mesh = state.gossip().mesh();
        return state.progress().isConnected()
                || (state.server().running().isPresent()
                        && HandshakeDelay.arePeersAMajority(
                                mesh.reachable().size(), mesh.peers().size()));
    }

    /** Starts the loops that need the tables. */
    private void startUpkeep(NodeState state) {
        ClusterAccess cluster = state.setup().cluster();
        StatusBoard board = state.board();
        var scrub = new BackgroundScrub(
                state.storeFiles(),
                state.gossip().forRequests().chat(),
                () -> !board.reports().recentlyReady().isEmpty(),
                board.events(),
                runtime.stop());
        Duration interval = config.storage().scrubInterval();
        runtime.loops().startUnlisted("scrub", () -> scrub.run(interval));
        cluster.tls().ifPresent(ours -> follow(ours, cluster, board.events()));
        config.voters()
                .map(settings -> new VoterAutopilot(settings, state.voters(), runtime.replica(), environment.nanos()))
                .ifPresent(autopilot -> runtime.loops().part("voters").execute(() -> autopilot.run(runtime.stop())));
    }

    private HealthQueries startHealthQueries(PrometheusSettings settings) {
        var prometheus = runtime.own(new PrometheusClient(settings, config.outgoing()));
        var loop = new HealthQueryLoop(runtime.replica(), prometheus, environment.nanos());
        runtime.loops().part("health-queries").execute(() -> loop.run(runtime.stop()));
        return prometheus;
    }

    private void follow(NodeTls tls, ClusterAccess cluster, EventLog events) {
        Consumer<NodeCertificates> use = renewed -> {
            cluster.useInZooKeeper(renewed);
            ZooKeeperTls.renewed();
        };
        var watch = new CertificateWatch(tls, events, use, environment.epochMillis());
        runtime.loops().part("certificates").execute(() -> watch.run(runtime.stop()));
    }

    /** A node registers shortly after it has begun to serve, so a session or a place among the peers announces a member. */
    private boolean hasEveryPeer(Set<String> members, String self, JoinProgress progress) {
        Set<String> known = new HashSet<>(members);
        known.add(self);
        int peers = config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded
                ? embedded.others().size()
                : 0;
        return known.size() > peers && known.containsAll(progress.presence().alive());
    }

    private NodeMonitor monitor(NodeState state, CompletableFuture<ParleyHttp> http) {
        PeerIdentity self = state.setup().self();
        Mesh mesh = state.gossip().mesh();
        var reconciler = new LivenessReconciler(
                self, version, config.labels(), config.zookeeper().expectedNodes());
        Map<String, BooleanSupplier> working = Map.of(
                "persistence", () -> state.storeFiles().isOpen() && !state.isDiskStalled(),
                "store", () -> runtime.replica().status().ready(),
                "cluster", () -> state.zookeeper().state().equals("connected"),
                "notification", () -> !mesh.self().node().isEmpty(),
                "gateway", () -> http.isDone() && !state.board().isDraining());
        return new NodeMonitor(new NodeMonitor.Parts(
                self,
                reconciler,
                runtime.replica(),
                mesh,
                state,
                state.progress().presence(),
                state.board(),
                working,
                runtime.loops(),
                runtime.failures(),
                formatLevels,
                environment));
    }

    private InternalApi internalApi(NodeSetup setup, VoterService voters, ReplicaAssembly agreed) {
        ClusterAccess cluster = setup.cluster();
        return new InternalApi(
                setup.self(),
                cluster.secret(),
                config.otherSecrets(),
                cluster.id(),
                () -> voters.view()
                        .flatMap(EnsembleView::changedConnectString)
                        .map(hosts -> hosts + ClusterAccess.ROOT)
                        .orElseGet(cluster::connectForOthers),
                agreed::bootstrap,
                report -> agreed.history().exchange(report),
                agreed::snapshots);
    }
}
