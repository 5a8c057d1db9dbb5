package dev.parley.http.node;

import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.node.history.Estrangement;
import dev.parley.http.node.history.HistoryReport;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.peer.PeerClient.Question;
import dev.parley.store.data.Limits;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges {@link HistoryReport}s with other nodes, and remembers the recent ones. Thread-safe.
 *
 * <p>A probe carries the sender's report, so a node also hears from nodes that it does not know, as a founder does that was put back to a
 * copy from before its cluster grew.
 */
final class HistoryProbes implements AutoCloseable {

    /** Short, because a start waits this long for a node that hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final Duration REPORT_LIFETIME = Duration.ofSeconds(8);

    private record Received(HistoryReport report, long atNanos) {}

    private final String cluster;
    private final PeerHttp peers;
    private final PeerClient client;
    private final LongSupplier nanos;
    private final Map<String, Received> byUrl = new ConcurrentSkipListMap<>();
    private final Map<String, Estrangement> estranged = new ConcurrentSkipListMap<>();
    private final Map<String, PeerClient.Reply.Nothing> unanswered = new ConcurrentHashMap<>();

    /** Created for the first probe, so that a single node does without it. */
    private @Nullable HttpClient connections;

    private boolean closed;

    HistoryProbes(String cluster, String secret, PeerHttp peers, LongSupplier nanos) {
        this.cluster = cluster;
        this.peers = peers;
        this.client = new PeerClient(secret, peers, TIMEOUT);
        this.nanos = nanos;
    }

    /** Records the report in another node's probe. Another cluster may probe this address because one of its nodes once had it. */
    void received(String text) {
        HistoryReport.decode(text)
                .filter(report -> report.sender().cluster().equals(cluster))
                .ifPresent(this::remember);
    }

    private void remember(HistoryReport report) {
        if (byUrl.size() < Limits.MEMBERS_MAX
                || byUrl.containsKey(report.sender().url())) {
            byUrl.put(report.sender().url(), new Received(report, nanos.getAsLong()));
        }
    }

    List<HistoryReport> recent() {
        long oldest = nanos.getAsLong() - REPORT_LIFETIME.toNanos();
        byUrl.values().removeIf(received -> received.atNanos() - oldest < 0);
        return since(oldest);
    }

    List<HistoryReport> since(long startNanos) {
        return byUrl.values().stream()
                .filter(received -> received.atNanos() - startNanos >= 0)
                .map(Received::report)
                .toList();
    }

    /**
     * The probes of one {@link #send}.
     *
     * @param answers grows as answers arrive. Unlike a probe from another node, which may have waited in a socket while this process was
     *     paused, an answer is never older than the round.
     * @param probes by URL; each completes when it has been answered or has failed
     */
    record Round(Collection<HistoryReport> answers, Map<String, CompletableFuture<Void>> probes) {

        CompletableFuture<Void> done() {
            return CompletableFuture.allOf(probes.values().toArray(CompletableFuture<?>[]::new));
        }

        boolean awaits(String url) {
            CompletableFuture<Void> probe = probes.get(url);
            return probe != null && !probe.isDone();
        }
    }

    /** Probes all URLs at once. */
    Round send(HistoryReport own, Set<String> urls) {
        Collection<HistoryReport> answers = new ConcurrentLinkedQueue<>();
        Map<String, CompletableFuture<Void>> probes = new HashMap<>();
        for (String url : urls) {
            Runnable probe =
                    () -> connections().flatMap(http -> probe(http, url, own)).ifPresent(answers::add);
            probes.put(url, CompletableFuture.runAsync(probe, Thread::startVirtualThread));
        }
        return new Round(answers, probes);
    }

    private Optional<HistoryReport> probe(HttpClient http, String url, HistoryReport own) {
        PeerClient.Reply reply =
                client.get(http, url, Question.FRESHNESS, Map.of(InternalAnswers.HISTORY_HEADER, own.encode()));
        if (reply instanceof PeerClient.Reply.Nothing nothing) {
            unanswered.put(url, nothing);
        } else {
            unanswered.remove(url);
        }
        if (reply instanceof PeerClient.Reply.Answer(var answer)) {
            Optional<HistoryReport> found =
                    HistoryReport.decode(answer.path("history").asString(""));
            found.ifPresent(report -> {
                remember(report);
                Estrangement.between(own, report)
                        .ifPresentOrElse(why -> estranged.put(url, why), () -> estranged.remove(url));
            });
            return found;
        }
        if (reply instanceof PeerClient.Reply.Forbidden
                && !(estranged.get(url) instanceof Estrangement.SecretRejected)) {
            // Another process has taken the address, and must not pass for the sender of the last report.
            byUrl.remove(url);
            estranged.put(url, new Estrangement.SecretRejected());
        }
        return Optional.empty();
    }

    /** The nodes whose last answer was that of a stranger, by the URL that was probed. Later silence changes nothing. */
    Map<String, Estrangement> estranged() {
        return Map.copyOf(estranged);
    }

    /** The strangers that answered their last probe. A stopped one must not be reported as if it still refused this node. */
    Map<String, Estrangement> runningStrangers() {
        Map<String, Estrangement> running = new HashMap<>(estranged);
        running.keySet().removeAll(unanswered.keySet());
        return running;
    }

    /** Why no node answered the last probe of this URL; empty if one did. */
    Optional<PeerClient.Reply.Nothing> silenceAt(String url) {
        return Optional.ofNullable(unanswered.get(url));
    }

    void forgetStrangersExcept(Set<String> urls) {
        unanswered.keySet().retainAll(urls);
        estranged.keySet().retainAll(urls);
    }

    private synchronized Optional<HttpClient> connections() {
        if (connections == null && !closed) {
            connections = peers.client(TIMEOUT);
        }
        return Optional.ofNullable(connections);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (connections != null) {
            connections.shutdownNow();
            connections = null;
        }
    }
}
