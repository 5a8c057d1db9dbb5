package dev.parley.consistency.scenario;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.WipeBesideLagging;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.List;

/**
 * A member loses the data of its ZooKeeper server while another one lags and the third is away. Meanwhile the two may acknowledge nothing and answer no
 * linearizable read.
 *
 * @param refuses how long the third is away
 */
record WipedMemberRound(Duration refuses) implements Round {
    @Override
    public String perform(TestContext context, int number) {
        Fault fault = new WipeBesideLagging(two -> awaitRefusals(context, two));
        String target = fault.begin(context.cluster(), context.random());
        String evidence = fault.evidence(context.cluster());
        context.healed();
        fault.end(context.cluster());
        if (evidence.isEmpty()) {
            throw new ClusterException("there was nothing to wipe, or a node did not start");
        }
        return target + ", " + evidence + ", requests refused for " + refuses.toSeconds() + " s";
    }

    private void awaitRefusals(TestContext context, List<Machine> two) {
        long before = context.clients().acknowledged();
        boolean answered = Polling.await(
                () -> two.stream()
                        .anyMatch(machine ->
                                MachineProbe.status(machine, "GET", "/v1/kv?count_only=true&timeout=1s") == 200),
                refuses);
        long acknowledged = context.clients().acknowledged() - before;
        if (answered || acknowledged > 0) {
            context.reportViolation(
                    "no-majority",
                    "While only a wiped and a lagging member were running, " + acknowledged + " operations succeeded"
                            + (answered ? ", and a linearizable read was answered." : "."));
        }
    }
}
