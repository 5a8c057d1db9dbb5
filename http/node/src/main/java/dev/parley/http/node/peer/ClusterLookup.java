package dev.parley.http.node.peer;

import dev.parley.coordination.tls.NodeTls;
import dev.parley.coordination.tls.PeerHttp;
import dev.parley.http.node.config.NodeConfig;
import dev.parley.http.node.config.Units;
import dev.parley.http.node.config.ZooKeeperSettings;
import dev.parley.http.node.directory.NodeIdentity;
import dev.parley.http.node.runtime.CertificateWatch;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a new node learns where its cluster is: it asks one that is in it, and remembers the answer. */
public final class ClusterLookup {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLookup.class);

    private static final Patience USUAL = new Patience(Duration.ofSeconds(10), Duration.ofMinutes(1));
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(3);

    private ClusterLookup() {}

    /** @param connect where ZooKeeper is */
    public record Answer(String cluster, String connect) {
        /**
         * Returns the connect string for a node that also has {@code zookeeper.connect}. The servers in that setting may all have been
         * replaced, but they may also be the only addresses that work from this node's network, so the node uses both lists.
         */
        public String connectWith(ZooKeeperSettings.External configured) {
            String hosts = connect.split("/", 2)[0];
            return Stream.of((hosts + "," + configured.hosts()).split(",", -1))
                            .distinct()
                            .collect(Collectors.joining(","))
                    + configured.path().orElse(connect.substring(hosts.length()));
        }
    }

    /**
     * How long to go on.
     *
     * @param answer for one answer
     * @param all until the last question
     */
    record Patience(Duration answer, Duration all) {}

    /**
     * Asks the node at {@code url}, for a minute if need be, since it may be starting or have much to do. When it is silent, what it said
     * at an earlier start counts.
     *
     * @throws StartFailure when there is neither, at once when waiting would not help
     */
    public static Answer ask(String url, NodeConfig config) {
        return ask(url, config, USUAL);
    }

    static Answer ask(String url, NodeConfig config, Patience patience) {
        if (new NodeIdentity(config.dataDirectory().resolve("identity"))
                .newLog()
                .isPresent()) {
            throw new StartFailure("the data in " + config.dataDirectory()
                    + " was restored or recovered, so it starts a new cluster; start this node without --join");
        }
        String secret = config.secret().orElseThrow();
        Optional<NodeTls> tls = CertificateWatch.open(config, System::currentTimeMillis);
        Optional<Answer> earlier = remembered(config.dataDirectory());
        var peers = new PeerHttp(tls);
        var client =
                earlier.isPresent() ? new PeerClient(secret, peers) : new PeerClient(secret, peers, patience.answer());
        var pause = new StopSignal();
        long begun = System.nanoTime();
        String told = "";
        for (Duration next = PAUSE_MIN; ; next = next.compareTo(PAUSE_MAX) < 0 ? next.multipliedBy(2) : next) {
            switch (client.get(url, PeerClient.Question.JOIN)) {
                case PeerClient.Reply.Answer(var content) -> {
                    return new Answer(
                            content.path("cluster").asString(""),
                            content.path("zookeeper_connect").asString(""));
                }
                case PeerClient.Reply.Forbidden() ->
                    throw new StartFailure("the node at " + url
                            + " rejected the cluster secret; pass the correct secret with --secret-file");
                case PeerClient.Reply.Nothing(var why, boolean maySoon, boolean isForeign) -> {
                    if (earlier.isPresent()) {
                        return earlier.get();
                    }
                    boolean isLate = System.nanoTime() - begun >= patience.all().toNanos();
                    if (!maySoon || isLate) {
                        throw isForeign ? notANode(url, why) : silent(url, why);
                    }
                    if (!why.equals(told)) {
                        told = why;
                        LOG.atWarn()
                                .addKeyValue("url", url)
                                .addKeyValue("why", why)
                                .addKeyValue("at_most", Units.format(patience.all()))
                                .log("waiting for a response from the node given with --join");
                    }
                    if (!pause.of(varied(next))) {
                        throw silent(url, why);
                    }
                }
            }
        }
    }

    private static StartFailure silent(String url, String why) {
        return new StartFailure(
                "no node responds at " + url + " (" + why + "); pass the URL of a running node to --join");
    }

    private static StartFailure notANode(String url, String quote) {
        return new StartFailure("the server at " + url + " is not a Parley node (" + quote
                + "); pass the URL of a running node to --join, and check any proxy in between");
    }

    /** Nodes that start together do not ask together. */
    private static Duration varied(Duration pause) {
        return Duration.ofMillis(ThreadLocalRandom.current().nextLong(pause.toMillis() / 2, pause.toMillis() + 1));
    }

    private static Optional<Answer> remembered(Path data) {
        if (!Files.isDirectory(data.resolve("identity"))) {
            return Optional.empty();
        }
        var identity = new NodeIdentity(data.resolve("identity"));
        return identity.knownCluster()
                .flatMap(cluster -> identity.knownZooKeeper().map(connect -> new Answer(cluster, connect)));
    }
}
