package dev.parley.http.node.peer;

import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.runtime.StopSignal;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Whether this is the beginning. Two things are only done then: counting an empty ZooKeeper directory as one that never
 * held anything, and founding a log. It takes every configured peer to agree; one that cannot be asked may be the one
 * that knows better.
 */
public final class BootstrapCheck {
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private final boolean mayBegin;
    private final boolean zookeeperBeganEmpty;
    private final AtomicBoolean followsLog;
    private volatile Optional<UUID> log = Optional.empty();
    private final List<ZooKeeperPeer> others;
    private final Supplier<Set<Integer>> disputedIds;
    private final PeerClient client;
    private final Map<ZooKeeperPeer, Word> lastAnswers = new ConcurrentHashMap<>();

    /**
     * @param mayBegin whether the configuration lets this node found a log
     * @param zookeeperBeganEmpty whether the embedded server had acknowledged nothing when this process began
     * @param followsLog whether the tables belong to a log
     * @param disputedIds the listed server ids that belong to promoted nodes, as far as this node knows
     */
    public BootstrapCheck(
            boolean mayBegin,
            boolean zookeeperBeganEmpty,
            boolean followsLog,
            List<ZooKeeperPeer> others,
            Supplier<Set<Integer>> disputedIds,
            PeerClient client) {
        this.mayBegin = mayBegin;
        this.zookeeperBeganEmpty = zookeeperBeganEmpty;
        this.followsLog = new AtomicBoolean(followsLog);
        this.others = others;
        this.disputedIds = disputedIds;
        this.client = client;
    }

    /** This node has joined the cluster of this log, or is about to found it for its own data. */
    public void joined(UUID followed) {
        log = Optional.of(followed);
        followsLog.set(true);
    }

    /** Empty until the node has joined. */
    Optional<UUID> log() {
        return log;
    }

    /**
     * Returns a peer that has data and runs in an ensemble of other servers than those configured here, unless another such peer confirms
     * the configured ones. New servers with a longer list would copy the data, and could then form a majority of their own.
     */
    public Optional<ZooKeeperPeer> peerOfAnotherEnsemble(int ownServerId) {
        Optional<ZooKeeperPeer> differing = Optional.empty();
        for (ZooKeeperPeer peer : others) {
            // The answer that ended the wait for a first formation counts even if that peer has gone silent since.
            Optional<Set<Integer>> reported = of(peer).or(() -> Optional.ofNullable(lastAnswers.get(peer)))
                    .filter(word -> word.followsLog() || !word.zookeeperEmpty())
                    .flatMap(Word::otherServers);
            Set<Integer> expected = new HashSet<>(otherServerIds());
            expected.add(ownServerId);
            expected.remove(peer.serverId());
            if (reported.equals(Optional.of(expected))) {
                return Optional.empty();
            }
            if (reported.isPresent()) {
                differing = Optional.of(peer);
            }
        }
        return differing;
    }

    /** Whether a peer has reported that a promoted node has this id. ZooKeeper would count two servers with one id as the same voter. */
    public boolean isTaken(int serverId) {
        return lastAnswers.values().stream()
                .anyMatch(word -> word.disputedServers().contains(serverId));
    }

    Set<Integer> disputedServerIds() {
        return disputedIds.get();
    }

    List<Integer> otherServerIds() {
        return others.stream().map(ZooKeeperPeer::serverId).toList();
    }

    boolean followsLog() {
        return followsLog.get();
    }

    /** Whether the configuration lets this node found a log. */
    public boolean mayBegin() {
        return mayBegin;
    }

    /** The id of the cluster whose data the peers have, unless one of them confirms this node's own. */
    public Optional<String> otherClusterOfPeers(String own) {
        List<String> ids = others.stream()
                .flatMap(peer -> Optional.ofNullable(lastAnswers.get(peer)).stream())
                .filter(Word::followsLog)
                .map(Word::cluster)
                .toList();
        return ids.contains(own)
                ? Optional.empty()
                : ids.stream().filter(id -> !id.isEmpty()).findFirst();
    }

    boolean zookeeperBeganEmpty() {
        return zookeeperBeganEmpty;
    }

    /**
     * What a peer says of itself.
     *
     * @param otherServers the ids in its ensemble, without its own; empty if it runs a release that does not report them
     */
    private record Word(
            String cluster,
            boolean followsLog,
            boolean zookeeperEmpty,

            Optional<Set<Integer>> otherServers,
            Set<Integer> disputedServers) {}

    private static Optional<Set<Integer>> serverIds(JsonNode array) {
        Set<Integer> ids = new HashSet<>();
        array.forEach(id -> ids.add(id.asInt(0)));
        return array.isArray() ? Optional.of(ids) : Optional.empty();
    }

    private Optional<Word> of(ZooKeeperPeer peer) {
        return switch (client.get(peer.url(), PeerClient.Question.FRESHNESS)) {
            case PeerClient.Reply.Answer(var content) -> {
                var word = new Word(
                        content.path("cluster").asString(""),
                        content.path("follows_log").asBoolean(true),
                        content.path("zookeeper_empty").asBoolean(false),
                        serverIds(content.path("other_servers")),
                        serverIds(content.path("disputed_servers")).orElse(Set.of()));
                lastAnswers.put(peer, word);
                yield Optional.of(word);
            }
            case PeerClient.Reply.Forbidden forbidden -> Optional.empty();
            case PeerClient.Reply.Nothing nothing -> Optional.empty();
        };
    }

    /**
     * Whether this node may found a log where there is none: nobody has data that comes from one. What ZooKeeper's
     * directories hold is no matter here, or a first formation that was interrupted could never be finished.
     */
    public boolean mayFound() {
        Predicate<Word> hasNoData = word -> !word.followsLog();
        return mayBegin
                && !followsLog()
                && others.stream().allMatch(peer -> of(peer).filter(hasNoData).isPresent());
    }

    /** Whether an empty ZooKeeper directory is how things begin; waits until that is known. Empty when the node stops. */
    public Optional<Boolean> isFirstFormation(StopSignal pause) {
        while (zookeeperBeganEmpty && !followsLog()) {
            List<Optional<Word>> words = others.stream().map(this::of).toList();
            if (words.stream()
                    .flatMap(Optional::stream)
                    .anyMatch(word -> word.followsLog() || !word.zookeeperEmpty())) {
                return Optional.of(false);
            }
            if (words.stream().allMatch(Optional::isPresent)) {
                return Optional.of(true);
            }
            if (!pause.of(ASK_AGAIN)) {
                return Optional.empty();
            }
        }
        return Optional.of(false);
    }
}
