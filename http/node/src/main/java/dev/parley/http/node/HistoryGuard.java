package dev.parley.http.node;

import dev.parley.coordination.failure.FailedConnection.Port;
import dev.parley.coordination.failure.FailureCause;
import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.zookeeper.server.EmbeddedZooKeeper;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.ensemble.EnsembleGuard;
import dev.parley.http.node.history.Estrangement;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.history.HistoryRule;
import dev.parley.http.node.history.HistoryRule.Cause;
import dev.parley.http.node.history.HistoryRule.Intent;
import dev.parley.http.node.history.HistoryRule.Objection;
import dev.parley.http.node.history.ServerUrls;
import dev.parley.http.node.history.StrangerRule;
import dev.parley.http.node.history.StrangerRule.Stranger;
import dev.parley.http.node.peer.InternalApi;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StartTask;
import dev.parley.store.log.ReplicaFault;
import dev.parley.store.replica.LocalReplica;
import dev.parley.store.storage.StateStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link HistoryRule} before the node starts ZooKeeper, after each election in ZooKeeper, and every two seconds.
 *
 * <p>A node that has to yield keeps its data, and closes its ZooKeeper server so that no leader overwrites the server's log. The node
 * keeps answering probes and requests for its status, so that both sides can describe the conflict. Only a node whose log an operator has
 * already given up exits.
 */
final class HistoryGuard implements InternalApi.HistoryExchange, QuorumGate.Host {

    private static final Logger LOG = LoggerFactory.getLogger(HistoryGuard.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    /** A recovered node stops every former member that it has overlooked, so a single slow answer must not pass for silence. */
    private static final int ROUNDS_BEFORE_RECOVERY = 3;

    /**
     * @param members the URLs of the other nodes that are known without ZooKeeper
     * @param listening completes when other nodes can probe this node
     * @param exit is given the reason if the node has to exit
     */
    record Parts(
            StateStore store,
            OwnHistory own,
            NodeServer server,
            Supplier<List<String>> members,
            CompletableFuture<?> listening,
            HistoryAlarm alarm,
            JoinProgress progress,
            Consumer<String> exit) {}

    private final NodeSetup setup;
    private final NodeRuntime runtime;
    private final Parts parts;
    private final NodeIdentity identity;
    private final HistoryProbes probes;

    /** A recovery removes all other members, but a rival history would appear at their addresses. */
    private final List<String> membersBeforeRecovery;

    private final CompletableFuture<String> stopped = new CompletableFuture<>();

    HistoryGuard(NodeSetup setup, NodeRuntime runtime, Parts parts) {
        this.setup = setup;
        this.runtime = runtime;
        this.parts = parts;
        this.identity = setup.directory().identity();
        this.probes = runtime.own(new HistoryProbes(
                setup.cluster().id(),
                setup.cluster().secret(),
                setup.cluster().peers(),
                runtime.environment().nanos()));
        this.membersBeforeRecovery = identity.newLog().isPresent() ? formerMembers(setup) : List.of();
    }

    /** Includes this node's own former address, where the original still runs if this directory is a copy. */
    private static List<String> formerMembers(NodeSetup setup) {
        return new MemberFile(setup.directory().gossip())
                .readWithFormer().stream()
                        .map(PeerAddress::url)
                        .filter(url -> !url.equals(setup.config().http().advertiseUrl()))
                        .toList();
    }

    @Override
    public HistoryReport exchange(Optional<String> callersReport) {
        callersReport.ifPresent(probes::received);
        return parts.own().report();
    }

    /**
     * Waits until the node may use ZooKeeper, and then keeps checking in the background.
     *
     * @return false if the node must not use ZooKeeper, or is stopping
     * @throws StartFailure if the node has to exit
     */
    boolean admit() {
        boolean hasHistory =
                parts.store().log().isPresent() || identity.knownLog().isPresent();
        if (hasHistory && !urls().isEmpty()) {
            // Of two nodes that start at the same time, at least one must reach the other.
            StartTask.result(parts.listening());
            while (!checkStart() && runtime.stop().of(RETRY_PAUSE)) {}
        }
        parts.server().beforeJoiningQuorum(new QuorumGate(probes, this, runtime.stop()));
        Thread.ofVirtual().name("history-guard").start(this::watch);
        return !stopped.isDone() && !runtime.stop().isOver();
    }

    /** Stops the replica too when the node stops serving, even if the node already has. */
    void protect(LocalReplica replica) {
        var unused = stopped.thenAccept(detail -> replica.stopServing(ReplicaFault.HISTORY_CONFLICT, detail));
    }

    /** @throws StartFailure if a former member has appeared while this recovered node was waiting for an external ZooKeeper */
    void requireNoFormerMember() {
        judge(Intent.START).filter(found -> found.cause() == Cause.FOREIGN_LOG).ifPresent(objection -> {
            throw new StartFailure(explain(objection));
        });
    }

    /** Returns false while the node has to wait. */
    private boolean checkStart() {
        int rounds = membersBeforeRecovery.isEmpty() ? 1 : ROUNDS_BEFORE_RECOVERY;
        for (int round = 0; round < rounds && !runtime.stop().isOver(); round++) {
            probes.send(parts.own().report(), urls()).done().join();
        }
        if (parts.store().log().isEmpty()) {
            leaveReplacedEnsemble();
            return true;
        }
        Optional<Objection> found = judge(Intent.START);
        if (found.isEmpty()) {
            runtime.replica().shut("starting");
            return true;
        }
        Objection objection = found.get();
        switch (objection.cause()) {
            case REPLACED, FOREIGN_LOG -> throw new StartFailure(explain(objection));
            case UNDECIDED ->
                runtime.replica().suspend(ReplicaFault.HISTORY_CONFLICT + ": " + explain(objection), parts.store());
            case RIVAL_RECOVERY, SUPERSEDED, CONTRADICTED -> stop(objection);
        }
        return stopped.isDone();
    }

    /** An operator who removed only the tables after a recovery wants a new copy, but ZooKeeper's data still belongs to the old log. */
    private void leaveReplacedEnsemble() {
        Optional<HistoryReport> survivor = probes.recent().stream()
                .filter(other -> identity.knownLog()
                        .filter(other.replacedLogs()::contains)
                        .isPresent())
                .findFirst();
        if (survivor.isEmpty()) {
            return;
        }
        // A server without configured peers could not find the new voters.
        if (setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded
                && embedded.others().isEmpty()) {
            throw new StartFailure(explain(new Objection(Cause.REPLACED, survivor.get())));
        }
        EmbeddedZooKeeper.setAsideData(setup.directory().zookeeper());
        new EnsembleGuard(setup.directory().path()).forgetMembership();
    }

    private void watch() {
        while (runtime.stop().of(INTERVAL)) {
            try {
                checkOnce();
            } catch (RuntimeException failure) {
                if (!runtime.stop().isOver()) {
                    LOG.atWarn().setCause(failure).log("could not compare histories with the other nodes; retrying");
                }
            }
        }
    }

    private void checkOnce() {
        // A probe informs both nodes, so each pair of nodes needs only one probe per interval.
        Set<String> silent = urls();
        probes.forgetStrangersExcept(silent);
        probes.since(runtime.nanos() - INTERVAL.toNanos())
                .forEach(report -> silent.remove(report.sender().url()));
        silent.addAll(probes.estranged().keySet());
        if (!silent.isEmpty()) {
            probes.send(parts.own().report(), silent).done().join();
        }
        reportStrangers();
        reportForeignResponses(silent);
        judge(Intent.CONTINUE).ifPresent(this::stop);
        if (!stopped.isDone()) {
            probes.recent().forEach(parts.own()::learnFrom);
            forgetResolvedConflict();
        }
    }

    /** Only voters count, because the address of a former member may rightly belong to another cluster by now. */
    private void reportStrangers() {
        Map<String, Estrangement> estranged = probes.runningStrangers();
        if (!estranged.isEmpty()) {
            new StrangerRule(report(), serverUrls(), estranged).strangeVoters().forEach(this::reportStranger);
        }
    }

    /** A proxy may refuse probes while it keeps the links between the nodes open, and then nothing else would report that proxy. */
    private void reportForeignResponses(Set<String> probed) {
        for (String url : probed) {
            probes.silenceAt(url)
                    .filter(silence -> silence.isForeign() && serverUrls().containsValue(url))
                    .ifPresent(silence -> runtime.failures()
                            .failed(
                                    Port.HTTP,
                                    setup.cluster().peers().url(url),
                                    FailureCause.FOREIGN_RESPONSE,
                                    silence.why()));
        }
    }

    private void reportStranger(Stranger stranger) {
        String url = setup.cluster().peers().url(stranger.url());
        if (stranger.why() instanceof Estrangement.SecretRejected) {
            runtime.failures().failed(Port.HTTP, url, FailureCause.WRONG_SECRET, "");
        } else {
            runtime.failures()
                    .failed(
                            Port.HTTP,
                            url,
                            FailureCause.OTHER_CLUSTER,
                            "it " + stranger.why().cause());
        }
    }

    private Optional<Objection> judge(Intent intent) {
        List<HistoryReport> others = probes.recent();
        HistoryReport own = parts.own().report();
        var rule = new HistoryRule(own, others);
        parts.alarm().update(own, rule.conflicts());
        return rule.decide(intent);
    }

    private void stop(Objection objection) {
        String detail = explain(objection);
        if (!stopped.isDone()) {
            LOG.atError()
                    .addKeyValue("reason", detail)
                    .log("this node has stopped serving requests, and its data is preserved; run parley doctor");
            runtime.replica().stop(ReplicaFault.HISTORY_CONFLICT + ": " + detail, parts.store());
            stopped.complete(detail);
            parts.server().close();
            // The witness may be no member in this node's history, and a restart must not end the conflict.
            identity.rememberConflictingNode(objection.witness().sender().url());
        }
        if (objection.cause() == Cause.REPLACED) {
            parts.exit().accept(detail);
        }
    }

    private void forgetResolvedConflict() {
        identity.conflictingNode()
                .filter(url -> parts.alarm().conflicts().isEmpty())
                .filter(url -> probes.recent().stream()
                        .anyMatch(report -> report.sender().url().equals(url)))
                .ifPresent(url -> identity.rememberConflictingNode(""));
    }

    @Override
    public HistoryReport report() {
        return parts.own().report();
    }

    @Override
    public boolean hasStoppedServing() {
        return stopped.isDone();
    }

    @Override
    public void keptOutBy(Optional<Stranger> stranger) {
        parts.progress().keptOutBy(stranger.map(setup.joinMessages()::keptOutBy));
    }

    @Override
    public Map<Integer, String> serverUrls() {
        return ServerUrls.of(
                setup.config().zookeeper() instanceof ZooKeeperSettings.Embedded embedded
                        ? embedded.others()
                        : List.of(),
                new EnsembleGuard(setup.directory().path())
                        .agreement()
                        .map(stored -> stored.committed().voters())
                        .orElse(List.of()),
                urls());
    }

    @Override
    public Set<String> urls() {
        Set<String> urls = new HashSet<>(parts.members().get());
        urls.addAll(membersBeforeRecovery);
        identity.conflictingNode().ifPresent(urls::add);
        return urls;
    }

    private String explain(Objection objection) {
        String url = setup.cluster().peers().url(objection.witness().sender().url());
        String data = "the data in " + setup.directory().path();
        return switch (objection.cause()) {
            case REPLACED ->
                data + " comes from a log that the cluster replaced during a recovery, according to the node at " + url
                        + "; " + unsharedRevisions(objection.witness())
                        + "choose an empty directory with --data, and join that node";
            case FOREIGN_LOG ->
                identity.newLog().isEmpty()
                        ? setup.joinMessages().otherCluster(url)
                        : setup.joinMessages().stillRunning(url);
            case RIVAL_RECOVERY ->
                "this node and the node at " + url + " come from different recoveries of the same cluster";
            case SUPERSEDED -> "the node at " + url + " holds a different history with a newer list of voters";
            case CONTRADICTED ->
                "the cluster's log, which the voter at " + url + " follows, contradicts this node's tables";
            case UNDECIDED ->
                "the voter at " + url + " holds a different history, and neither history has a majority yet";
        };
    }

    private String unsharedRevisions(HistoryReport survivor) {
        HistoryReport own = parts.own().report();
        long common = own.chain().commonRevision(survivor.chain());
        return own.revision() > common
                ? "the cluster may lack revisions " + (common + 1) + " to " + own.revision() + ", which parley extract "
                        + setup.directory().path() + " --changed-after " + common + " prints; "
                : "";
    }
}
