package dev.parley.http.node;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigNotifier;
import dev.parley.coordination.config.ConfigVoter;
import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.api.cluster.SnapshotOffers;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.LocalTables;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.StoreFiles;
import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.runtime.CloseStack;
import dev.parley.http.node.runtime.HaltOnFault;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.http.node.snapshot.SnapshotFetch;
import dev.parley.http.node.snapshot.SnapshotLender;
import dev.parley.store.table.TableStore;
import dev.parley.store.view.ClusterEvents.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The part of a node's start that needs the tables: opens them, and begins to join the cluster. The HTTP server may ask for
 * {@link #bootstrap} and {@link #snapshots} at any time; all else is used once, by the thread of {@link NodeAssembly}.
 */
final class ReplicaAssembly {
    private final NodeConfig config;
    private final String version;
    private final NodeEnvironment environment;
    private final CloseStack opened;
    private final StopSignal stop;
    private final SwitchableReplica replica;
    private final LoopSupervisor loops;
    private final StoreFiles storeFiles;
    private final CompletableFuture<BootstrapCheck> bootstrap = new CompletableFuture<>();
    private final CompletableFuture<SnapshotLender> lender = new CompletableFuture<>();
    private CompletableFuture<Void> joined = CompletableFuture.completedFuture(null);

    ReplicaAssembly(
            NodeConfig config,
            String version,
            NodeEnvironment environment,
            CloseStack opened,
            StopSignal stop,
            SwitchableReplica replica,
            LoopSupervisor loops,
            StoreFiles storeFiles) {
        this.config = config;
        this.version = version;
        this.environment = environment;
        this.opened = opened;
        this.stop = stop;
        this.replica = replica;
        this.loops = loops;
        this.storeFiles = storeFiles;
    }

    /** Waits until the tables are open. */
    BootstrapCheck bootstrap() {
        return bootstrap.join();
    }

    /** There are none until the tables are open. */
    SnapshotOffers snapshots() {
        return lender.isDone() ? lender.join() : SnapshotOffers.none();
    }

    /** See {@link Node.Parts#joined}. */
    CompletableFuture<Void> joined() {
        return joined;
    }

    /** The start has failed: releases those who wait for the tables, and waits until joining has ended. */
    void abandon() {
        bootstrap.cancel(false);
        lender.cancel(false);
        Node.awaitEnd(joined);
    }

    /** Opens the tables, and begins to join the cluster. */
    void open(
            PeerIdentity self,
            ClusterAccess cluster,
            NodeDirectory directory,
            NodeState state,
            VoterService voters,
            StatusBoard board,
            GossipParts gossip,
            HaltOnFault faults) {
        List<String> others = urlsKnownOfOthers(self.node(), directory);
        TableStore store = LocalTables.open(
                directory.tables(),
                config.storage(),
                storeFiles.turns(),
                others.isEmpty() && !isJoined(),
                opened,
                environment);
        state.setAsideIn(directory.tables());
        state.diskShortage(store::diskShortage);
        state.logBytesMax(config.storage().logBytesMax());
        Optional<UnfoundedLog> newLog = UnfoundedLog.in(directory.identity());
        newLog.ifPresent(pending -> pending.checkTables(store, directory));
        storeFiles.open(store);
        bootstrap.complete(bootstrapCheck(cluster, directory, store, newLog));
        lender.complete(opened.own(new SnapshotLender(storeFiles, replica, environment)));
        var snapshots = new SnapshotFetch(
                directory.tables(),
                cluster.secret(),
                cluster.peers(),
                () -> Stream.concat(state.urlsOfOthers(self.node()).stream(), others.stream())
                        .distinct()
                        .toList(),
                environment.ids(),
                stop,
                state::rebuild);
        var way = new ClusterJoin(new ClusterJoin.Parts(
                config,
                cluster,
                self,
                version,
                directory.zookeeper(),
                store,
                newLog,
                snapshots,
                lender.join(),
                gossip.readIndexes(),
                directory.identity(),
                replica,
                bootstrap.join(),
                state,
                voters,
                board::isDraining,
                storeFiles::share,
                loops.part("leadership"),
                opened,
                faults,
                environment,
                environment.nanos().getAsLong(),
                stop));
        joined = new CompletableFuture<>();
        StartTask.run("joining", joined, () -> {
            way.run();
            return null;
        });
    }

    /** Starts what works on the agreed state: votes on the configuration, hooks, and the comparison of digests. */
    void startLoops(String node, ClusterAccess cluster, EventLog events, GossipParts gossip, OutgoingPost outgoing) {
        opened.own(ConfigVoter.start(
                replica,
                node,
                ConfigChecker.withInstalledValidators(config.sealingKeys()),
                environment.nanos(),
                new ConfigNotifier(gossip.forRequests().channels())));
        opened.own(EventPublisher.start(
                replica, events, config.http().allowedHookHosts(), outgoing, loops.part("hooks"), environment));
        var digests = new DigestWatch(
                node,
                replica,
                new PeerClient(cluster.secret(), cluster.peers())::get,
                what -> events.add(Event.INTEGRITY, "digest_differs", "", new Field("what", what)),
                storeFiles::giveUp);
        loops.part("digests").execute(() -> digests.run(stop));
    }

    /** By hearsay: there is a cluster, whatever this directory holds. */
    private boolean isJoined() {
        return config.zookeeper() instanceof ZooKeeperSettings.External external && !external.mayFound();
    }

    /** The other nodes that are known without ZooKeeper: configured, or members when this node ran last. */
    private List<String> urlsKnownOfOthers(String self, NodeDirectory directory) {
        List<String> urls = new ArrayList<>();
        if (config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            embedded.others().forEach(peer -> urls.add(peer.url()));
        }
        new MemberFile(directory.gossip())
                .read().stream()
                        .filter(member -> !member.node().equals(self))
                        .forEach(member -> urls.add(member.url()));
        return List.copyOf(urls);
    }

    private BootstrapCheck bootstrapCheck(
            ClusterAccess cluster, NodeDirectory directory, TableStore store, Optional<UnfoundedLog> newLog) {
        boolean bringsData = newLog.map(UnfoundedLog::bringsData).orElse(false);
        // Tables that are gone are no beginning: what they followed may be all that is left.
        boolean hasFollowed =
                store.log().isPresent() || directory.identity().knownLog().isPresent();
        boolean followsLog = hasFollowed && !bringsData;
        var client = new PeerClient(cluster.secret(), cluster.peers());
        return switch (config.zookeeper()) {
            case ZooKeeperSettings.External external ->
                new BootstrapCheck(external.mayFound(), false, followsLog, bringsData, List.of(), client);
            case ZooKeeperSettings.Embedded embedded ->
                new BootstrapCheck(
                        true,
                        EmbeddedZooKeeper.holdsNoTransaction(
                                cluster.embedded(directory.zookeeper()).orElseThrow()),
                        followsLog,
                        bringsData,
                        embedded.others(),
                        client);
        };
    }
}
