package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.coordination.zookeeper.log.SiblingClusters.Sibling;
import dev.parley.http.node.directory.NodeIdentity.RestoredBackup;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterAdoptionTest {
    @ParameterizedTest
    @CsvSource({
        "empty nodes without an id, parley, 2000, false, true",
        "empty nodes with the former id, orders, 2000, false, true",
        "another restore, orders-0123abcd, 2000, true, true",
        "a copy, orders-0123abcd, 2000, false, false",
        "the cluster of the backup, orders, 500, false, false",
        "another cluster with the same secret, billing, 2000, true, false"
    })
    void onlyAnotherReplacementKeepsARestoredNodeFromStarting(
            String founder, String id, long foundedAtMillis, boolean isRestored, boolean isRival) {
        var sibling = new Sibling(id, "/parley/" + id, foundedAtMillis, isRestored);
        assertEquals(isRival, ClusterAdoption.isRival(sibling, new RestoredBackup("orders", 1_000)), founder);
    }
}
