package dev.parley.http.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import dev.parley.coordination.zookeeper.log.RestoredClusters;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeDirectory;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.runtime.RestartRequired;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.storage.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/**
 * Keeps a cluster to one history across a restore or a recovery, both of which begin a new log on one node.
 *
 * <p>That node does not start while a node that it knows serves another log. Afterwards it reports the logs that it has given up, and a
 * node whose data comes from one of them exits. Empty nodes take the cluster's id from it, instead of founding a cluster of their own.
 */
final class HistoryGuard {

    /** Short, because every start waits so long for a node that hangs. {@link #watch} catches up on what a start has missed. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** A node that is ready asks once a minute, because the old voters may have formed a majority among themselves. */
    private static final int ROUNDS_WHILE_READY = 30;

    private final NodeConfig config;
    private final ClusterAccess cluster;
    private final NodeDirectory directory;
    private final StateStore store;
    private final Supplier<List<String>> otherNodes;

    /** @param otherNodes the URLs of the nodes that are known without ZooKeeper */
    HistoryGuard(ClusterAccess cluster, NodeDirectory directory, StateStore store, Supplier<List<String>> otherNodes) {
        this.config = cluster.config();
        this.cluster = cluster;
        this.directory = directory;
        this.store = store;
        this.otherNodes = otherNodes;
    }

    /** @throws StartFailure if an embedded ensemble of one with this log would be a second cluster */
    void requireNoOtherLog(UUID newLog) {
        Predicate<JsonNode> hasOtherLog = answer ->
                !List.of("", newLog.toString()).contains(answer.path("log").asText());
        findNode(new PeerClient(cluster.secret(), cluster.peers()), hasOtherLog).ifPresent(url -> {
            throw new StartFailure(
                    "the data in " + directory.path() + " begins a new cluster, but the node at " + url
                            + " still runs with other data; stop all other nodes first, and start them again with empty directories");
        });
    }

    /** @throws StartFailure if another node has given up the log that this node's data comes from */
    void requireLogInUse() {
        Optional<String> log = store.log().map(UUID::toString).or(directory.identity()::knownLog);
        var client = new PeerClient(cluster.secret(), cluster.peers(), START_TIMEOUT);
        Optional<String> survivor = log.flatMap(own -> nodeThatGaveUp(own, client));
        if (survivor.isEmpty()) {
            return;
        }
        // An operator who has only removed the tables wants a new copy. A server that has no peers could not find the
        // new voters.
        boolean findsCluster = !(config.zookeeper() instanceof ZooKeeperSettings.Embedded embedded)
                || !embedded.others().isEmpty();
        if (store.log().isPresent() || !findsCluster) {
            throw new StartFailure(givenUpBy(survivor.get()));
        }
        EmbeddedZooKeeper.setAsideData(directory.zookeeper());
        new EnsembleGuard(directory.path()).forgetMembership();
    }

    /** Ends a node that could not reach the recovered node at its start, or that was running during the recovery. */
    void watch(BooleanSupplier isReady, Consumer<String> end, StopSignal stop) {
        var client = new PeerClient(cluster.secret(), cluster.peers());
        for (long round = 1; stop.of(CHECK_INTERVAL); round++) {
            if (!isReady.getAsBoolean() || round % ROUNDS_WHILE_READY == 0) {
                store.log()
                        .flatMap(log -> nodeThatGaveUp(log.toString(), client))
                        .map(this::givenUpBy)
                        .ifPresent(end);
            }
        }
    }

    private Optional<String> nodeThatGaveUp(String log, PeerClient client) {
        return findNode(client, answer -> StreamSupport.stream(
                        answer.path("former_logs").spliterator(), false)
                .anyMatch(former -> former.asText().equals(log)));
    }

    private String givenUpBy(String survivor) {
        return "the data in " + directory.path() + " comes from a log that the cluster gave up when the node at "
                + survivor + " was recovered; choose an empty directory with --data, and join that node";
    }

    /** Asks all nodes at once, so that their timeouts do not add up. */
    private Optional<String> findNode(PeerClient client, Predicate<JsonNode> wanted) {
        PeerHttp http = cluster.peers();
        List<CompletableFuture<Optional<String>>> answers = otherNodes.get().stream()
                .distinct()
                .map(url -> CompletableFuture.supplyAsync(
                        () -> Optional.of(http.url(url))
                                .filter(shown -> client.get(url, InternalApi.FRESHNESS)
                                                instanceof PeerClient.Reply.Answer(var content)
                                        && wanted.test(content)),
                        Thread::startVirtualThread))
                .toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).findFirst();
    }

    /** @throws StartFailure if this node has no data, and its peers have that of a cluster with another id */
    void requireClusterOf(BootstrapCheck peers) {
        if (store.log().isEmpty()) {
            peers.otherClusterOfPeers(cluster.id()).ifPresent(id -> {
                throw adopt(id);
            });
        }
    }

    /** Returns whether an empty node may found its cluster in an external ZooKeeper; false if that is not known yet. */
    boolean mayFoundIn(EnsembleConnection connection) {
        if (config.clusterId().isPresent() || !(config.zookeeper() instanceof ZooKeeperSettings.External)) {
            return true;
        }
        Optional<List<String>> restored = RestoredClusters.beside(connection);
        if (restored.isEmpty() || restored.get().isEmpty()) {
            return restored.isPresent();
        }
        if (restored.get().size() > 1) {
            throw new StartFailure("ZooKeeper holds the restored clusters " + String.join(", ", restored.get())
                    + "; choose an empty directory with --data, and name one of them with --cluster.id");
        }
        throw adopt(restored.get().getFirst());
    }

    /** Makes this node take the id of the cluster that it has found, if it may. Returns what ends this attempt to start. */
    private StartFailure adopt(String id) {
        String found = "the other nodes belong to the cluster " + id + ", not to " + cluster.id();
        if (config.clusterId().isPresent() || directory.identity().knownLog().isPresent()) {
            return new StartFailure(found + "; choose an empty directory with --data, and leave cluster.id out");
        }
        directory.identity().adoptCluster(id);
        return new RestartRequired(found);
    }
}
