package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.cluster.DiskDelays.Calls;
import dev.parley.consistency.cluster.NodeFiles;
import dev.parley.consistency.fault.ZooKeeperRole;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StallTest {
    private final List<Stall> cycle = Stall.cycle(new Random(1));

    @Test
    void aCycleStallsEveryKindOfFileInBothRoles() {
        assertEquals(Stall.CYCLE, cycle.size());
        for (ZooKeeperRole role : ZooKeeperRole.values()) {
            for (NodeFiles files : NodeFiles.values()) {
                assertTrue(cycle.contains(new Stall(role, files, Calls.WRITES_AND_FSYNCS)), role + " " + files);
            }
        }
    }

    @Test
    void theLeadersWholeDiskComesFirstAndMostOften() {
        assertEquals(new Stall(ZooKeeperRole.LEADER, NodeFiles.ALL, Calls.WRITES_AND_FSYNCS), cycle.getFirst());
        assertEquals(9, Collections.frequency(cycle, cycle.getFirst()));
    }

    @Test
    void theSeedDecidesTheOrder() {
        assertEquals(cycle, Stall.cycle(new Random(1)));
        assertNotEquals(cycle, Stall.cycle(new Random(2)));
    }
}
