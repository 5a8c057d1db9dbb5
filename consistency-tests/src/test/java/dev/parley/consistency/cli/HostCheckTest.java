package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.consistency.cluster.HostRequirement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostCheckTest {
    @Test
    void faultsOfProcessesNetworksClocksAndVotersNeedOnlyDocker() {
        var faults = List.of("kill", "pause+partition", "vanish-zookeeper", "clock", "grow", "membership");

        assertEquals(Optional.empty(), new HostCheck(true, requirement -> false).obstacle("set", faults));
    }

    @Test
    void localProcessesNeedNeitherRootNorABridge() {
        var host = new HostCheck(false, requirement -> false);

        assertEquals(Optional.empty(), host.obstacle("callback", List.of("wipe-tables")));
    }

    @ParameterizedTest
    @CsvSource({
        "set, kill+wipe-tables, ROOT, the fault wipe-tables",
        "set, disk-full, ROOT, the fault disk-full",
        "disaster, old-copy, ROOT, the fault old-copy",
        "set, slow-disks, ROOT, the fault slow-disks",
        "set, slow-disks, C_COMPILER, the fault slow-disks",
        "set, slow, BRIDGE, the fault slow",
        "cron, kill, BRIDGE, the workload cron",
        "real-clients, kill, JAVA_COMPILER, the workload real-clients"
    })
    void theObstacleNamesWhatNeedsTheHost(String workload, String fault, HostRequirement missing, String subject) {
        var faults = List.of("pause", fault);

        assertEquals(
                Optional.of(missing.explain(subject)),
                new HostCheck(true, requirement -> requirement != missing).obstacle(workload, faults));
        assertEquals(Optional.empty(), new HostCheck(true, requirement -> true).obstacle(workload, faults));
    }
}
