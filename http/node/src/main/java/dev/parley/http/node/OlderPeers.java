package dev.parley.http.node;

import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.peer.PeerClient;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.Replica;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Refuses a start beside a running node that is older than version 1.5, or that holds an older format level. The node could not serve
 * there, so a rolling upgrade would take one node after the other out of service. After the refusal, the former version can be started
 * again on the same directory.
 *
 * <p>An older node that does not answer, or starts later, is harmless: {@link LevelGate} keeps this node from serving until that member is
 * upgraded or removed. Once this node has served, older nodes are locked out of its cluster, and it no longer asks. A stray one must not
 * keep a healthy node from restarting.
 */
final class OlderPeers {
    private static final Logger LOG = LoggerFactory.getLogger(OlderPeers.class);
    private static final Pattern OLDER_VERSION = Pattern.compile("(0\\.\\d+|1\\.[0-4])\\..*");
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration READINESS_POLL = Duration.ofMillis(200);

    private final NodeSetup setup;
    private final NodeIdentity identity;

    OlderPeers(NodeSetup setup) {
        this.setup = setup;
        this.identity = setup.directory().identity();
    }

    /** @throws StartFailure if an older node of this cluster answers at one of the URLs */
    void requireNoneAt(Supplier<Stream<String>> urls) {
        if (identity.hasServed()) {
            return;
        }
        List<CompletableFuture<Optional<String>>> probes = urls.get()
                .filter(url -> !url.equals(setup.config().http().advertiseUrl()))
                .distinct()
                .map(url -> CompletableFuture.supplyAsync(() -> probe(url), Thread::startVirtualThread))
                .toList();
        probes.stream().flatMap(probe -> probe.join().stream()).findFirst().ifPresent(objection -> {
            throw new StartFailure(objection);
        });
    }

    private Optional<String> probe(String url) {
        var client = new PeerClient(setup.cluster().secret(), setup.cluster().peers(), TIMEOUT);
        return client.get(url, PeerClient.Question.STATUS) instanceof PeerClient.Reply.Answer(var status)
                        && isOwnCluster(status.path("cluster").asString(""))
                ? objection(status)
                        .map(what -> "the node " + status.path("node").asString("") + " at "
                                + setup.cluster().peers().url(url) + " " + what)
                : Optional.empty();
    }

    /** A node without data takes the id of its peers' cluster. */
    private boolean isOwnCluster(String cluster) {
        return cluster.equals(setup.cluster().id()) || identity.knownLog().isEmpty();
    }

    private static Optional<String> objection(JsonNode status) {
        String version = status.path("version").asString("");
        if (OLDER_VERSION.matcher(version).matches()) {
            return Optional.of(
                    "runs version " + version + ", but this version runs only beside 1.5 or newer, so nothing"
                            + " was changed; stop all nodes before you start this version, or upgrade all of them to 1.5 first");
        }
        int held = status.path("format_level_max").asInt(EntryCodec.LOWEST_SERVED_LEVEL);
        if (held < EntryCodec.LOWEST_SERVED_LEVEL) {
            return Optional.of("holds format level " + held + ", but this version serves only from level "
                    + EntryCodec.LOWEST_SERVED_LEVEL + ", so nothing was changed; first restart the nodes with their"
                    + " former version and without cluster.format-level-max");
        }
        return Optional.empty();
    }

    /** Records in the background when the node first serves. Closing the result waits for that write, once the node has stopped. */
    AutoCloseable endChecksOnceReady(Replica replica, StopSignal stop) {
        Thread recorder = Thread.ofVirtual().name("first-service").start(() -> {
            try {
                while (!identity.hasServed() && stop.of(READINESS_POLL)) {
                    if (replica.status().ready()) {
                        identity.rememberService();
                    }
                }
            } catch (UncheckedIOException failure) {
                LOG.debug("the next start will look for older nodes again", failure);
            }
        });
        return () -> recorder.join(TIMEOUT);
    }
}
