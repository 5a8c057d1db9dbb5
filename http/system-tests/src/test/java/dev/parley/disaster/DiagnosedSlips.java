package dev.parley.disaster;

import static dev.parley.disaster.DrillSite.Kind.EMBEDDED;
import static dev.parley.disaster.DrillSite.Kind.STOCK;

import dev.parley.disaster.SlipsTest.Slip;
import dev.parley.http.node.config.Ports;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The rows of {@link SlipsTest} whose cause a running node has to find out. */
final class DiagnosedSlips {
    private static final String PEERS = "zookeeper.embedded.peers";

    private DiagnosedSlips() {}

    /** These rows also fail if an upgrade of ZooKeeper rewords the log lines from which a node learns the cause. */
    static Stream<Slip> closedPorts() {
        return Stream.of(closed("election", Ports::election), closed("quorum", Ports::quorum));
    }

    static Stream<Slip> others() {
        return Stream.of(
                new Slip(
                        STOCK,
                        "one node keeps a shorter history",
                        site -> site.member().set("compaction.age", "1h"),
                        "compaction.age differs between the nodes: 168h on n1, n2; 1h on n3",
                        "use the same value on all nodes",
                        (site, node) -> node.correct("compaction.age")),
                new Slip(
                        STOCK,
                        "the advertised port is mistyped",
                        site -> {
                            DrillNode node = site.member();
                            return node.set("http.advertise-url", "http://127.0.0.1:" + (node.port() + 1));
                        },
                        "n3 reaches n1 and n2, but gets no connection in return",
                        "check this node's http.advertise-url",
                        (site, node) -> node.correct("http.advertise-url")));
    }

    /** A port at which nothing listens answers like a firewall that rejects connections. */
    private static Slip closed(String name, ToIntFunction<Ports> port) {
        return new Slip(
                EMBEDDED,
                "the other voters' " + name + " ports are closed",
                site -> {
                    DrillNode node = site.member();
                    String peers = site.voter(3, 1, 2, 3).get(PEERS);
                    for (int other : List.of(node.port() - 2, node.port() - 1)) {
                        int open = port.applyAsInt(Ports.derivedFrom(other));
                        // The nodes 4 and 5 are not running.
                        peers = peers.replace(":" + open + ":", ":" + (open + 3) + ":");
                    }
                    return node.set(PEERS, peers);
                },
                "n3 cannot connect to ZooKeeper's " + name + " port at 127.0.0.1:",
                "check the address, and open the port",
                (site, node) -> node.correct(PEERS));
    }
}
