package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.ReservedPorts;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code SecureWorkloadsTest} and {@code ClientCertificateProcessTest} have the refusals that need a real node. */
final class EndpointRefusalTest {

    @Test
    void anUnreachableNodeIsNamedByItsUrl() {
        try (var ports = new ReservedPorts()) {
            URI closed = URI.create("http://127.0.0.1:" + ports.take());
            Duration second = Duration.ofSeconds(1);
            var plan = new Plan("set", List.of(), second, 1, 1, 1, second);
            Steps awaitNode = context -> context.awaitReady(context.anyMachine(), second);

            var refusal =
                    assertThrows(ClusterException.class, () -> StubRuns.runSteps(List.of(closed), plan, awaitNode));

            assertEquals(
                    closed + " did not respond within 1 s; check the address, and that the node is running",
                    refusal.getMessage());
        }
    }
}
