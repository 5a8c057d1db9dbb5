package dev.parley.http.node;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.event.EventLog;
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
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.ensemble.VoterAutopilot;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.process.ProcessParts;
import dev.parley.http.node.prometheus.HealthQueryLoop;
import dev.parley.http.node.prometheus.PrometheusClient;
import dev.parley.http.node.runtime.CertificateWatch;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.QueuedAppender;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.server.ParleyHttp;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.disk.FileKind;
import dev.parley.store.view.Access;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
        var setup = new NodeSetup(config, version, directory, cluster, self, plugins);
        long startNanos = runtime.nanos();
        var board = new StatusBoard(
                new EventLog(id, self.incarnation().toString(), environment.epochMillis()),
                new NodeReports(environment.nanos()),
                Subsystems.starting(SUBSYSTEMS));

        // Loops and links, which need no tables.
        runtime.own(runtime.loops()::close);
        var exposure = new Exposure(config, runtime.replica());
        Thread.ofVirtual()
                .name("exposure")
                .start(runtime.stop().retryingOnDamage(() -> exposure.remind(runtime.stop())));
        Thread.ofPlatform().daemon().name("permissions").start(() -> directory.keepPrivate(runtime.stop()));
        EnforcementMark mark = identity.enforcement();
        if (config.initialAdminToken().isPresent() && identity.knownLog().isEmpty()) {
            mark.set(true); // Chat, channels and groups are served before the node has a state.
        }
        var progress = new JoinProgress(
                config.storage().logBytesMax(), () -> runtime.replica().status().ready());
        var gossip = runtime.own(GossipParts.open(
                cluster,
                self,
                directory.gossip(),
                mark,
                runtime.replica(),
                members -> hasEveryPeer(members, id, progress),
                board.reports(),
                runtime.failures(),
                runtime.loops(),
                environment));
        var server = new NodeServer(setup, runtime.faults());
        var storeFiles = new StoreFiles(config.dataDirectory(), environment.nanos());
        storeFiles.whenOpen(view -> {
            formatLevels.observe(view);
            // Tables that were restored from a backup come without the mark.
            if (Access.state(view).mode() == Access.Mode.ENFORCE) {
                mark.set(true);
            }
        });
        var voters = new VoterService(
                runtime.replica(),
                progress.presence()::alive,
                () -> board.reports().unavailable(gossip.mesh().suspected()),
                overridesPeers,
                environment.nanos());
        var alarm = new HistoryAlarm(board.events());
        var state = new NodeState(
                setup,
                progress,
                server,
                voters,
                gossip.mesh(),
                storeFiles,
                exposure,
                alarm,
                disk,
                board.reports(),
                runtime.failures(),
                runtime.replica().refusals(),
                environment.nanos(),
                startNanos);
        var stallGuard = new StallGuard(
                config.storage().stallTimeout(),
                new StallGuard.Parts(
                        disk,
                        runtime.replica(),
                        server,
                        progress,
                        voters::view,
                        gossip.mesh(),
                        board.reports(),
                        environment.nanos()));
        Thread.ofPlatform().daemon().name("stall-guard").start(() -> stallGuard.run(runtime.stop()));
        var surroundings = new Surroundings(config, runtime.replica(), () -> servers(voters));
        Egress egress = config.outgoing().egress(surroundings::rule);
        var outgoing = runtime.own(new OutgoingPost(egress, config.hooks().key().map(BodySignature::new)));
        AuditWriter audit = runtime.own(AuditWriter.open(
                directory.audit(),
                id,
                config.audit().level(),
                config.audit().whenFull(),
                () -> environment.ids().get().toString(),
                environment.epochMillis()));
        AuditRoots auditRoots = new AuditRoots(audit, runtime.replica(), id);
        Thread.ofVirtual().name("audit-roots").start(() -> auditRoots.run(runtime.stop()::of));
        CompletableFuture<ParleyHttp> http = new CompletableFuture<>();
        NodeMonitor monitor = runtime.own(monitor(self, state, board, gossip, http));
        monitor.start();
        ProcessParts processes = runtime.own(ProcessParts.open(
                id,
                config.processes(),
                plugins.kinds(),
                runtime.replica(),
                board,
                progress::sessionTimeout,
                directory.forProcesses(),
                text -> InternalApi.sign(cluster.secret(), text),
                outgoing,
                runtime.faults(),
                environment));

        var agreed = new ReplicaAssembly(setup, runtime, storeFiles, alarm);
        var services = new NodeServices(
                runtime.replica(),
                state,
                internalApi(setup, voters, agreed),
                gossip.forRequests(),
                storeFiles,
                board,
                processes,
                config.prometheus().map(this::startHealthQueries).orElse(HealthQueries.UNCONFIGURED),
                egress,
                HookClient.of(outgoing, config, environment),
                clocks());

        CompletableFuture<Void> mayServeGrpc = HandshakeDelay.start(
                runtime,
                () -> progress.isConnected()
                        || (server.running().isPresent()
                                && HandshakeDelay.arePeersAMajority(
                                        gossip.mesh().reachable().size(),
                                        gossip.mesh().peers().size())));
        // Both take their time, and neither needs the other to begin.
        StartTask.run("listen", http, () -> runtime.own(port.listen(id, cluster, services, audit, mark, mayServeGrpc)));
        try {
            agreed.open(progress, server, voters, board, gossip, http, monitor::mustEnd);
            agreed.startLoops(board.events(), gossip, outgoing);
            startScrub(storeFiles, gossip, board);
            tls.ifPresent(ours -> follow(ours, cluster, board.events()));
            config.voters()
                    .map(settings -> new VoterAutopilot(settings, voters, runtime.replica(), environment.nanos()))
                    .ifPresent(
                            autopilot -> runtime.loops().part("voters").execute(() -> autopilot.run(runtime.stop())));
            return new Node(new Node.Parts(
                    id,
                    directory.isContinued(),
                    config.http().stopDelay(),
                    runtime,
                    state,
                    board,
                    monitor,
                    processes,
                    auditRoots,
                    gossip.forRequests().chat().health(),
                    StartTask.result(http),
                    agreed.joined()));
        } catch (RuntimeException failure) {
            http.handle((listening, refused) -> listening).join();
            runtime.stop().end();
            agreed.abandon();
            throw failure;
        }
    }

    private void startScrub(StoreFiles files, GossipParts gossip, StatusBoard board) {
        var scrub = new BackgroundScrub(
                files,
                gossip.forRequests().chat(),
                () -> !board.reports().recentlyReady().isEmpty(),
                board.events(),
                runtime.stop());
        Thread.ofPlatform()
                .daemon()
                .name("scrub")
                .start(() -> scrub.run(config.storage().scrubInterval()));
    }

    private HealthQueries startHealthQueries(PrometheusSettings settings) {
        var prometheus = runtime.own(new PrometheusClient(settings, config.outgoing()));
        var loop = new HealthQueryLoop(runtime.replica(), prometheus, environment.nanos());
        runtime.loops().part("health-queries").execute(() -> loop.run(runtime.stop()));
        return prometheus;
    }

    private static List<ServerRecord> servers(VoterService voters) {
        return voters.view().map(EnsembleView::servers).orElse(List.of());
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

    private NodeMonitor monitor(
            PeerIdentity self,
            NodeState state,
            StatusBoard board,
            GossipParts gossip,
            CompletableFuture<ParleyHttp> http) {
        var reconciler = new LivenessReconciler(
                self, version, config.labels(), config.zookeeper().expectedNodes());
        Map<String, BooleanSupplier> working = Map.of(
                "persistence", () -> state.storeFiles().isOpen() && !state.isDiskStalled(),
                "store", () -> runtime.replica().status().ready(),
                "cluster", () -> state.zookeeper().state().equals("connected"),
                "notification", () -> !gossip.mesh().self().node().isEmpty(),
                "gateway", () -> http.isDone() && !board.isDraining());
        return new NodeMonitor(new NodeMonitor.Parts(
                self,
                reconciler,
                runtime.replica(),
                gossip.mesh(),
                state,
                state.progress().presence(),
                board,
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

    private Environment clocks() {
        return new Environment(
                environment.nanos(),
                environment.epochMillis(),
                RequestIds.countingFrom(environment.ids().get()),
                environment.secrets());
    }
}
