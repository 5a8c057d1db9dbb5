package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.view.Processes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class ProcessStatusTest {
    @Test
    @Tag("slow")
    void readingAllStatusesAgreesWithReadingEach() {
        var history = new RandomProcessHistory(new Random(1));
        SteppedCluster cluster = history.cluster;
        Set<ProcessStatus.State> states = EnumSet.noneOf(ProcessStatus.State.class);
        boolean sawUnconfirmedWorker = false;
        for (int step = 0; step < 600; step++) {
            history.step();
            List<ProcessStatus> all = new ArrayList<>();
            ProcessStatus.forEach(cluster.state(), all::add);

            List<ProcessStatus> each = Processes.list(cluster.state(), "", Integer.MAX_VALUE).stream()
                    .map(process -> ProcessStatus.of(cluster.state(), process))
                    .toList();
            assertEquals(each, all, "step " + step);
            all.forEach(status -> states.add(status.state()));
            sawUnconfirmedWorker |=
                    all.stream().anyMatch(status -> !status.unconfirmedWorkers().isEmpty());
            cluster.plan();
        }
        assertEquals(EnumSet.allOf(ProcessStatus.State.class), states);
        assertTrue(sawUnconfirmedWorker);
    }

    @Test
    void readingAllStatusesNeedsNoLookupForEachProcess() {
        var cluster = new SteppedCluster(EntryCodec.FORMAT_LEVEL, () -> 1_000, submission -> {});
        for (int i = 0; i < 300; i++) {
            cluster.submit(new ProcessCommand.PutProcess("job" + i, TestProcesses.retried(Kinds.CRON, "{}")));
        }
        cluster.plan();
        var view = new CountingStateView(cluster);
        List<ProcessStatus> all = new ArrayList<>();

        ProcessStatus.forEach(view, all::add);

        assertEquals(300, all.size());
        assertTrue(view.calls < 20, () -> view.calls + " calls");
    }
}
