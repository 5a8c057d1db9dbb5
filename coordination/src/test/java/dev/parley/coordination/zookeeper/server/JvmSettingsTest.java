package dev.parley.coordination.zookeeper.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class JvmSettingsTest {

    @Test
    void noLogIsLargeEnoughForASnapshotFromItsFirstByteOn() {
        assertEquals(32_768, JvmSettings.snapshotLimitKb(32_768));
        assertEquals(1_024, JvmSettings.snapshotLimitKb(1));
    }

    /** ZooKeeper divides by it. */
    @Test
    void noLimitIsNeverZero() {
        assertEquals(-1, JvmSettings.snapshotLimitKb(0));
    }

    /** ZooKeeper gives up after three tries, in three seconds; the name of a new pod may take longer to appear in DNS. */
    @Test
    void aMemberKeepsTryingToListenForElections() {
        JvmSettings.apply();
        assertEquals("0", System.getProperty("zookeeper.electionPortBindRetry"));
    }
}
