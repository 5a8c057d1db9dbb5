package dev.parley.http.node;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigNotifier;
import dev.parley.coordination.config.ConfigVoter;
import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.outgoing.OutgoingPost;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.api.cluster.peer.SnapshotOffers;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.CommittedReplay;
import dev.parley.http.node.directory.LocalTables;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.directory.UnfoundedLog;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.ensemble.PeerPromotion;
import dev.parley.http.node.ensemble.VoterService;
import dev.parley.http.node.event.EventPublisher;
import dev.parley.http.node.event.HookClient;
import dev.parley.http.node.integrity.DigestWatch;
import dev.parley.http.node.peer.BootstrapCheck;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.http.node.snapshot.SnapshotFetch;
import dev.parley.http.node.snapshot.SnapshotLender;
import dev.parley.store.log.LogPage;
import dev.parley.store.storage.StateStore;
import dev.parley.store.table.TableStore;
import dev.parley.store.view.ClusterEvents.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a node's start that needs the tables: opens them, and begins to join the cluster. The HTTP server may ask for
 * {@link #bootstrap} and {@link #snapshots} at any time; all else is used once, by the thread of {@link NodeAssembly}.
 */
final class ReplicaAssembly {
    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final NodeState state;
    private final CompletableFuture<HistoryGuard> history = new CompletableFuture<>();
    private final CompletableFuture<BootstrapCheck> bootstrap = new CompletableFuture<>();
    private final CompletableFuture<SnapshotLender> lender = new CompletableFuture<>();
    private CompletableFuture<Void> joined = CompletableFuture.completedFuture(null);

    ReplicaAssembly(NodeState state) {
        this.setup = state.setup();
        this.runtime = state.runtime();
        this.state = state;
    }

    /** Waits until the tables are open. */
    BootstrapCheck bootstrap() {
        return bootstrap.join();
    }

    /** Waits until the tables are open. */
    HistoryGuard history() {
        return history.join();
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
        history.cancel(false);
        lender.cancel(false);
        Node.awaitEnd(joined);
    }

    /**
     * Opens the tables, and begins to join the cluster.
     *
     * @param listening completes when the HTTP port is open
     * @param end is given the reason if the node cannot stay in the cluster
     */
    void open(CompletableFuture<?> listening, Consumer<String> end) {
        JoinProgress progress = state.progress();
        NodeServer server = state.server();
        VoterService voters = state.voters();
        OpenTables tables = openTables(
                progress,
                store -> new HistoryGuard.Parts(
                        store,
                        new OwnHistory(setup, store, runtime.replica(), server, voters),
                        server,
                        () -> urlsKnownOfOthers(setup.self().node(), setup.directory()),
                        listening,
                        state.alarm(),
                        progress,
                        end));
        if (setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded
                && !embedded.others().isEmpty()) {
            new PeerPromotion(setup.config().dataDirectory(), setup.self().node(), embedded, voters, runtime.replica())
                    .start(tables.store().log().isEmpty(), runtime.stop());
        }
        var join = new ClusterJoin(setup, runtime, progress, server, voters, state.storeFiles());
        var ensembleStart = new EnsembleStart(setup, runtime, tables, progress, server);
        var discovery = new LogDiscovery(setup, runtime, tables, progress);
        var replicaStart = new ReplicaStart(
                setup, runtime, tables, progress, state.gossip().readIndexes(), state.board()::isDraining);
        joined = new CompletableFuture<>();
        StartTask.run("joining", joined, () -> {
            join.run(ensembleStart, discovery, replicaStart);
            return null;
        });
    }

    private OpenTables openTables(JoinProgress progress, Function<StateStore, HistoryGuard.Parts> guardParts) {
        NodeDirectory directory = setup.directory();
        ClusterAccess cluster = setup.cluster();
        String self = setup.self().node();
        List<String> others = urlsKnownOfOthers(self, directory);
        // No other server can overwrite the log of a node that is alone.
        Optional<LogPage> replayed = others.isEmpty()
                ? Optional.empty()
                : CommittedReplay.run(directory, runtime.environment().nanos());
        TableStore store = LocalTables.open(
                directory.tables(),
                setup.config().storage(),
                state.storeFiles().turns(),
                others.isEmpty() && !isJoined(),
                runtime.opened(),
                runtime.environment());
        Optional<UnfoundedLog> newLog = UnfoundedLog.in(directory.identity());
        newLog.ifPresent(pending -> pending.checkTables(store, directory));
        state.storeFiles().open(store);
        BootstrapCheck check = bootstrapCheck(cluster, directory, store);
        newLog.ifPresent(pending -> check.joined(pending.log()));
        bootstrap.complete(check);
        lender.complete(runtime.own(new SnapshotLender(state.storeFiles(), runtime.replica(), runtime.environment())));
        var snapshots = new SnapshotFetch(
                directory.tables(),
                cluster.secret(),
                cluster.peers(),
                () -> Stream.concat(progress.presence().urlsOfOthers(self).stream(), others.stream())
                        .distinct()
                        .toList(),
                runtime.environment(),
                runtime.stop(),
                progress::rebuild);
        history.complete(new HistoryGuard(setup, runtime, guardParts.apply(store)));
        return new OpenTables(
                store,
                newLog,
                check,
                history.join(),
                new ClusterAdoption(setup, store),
                replayed,
                snapshots,
                lender.join());
    }

    /** Starts what works on the agreed state: votes on the configuration, hooks, and the comparison of digests. */
    void startLoops(OutgoingPost outgoing) {
        EventLog events = state.board().events();
        String node = setup.self().node();
        ClusterAccess cluster = setup.cluster();
        runtime.own(ConfigVoter.start(
                runtime.replica(),
                node,
                ConfigChecker.withInstalledValidators(
                        setup.plugins().validators(), setup.config().sealingKeys()),
                runtime.environment().nanos(),
                new ConfigNotifier(state.gossip().forRequests().channels())));
        runtime.own(EventPublisher.start(
                runtime.replica(),
                events,
                setup.plugins().listeners(),
                HookClient.of(outgoing, setup.config(), runtime.environment()),
                runtime.loops().part("hooks"),
                runtime.environment()));
        var digests = new DigestWatch(
                cluster.id(),
                node,
                runtime.replica(),
                new PeerClient(cluster.secret(), cluster.peers())::get,
                what -> events.add(Event.INTEGRITY, "digest_differs", "", new Field("what", what)),
                (store, why) -> {
                    // A different history is not damage, and only an operator may discard it.
                    if (state.alarm().conflicts().isEmpty()) {
                        state.storeFiles().giveUp(store, why);
                    }
                });
        runtime.loops().part("digests").execute(() -> digests.run(runtime.stop()));
    }

    /** By hearsay: there is a cluster, whatever this directory holds. */
    private boolean isJoined() {
        return setup.config().zookeeper() instanceof ZooKeeperSettings.External external && !external.mayFound();
    }

    /** The other nodes that are known without ZooKeeper: configured, or members when this node ran last. */
    private List<String> urlsKnownOfOthers(String self, NodeDirectory directory) {
        List<String> urls = new ArrayList<>();
        if (setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded) {
            embedded.others().forEach(peer -> urls.add(peer.url()));
        }
        new MemberFile(directory.gossip())
                .read().stream()
                        .filter(member -> !member.node().equals(self))
                        .forEach(member -> urls.add(member.url()));
        return List.copyOf(urls);
    }

    private BootstrapCheck bootstrapCheck(ClusterAccess cluster, NodeDirectory directory, TableStore store) {
        // Tables that are gone are no beginning: what they followed may be all that is left.
        boolean followsLog =
                store.log().isPresent() || directory.identity().knownLog().isPresent();
        var client = new PeerClient(cluster.secret(), cluster.peers(), runtime.failures());
        return switch (setup.config().zookeeper()) {
            case ZooKeeperSettings.External external ->
                new BootstrapCheck(external.mayFound(), false, followsLog, List.of(), Set::of, client);
            case ZooKeeperSettings.Embedded embedded ->
                new BootstrapCheck(
                        true,
                        EmbeddedZooKeeper.holdsNoTransaction(
                                cluster.embedded(directory.zookeeper()).orElseThrow()),
                        followsLog,
                        embedded.others(),
                        new EnsembleGuard(directory.path())::disputedIds,
                        client);
        };
    }
}
