package dev.parley.http.node;

import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.LivenessReconciler;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.coordination.outgoing.BodySignature;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.tls.NodeCertificates;
import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.zookeeper.server.ZooKeeperTls;
import dev.parley.coordination.zookeeper.voters.EnsembleView;
import dev.parley.coordination.zookeeper.voters.ServerRecord;
import dev.parley.http.api.NodeServices;
import dev.parley.http.api.access.EnforcementMark;
import dev.parley.http.api.resource.Environment;
import dev.parley.http.audit.AuditRoots;
import dev.parley.http.audit.AuditWriter;
import dev.parley.http.message.RequestIds;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.ensemble.VoterAutopilot;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.process.ProcessParts;
import dev.parley.http.node.runtime.CertificateWatch;
import dev.parley.http.node.runtime.CloseStack;
import dev.parley.http.node.runtime.HaltOnFault;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.http.server.ParleyHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final String USUAL_CLUSTER = "parley";
    private static final List<String> SUBSYSTEMS =
            List.of("persistence", "store", "cluster", "notification", "gateway");

    private final NodeConfig config;
    private final String version;
    private final HttpPort port;
    private final NodeEnvironment environment;
    private final CloseStack opened = new CloseStack();
    private final StopSignal stop = new StopSignal();
    private final SwitchableReplica replica;
    private final LoopSupervisor loops;
    private final StoreFiles storeFiles;
    private final HaltOnFault faults = new HaltOnFault();
    private final OutgoingPost outgoing;
    private final ReplicaAssembly agreed;
    private final CompletableFuture<VoterService> voterService = new CompletableFuture<>();

    NodeAssembly(NodeConfig config, String version, NodeEnvironment environment) {
        this.config = config;
        this.version = version;
        this.port = new HttpPort(config, version);
        this.environment = environment;
        this.replica = new SwitchableReplica(environment.nanos());
        this.loops = new LoopSupervisor(environment.nanos());
        this.outgoing = new OutgoingPost(
                new Surroundings(config, replica, this::servers)::rule,
                config.hooks().key().map(BodySignature::new));
        this.storeFiles = new StoreFiles(config.dataDirectory(), environment.nanos());
        this.agreed = new ReplicaAssembly(config, version, environment, opened, stop, replica, loops, storeFiles);
    }

    /**
     * @param overridesPeers whether the stored ensemble has replaced the configured one
     * @throws StartFailure when the node cannot start; what was opened is closed again
     */
    Node open(boolean overridesPeers) {
        try {
            return assemble(overridesPeers);
        } catch (RuntimeException failure) {
            stop.end();
            agreed.abandon();
            try {
                opened.close();
            } catch (RuntimeException unwinding) {
                failure.addSuppressed(unwinding);
            }
            if (failure instanceof UncheckedIOException && failure.getCause() instanceof IOException cause) {
                throw NodeDirectory.unusable(config.dataDirectory(), cause);
            }
            throw failure;
        }
    }

    private Node assemble(boolean overridesPeers) {
        NodeDirectory directory = opened.own(NodeDirectory.open(config.dataDirectory()));
        NodeIdentity identity = directory.identity();
        String id = identity.node(config.nodeId(), environment.secrets());
        Logs.open(config.logging(), id);
        LOG.atInfo()
                .addKeyValue("version", version)
                .addKeyValue("data", directory.path())
                .addKeyValue("continued", directory.isContinued())
                .log("starting");
        port.requireAddresses();
        Optional<NodeTls> tls = config.tls().map(given -> CertificateWatch.open(given, environment.epochMillis()));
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
        var self = new PeerIdentity(id, environment.ids().get());
        var state = new NodeState(environment.nanos(), config.zookeeper() instanceof ZooKeeperSettings.Embedded);
        var voters = new VoterService(replica, state, overridesPeers, environment.nanos());
        state.voters(voters);
        voterService.complete(voters);
        var board = new StatusBoard(
                new EventLog(id, self.incarnation().toString(), environment.epochMillis()),
                new NodeReports(),
                Subsystems.starting(SUBSYSTEMS));

        // Loops and links, which need no tables.
        opened.own(loops::close);
        var exposure = new Exposure(config, replica);
        state.exposed(exposure::isThere);
        Thread.ofVirtual().name("exposure").start(() -> exposure.remind(stop));
        Thread.ofVirtual().name("permissions").start(() -> directory.keepPrivate(stop));
        EnforcementMark mark = identity.enforcement();
        var gossip = opened.own(GossipParts.open(
                cluster, self, directory.gossip(), mark, replica, board.reports(), loops, environment));
        state.suspected(gossip.mesh()::suspected);
        AuditWriter audit = opened.own(AuditWriter.open(
                directory.audit(),
                id,
                config.audit().level(),
                config.audit().whenFull(),
                () -> environment.ids().get().toString(),
                environment.epochMillis()));
        AuditRoots auditRoots = new AuditRoots(audit, replica, id);
        Thread.ofVirtual().name("audit-roots").start(() -> auditRoots.run(stop::of));
        CompletableFuture<ParleyHttp> http = new CompletableFuture<>();
        NodeMonitor monitor = opened.own(monitor(self, state, board, gossip, http));
        monitor.start();
        ProcessParts processes = opened.own(ProcessParts.open(
                id,
                config.processes(),
                replica,
                board,
                state::sessionTimeout,
                directory.forProcesses(),
                text -> InternalApi.sign(cluster.secret(), text),
                outgoing,
                faults,
                environment));

        // Both take their time, and neither needs the other to begin.
        StartTask.run("listen", http, () -> listen(self, cluster, state, gossip, board, processes, audit, mark));
        try {
            agreed.open(self, cluster, directory, state, voters, board, gossip, faults);
            agreed.startLoops(self.node(), cluster, board.events(), gossip, outgoing);
            tls.ifPresent(ours -> follow(ours, cluster, board.events()));
            config.voters()
                    .map(settings -> new VoterAutopilot(settings, voters, replica, environment.nanos()))
                    .ifPresent(autopilot -> loops.part("voters").execute(() -> autopilot.run(stop)));
        } catch (RuntimeException failure) {
            http.handle((listening, refused) -> listening).join();
            throw failure;
        }
        return new Node(new Node.Parts(
                id,
                directory.isContinued(),
                config.http().stopDelay(),
                environment,
                opened,
                stop,
                replica,
                state,
                loops,
                board,
                monitor,
                processes,
                auditRoots,
                StartTask.result(http),
                agreed.joined()));
    }

    private Optional<EnsembleView> ensemble() {
        return voterService.isDone() ? voterService.join().view() : Optional.empty();
    }

    private List<ServerRecord> servers() {
        return ensemble().map(EnsembleView::servers).orElse(List.of());
    }

    private void follow(NodeTls tls, ClusterAccess cluster, EventLog events) {
        Consumer<NodeCertificates> use = renewed -> {
            cluster.useInZooKeeper(renewed);
            ZooKeeperTls.renewed();
        };
        var watch = new CertificateWatch(tls, events, use, environment.epochMillis());
        loops.part("certificates").execute(() -> watch.run(stop));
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
                "persistence", storeFiles::isOpen,
                "store", () -> replica.status().ready(),
                "cluster", () -> state.zookeeper().state().equals("connected"),
                "notification", () -> !gossip.mesh().self().node().isEmpty(),
                "gateway", () -> http.isDone() && !board.isDraining());
        return new NodeMonitor(new NodeMonitor.Parts(
                self, reconciler, replica, gossip.mesh(), state, board, working, loops, environment));
    }

    private ParleyHttp listen(
            PeerIdentity self,
            ClusterAccess cluster,
            NodeState state,
            GossipParts gossip,
            StatusBoard board,
            ProcessParts processes,
            AuditWriter audit,
            EnforcementMark mark) {
        var internal = new InternalApi(
                self,
                cluster.secret(),
                config.otherSecrets(),
                cluster.id(),
                () -> ensemble()
                        .flatMap(EnsembleView::changedConnectString)
                        .map(hosts -> hosts + ClusterAccess.ROOT)
                        .orElseGet(cluster::connectForOthers),
                agreed::bootstrap,
                agreed::snapshots);
        var clocks = new Environment(
                environment.nanos(),
                environment.epochMillis(),
                RequestIds.countingFrom(environment.ids().get()),
                environment.secrets());
        var services =
                new NodeServices(replica, state, internal, gossip.forRequests(), storeFiles, board, processes, clocks);
        return opened.own(port.listen(self.node(), cluster, services, audit, mark));
    }
}
