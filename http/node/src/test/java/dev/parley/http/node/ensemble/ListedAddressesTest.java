package dev.parley.http.node.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.server.EmbeddedConfig.Peer;
import dev.parley.coordination.zookeeper.server.Membership;
import dev.parley.coordination.zookeeper.server.MembershipStore.Agreement;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Where server 1 looks for the voters after a start. Each letter of a text is the host of one server, beginning with server 1. */
final class ListedAddressesTest {
    private static final long ORDINARY = 0x2_00000007L;
    private static final long RESTORED = 0x10001_00000007L;

    @Test
    void aPromotedNodeWithAListedIdKeepsItsAddress() {
        StoredEnsemble stored = stored("abc", RESTORED, "abp");

        assertEquals(Set.of(3), stored.disputedIds());
        assertEquals(stored, start(stored, "abc", "abp"));
        assertEquals(stored, start(stored, "abc", ""), "without ZooKeeper's data");
        assertEquals(stored("xyz", RESTORED, "xyp"), start(stored, "xyz", "abp"));
    }

    @Test
    void aProposedVoterWithAListedIdKeepsItsAddress() {
        var promotion = new Agreement(
                new Membership(RESTORED, servers("ab")), Optional.of(new Membership(RESTORED + 1, servers("abp"))));
        StoredEnsemble stored = StoredEnsemble.of(settings("abc")).with(Optional.of(promotion));

        assertEquals(stored, start(stored, "abc", "abp"));
    }

    @Test
    void aMoveThatAnEarlierReleaseStoredInTheListAloneStillApplies() {
        assertEquals(stored("abz", RESTORED, "abz"), start(stored("abz", RESTORED, "abc"), "abz", "abz"));
        assertEquals(stored("xyz", RESTORED, "xyz"), start(stored("xyz", RESTORED, "abc"), "xyz", "xyz"));
        assertEquals(stored("abq", RESTORED, "abq"), start(stored("abz", RESTORED, "abc"), "abq", "abz"));
        assertEquals(stored("abq", RESTORED, "abq"), start(stored("abz", RESTORED, "abc"), "abq", "abq"));
    }

    @Test
    void theListAlwaysAppliesToTheOwnServerAndInAClusterThatAllFoundersBegan() {
        assertEquals(stored("xbc", RESTORED, "xbc"), start(stored("xbc", RESTORED, "abc"), "xbc", ""));
        assertEquals(stored("abz", ORDINARY, "abz"), start(stored("abz", ORDINARY, "abc"), "abz", "abc"));
    }

    @Test
    void listedServersFollowEverySequenceOfMovesBeforeTheyHavePublishedAnAddress() {
        var random = new Random(1);
        for (String third : List.of("", "p")) {
            String first = third.isEmpty() ? "abc" : "ab" + third;
            StoredEnsemble stored = stored("abc", RESTORED, first + "q");
            char[] hosts = "abc".toCharArray();
            for (int starts = 0; starts < 200; starts++) {
                hosts[random.nextInt(3)] = (char) ('a' + random.nextInt(4));
                String list = new String(hosts);
                stored = start(stored, list, first + "q");

                String agreed = third.isEmpty() ? list : list.substring(0, 2) + third;
                assertEquals(stored(list, RESTORED, agreed + "q"), stored);
            }
        }
    }

    private static StoredEnsemble start(StoredEnsemble stored, String list, String recorded) {
        return StoredEnsemble.parse(
                        stored.relisted(settings(list), servers(recorded)).text())
                .orElseThrow();
    }

    private static StoredEnsemble stored(String list, long version, String agreed) {
        return StoredEnsemble.of(settings(list))
                .with(Optional.of(Agreement.of(new Membership(version, servers(agreed)))));
    }

    private static Embedded settings(String hosts) {
        List<ZooKeeperPeer> peers = servers(hosts).stream()
                .map(server -> new ZooKeeperPeer(server.id(), server.host(), 2888, 3888, 2181, 7070))
                .toList();
        return new Embedded(1, peers, "0.0.0.0", Duration.ofSeconds(10), Duration.ofSeconds(1));
    }

    private static List<Peer> servers(String hosts) {
        return IntStream.rangeClosed(1, hosts.length())
                .mapToObj(id -> new Peer(id, hosts.substring(id - 1, id), 2888, 3888))
                .toList();
    }
}
