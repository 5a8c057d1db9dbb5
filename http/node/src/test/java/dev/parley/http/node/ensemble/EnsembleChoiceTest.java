package dev.parley.http.node.ensemble;

import static dev.parley.coordination.zookeeper.server.DataOrigin.ENSEMBLE;
import static dev.parley.coordination.zookeeper.server.DataOrigin.NONE;
import static dev.parley.coordination.zookeeper.server.DataOrigin.STANDALONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.server.DataOrigin;
import dev.parley.http.node.config.ZooKeeperPeer;
import dev.parley.http.node.config.ZooKeeperSettings.Embedded;
import dev.parley.http.node.ensemble.EnsembleChoice.Adopt;
import dev.parley.http.node.ensemble.EnsembleChoice.Evidence;
import dev.parley.http.node.ensemble.EnsembleChoice.Keep;
import dev.parley.http.node.ensemble.EnsembleChoice.Refuse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EnsembleChoiceTest {
    private static final Embedded ALONE = settings("old", 1, 1);
    private static final Embedded THIRD = settings("old", 3, 1, 2, 3);

    private static Embedded settings(String host, int serverId, int... ids) {
        List<ZooKeeperPeer> peers = IntStream.of(ids)
                .mapToObj(id -> new ZooKeeperPeer(id, host + id, 2888, 3888, 2181, 7070))
                .toList();
        return new Embedded(serverId, peers, "0.0.0.0", Duration.ofSeconds(10), Duration.ofSeconds(1));
    }

    private static Evidence ranAs(Embedded settings, DataOrigin origin) {
        return new Evidence(Optional.of(StoredEnsemble.of(settings)), origin, true, false);
    }

    private static Evidence released(DataOrigin origin) {
        return new Evidence(Optional.empty(), origin, true, false);
    }

    @Test
    void aMemberKeepsItsEnsembleWhateverServersAreConfigured() {
        for (Embedded configured : List.of(
                ALONE,
                settings("new", 3, 3),
                settings("old", 3, 1, 2, 3, 4, 5),
                settings("old", 3, 3, 4, 5),
                settings("new", 2, 1, 2, 3),
                settings("new", 4, 1, 2, 4))) {
            for (DataOrigin origin : List.of(ENSEMBLE, NONE)) {
                assertEquals(
                        new Keep(THIRD, true),
                        EnsembleChoice.of(configured, ranAs(THIRD, origin)),
                        configured::toString);
            }
        }
    }

    @Test
    void knownServersGetTheirNewAddresses() {
        Embedded reordered = settings("new", 3, 3, 2, 1);
        assertEquals(new Keep(reordered, false), EnsembleChoice.of(reordered, ranAs(THIRD, ENSEMBLE)));
        assertEquals(
                new Keep(settings("new", 3, 1, 2, 3), true),
                EnsembleChoice.of(settings("new", 3, 1, 2, 3, 4, 5), ranAs(THIRD, ENSEMBLE)));
    }

    @Test
    void aSingleNodeMayMoveButGetsNoPeers() {
        Embedded moved = settings("new", 7, 7);
        assertEquals(new Keep(moved, false), EnsembleChoice.of(moved, ranAs(ALONE, STANDALONE)));
        assertEquals(Refuse.STANDALONE_WITH_PEERS, EnsembleChoice.of(THIRD, ranAs(ALONE, STANDALONE)));
    }

    @Test
    void releasedDataAdoptsOnlyAConfigurationOfItsOwnKind() {
        assertEquals(new Adopt(), EnsembleChoice.of(THIRD, released(ENSEMBLE)));
        assertEquals(new Adopt(), EnsembleChoice.of(ALONE, released(STANDALONE)));
        assertEquals(new Adopt(), EnsembleChoice.of(THIRD, released(NONE)));
        assertEquals(Refuse.MEMBER_WITHOUT_PEERS, EnsembleChoice.of(ALONE, released(ENSEMBLE)));
        assertEquals(Refuse.STANDALONE_WITH_PEERS, EnsembleChoice.of(THIRD, released(STANDALONE)));
    }

    @Test
    void aListCanBeCorrectedUntilTheNodeHasData() {
        Optional<StoredEnsemble> stored = Optional.of(StoredEnsemble.of(THIRD));
        assertEquals(new Adopt(), EnsembleChoice.of(ALONE, new Evidence(stored, NONE, false, false)));
        assertEquals(new Keep(THIRD, true), EnsembleChoice.of(ALONE, new Evidence(stored, ENSEMBLE, false, false)));
    }

    @Test
    void aNewLogFoundsTheConfiguredEnsemble() {
        var recovered = new Evidence(Optional.of(StoredEnsemble.of(THIRD)), ENSEMBLE, true, true);
        assertEquals(new Adopt(), EnsembleChoice.of(ALONE, recovered));
    }

    @Test
    void aPromotedNodeKeepsItsServerIdAndNeverRunsAlone() {
        var promoted = new Evidence(
                StoredEnsemble.parse("server-id 4\ncommitted server.1=old1:2888:3888:participant,version=1"),
                ENSEMBLE,
                true,
                false);

        for (Embedded configured : List.of(ALONE, THIRD)) {
            assertEquals(
                    4,
                    ((Keep) EnsembleChoice.of(configured, promoted)).settings().serverId());
        }
    }

    @Test
    void agreedVotersAreStoredAndTakeNewAddressesFromTheList() {
        String agreed = """
                committed server.3=former:2888:3888:participant,version=100000007
                proposed server.3=former:2888:3888:participant,server.4=new4:1:2:participant,version=100000009
                """;
        String text = StoredEnsemble.of(THIRD).text() + agreed;
        StoredEnsemble stored = StoredEnsemble.parse(text).orElseThrow();

        assertEquals(text, stored.text());
        assertEquals(
                text.replace("former", "old3"),
                stored.relisted(THIRD, List.of()).text());
        assertEquals(Optional.empty(), StoredEnsemble.parse(text.replace(",version=100000007", "")));
        assertEquals(Optional.empty(), StoredEnsemble.parse(text.replace("committed", "other")));
    }

    @Test
    void theStoredFormIsStableAndSkipsUnknownLines() {
        String text = """
                server-id 3
                voter 1=old1:2888:3888:2181/7070
                voter 2=old2:2888:3888:2181/7070
                voter 3=old3:2888:3888:2181/7070
                """;
        assertEquals(text, StoredEnsemble.of(THIRD).text());
        assertEquals("server-id 1\n", StoredEnsemble.of(ALONE).text());
        assertEquals(Optional.of(StoredEnsemble.of(ALONE)), StoredEnsemble.parse("server-id 1"));
        assertEquals(
                Optional.of(StoredEnsemble.of(THIRD)),
                StoredEnsemble.parse(text.replace("\n", "\r\n") + "\nversion 7"));
        for (String damaged : List.of(
                text.replace("server-id 3", ""),
                text.replace("server-id 3", "server-id x"),
                text.replace("server-id 3", "server-id 4"),
                text.replace("old2:", "old2"),
                text + "voter")) {
            assertEquals(Optional.empty(), StoredEnsemble.parse(damaged), damaged);
        }
    }
}
