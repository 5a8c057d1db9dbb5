package dev.parley.http.node.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.store.proof.HistoryChain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class StrangerRuleTest {
    private record Cluster(String id, String secret, String log) {}

    private static final Cluster PRODUCTION = new Cluster("production", "a", "x");
    private static final List<Cluster> OTHERS = List.of(
            new Cluster("staging", "b", "y"),
            new Cluster("staging", "a", "y"),
            new Cluster("production", "b", "x"),
            new Cluster("production", "a", "y"));
    private static final Estrangement REJECTED = new Estrangement.SecretRejected();
    private static final Map<Integer, String> TWO_PEERS = Map.of(2, url(2), 3, url(3));

    private static String url(int server) {
        return "http://n" + server;
    }

    private static HistoryReport report(Cluster cluster, int server, int voters, String url) {
        Set<Integer> ids = IntStream.rangeClosed(1, voters).boxed().collect(Collectors.toSet());
        return new HistoryReport(
                new HistoryReport.Sender(cluster.id(), "n" + server, url, "/data"),
                HistoryReport.Phase.JOINED,
                cluster.log(),
                List.of(),
                new HistoryReport.VoterList(0, 0, ids, server, false),
                0,
                HistoryChain.EMPTY);
    }

    /** Server 1 belongs to production. Each other address is silent, or answers for production or for another cluster. */
    @Test
    void aServerJoinsExactlyTheQuorumsThatMayBeItsOwn() {
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            int voters = 1 + random.nextInt(7);
            HistoryReport own = report(PRODUCTION, 1, voters, url(1));
            Map<Integer, String> urls = new HashMap<>();
            Map<String, Estrangement> estranged = new HashMap<>();
            List<HistoryReport> reports = new ArrayList<>();
            List<Integer> possiblyOurs = new ArrayList<>(List.of(1));
            // The last two addresses are those of former voters.
            for (int server = 2; server <= voters + 2; server++) {
                String url = url(server);
                urls.put(server, url);
                Cluster cluster = random.nextBoolean() ? PRODUCTION : OTHERS.get(random.nextInt(OTHERS.size()));
                boolean isSilent = random.nextInt(4) == 0;
                if (server <= voters && (isSilent || cluster.equals(PRODUCTION))) {
                    possiblyOurs.add(server);
                }
                if (random.nextBoolean()) {
                    reports.add(report(PRODUCTION, server, voters, "http://elsewhere" + server));
                }
                if (!isSilent && cluster.secret().equals(PRODUCTION.secret())) {
                    reports.add(report(cluster, server, voters, url));
                    Estrangement.between(own, reports.getLast()).ifPresent(why -> estranged.put(url, why));
                } else if (!isSilent) {
                    estranged.put(url, REJECTED);
                }
            }

            var rule = new StrangerRule(own, urls, estranged);
            boolean hasQuorum = 2 * possiblyOurs.size() > voters;
            assertEquals(hasQuorum, rule.againstVoting().isEmpty(), "seed " + seed);
            for (int leader = 1; leader <= voters; leader++) {
                assertEquals(
                        hasQuorum && possiblyOurs.contains(leader),
                        rule.againstJoining(leader, reports).isEmpty(),
                        "seed " + seed + ", leader " + leader);
            }
        }
    }

    @Test
    void aLeaderWithAnUnknownAddressIsRefusedIfAllKnownVotersAreStrangers() {
        HistoryReport own = report(PRODUCTION, 1, 5, url(1));
        var amongStrangers = new StrangerRule(own, TWO_PEERS, Map.of(url(2), REJECTED, url(3), REJECTED));
        var besideOneStranger = new StrangerRule(own, TWO_PEERS, Map.of(url(2), REJECTED));

        assertTrue(amongStrangers.againstJoining(4, List.of()).isPresent());
        assertEquals(Optional.empty(), amongStrangers.againstJoining(4, List.of(report(PRODUCTION, 4, 5, url(4)))));
        assertEquals(Optional.empty(), besideOneStranger.againstJoining(4, List.of()));
    }

    @Test
    void aLeaderThatKnowsOnlyTheOlderOfTwoSecretsIsFollowed() {
        var rule = new StrangerRule(report(PRODUCTION, 1, 3, url(1)), TWO_PEERS, Map.of(url(2), REJECTED));

        assertEquals(Optional.empty(), rule.againstJoining(2, List.of(report(PRODUCTION, 2, 3, url(2)))));
    }

    @Test
    void serversAreMatchedWithNodesByTheListOfPeersTheirPortsOrTheirHost() {
        assertEquals(
                Map.of(1, "http://a:80", 2, "https://b:7072", 4, "http://c:7070"),
                ServerUrls.of(
                        List.of(new ZooKeeperPeer(1, "a", 2888, 3888, 2181, 80)),
                        List.of(
                                new Peer(1, "a", 2888, 3888),
                                new Peer(2, "b", 22072, 27072),
                                new Peer(3, "b", 2888, 3888),
                                new Peer(4, "c", 2888, 3888)),
                        List.of("http://a:7070", "https://b:7071", "https://b:7072", "http://c:7070", "not a URL")));
    }

    @Test
    void aPromotedNodeWithAFoundersIdIsNotTakenForThatFounder() {
        List<ZooKeeperPeer> founders = List.of(
                new ZooKeeperPeer(2, "[::2]", 2888, 3888, 2181, 80),
                new ZooKeeperPeer(3, "lost", 2888, 3888, 2181, 80));
        List<Peer> voters = List.of(new Peer(2, "[0:0:0:0:0:0:0:2]", 2888, 3888), new Peer(3, "new", 22070, 27070));

        assertEquals(
                Map.of(2, "http://[::2]:80", 3, "http://new:7070"),
                ServerUrls.of(founders, voters, List.of("http://lost:80", "http://new:7070")));
        assertEquals(Map.of(2, "http://[::2]:80"), ServerUrls.of(founders, voters, List.of("http://lost:80")));
    }
}
