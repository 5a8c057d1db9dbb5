package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

final class CapacityCheckTest {
    private static void add(ObjectNode load, String limit, String scope, int used, int max) {
        load.withArrayProperty("limits")
                .addObject()
                .put("limit", limit)
                .put("scope", scope)
                .put("used", used)
                .put("max", max);
    }

    @Test
    void theHeaviestCallerIsNamedOnlyWhenRequestsHaveWaitedLong() {
        ObjectNode load = JsonNodeFactory.instance.objectNode();
        ObjectNode turns = load.putObject("turns")
                .put("waited_millis", 9_000)
                .put("worked_millis", 4_000)
                .put("heaviest", "user ann")
                .put("heaviest_millis", 3_000);
        assertEquals(List.of(), CapacityCheck.of("n1", path -> load));
        turns.put("waited_millis", 12_000);
        assertEquals(
                "long requests on node n1 waited 12s for their turns within the last minute;"
                        + " the heaviest caller is user ann, with 75% of the work",
                CapacityCheck.of("n1", path -> load).getFirst().what());
    }

    @Test
    void limitsOfTheClusterAreReportedOnceAndThoseOfNodesForEachNode() {
        ObjectNode response = JsonNodeFactory.instance.objectNode();
        List.of("n1", "n2").forEach(node -> response.withArrayProperty("nodes")
                .addObject()
                .put("id", node)
                .put("state", "ready"));
        add(response, "hooks", "cluster", 79, 100);
        add(response, "rollouts", "cluster", 80, 100);
        add(response, "descriptors", "node", 90, 1_024);

        assertEquals(
                List.of(
                        "the cluster uses 80 of 100 rollouts",
                        "node n1 may open only 1024 files, which limits its connections",
                        "node n2 may open only 1024 files, which limits its connections"),
                CapacityCheck.of("n1", path -> response).stream()
                        .map(Diagnosis::what)
                        .toList());
    }

    private static ObjectNode held(ObjectNode load, String field, String limit, String holder, int amount) {
        ObjectNode usage = load.withArrayProperty(field)
                .addObject()
                .put("limit", limit)
                .put("used", 100)
                .put("max", 100);
        usage.putArray("holders").addObject().put("user", holder).put("used", amount);
        return usage;
    }

    @Test
    void theLargestHolderIsNamedWithTheCommandThatMakesRoom() {
        ObjectNode load = JsonNodeFactory.instance.objectNode();
        held(load, "limits", "leases", "bob (deleted)", 90).put("release", "leases");
        held(load, "evicting_limits", "reports", "bob", 50).put("when_full", "evicts");
        held(load, "evicting_limits", "remembered-responses", "bob", 49).put("when_full", "evicts");
        held(load, "evicting_limits", "kept-reviews", "bob", 100).put("when_full", "rotates");

        List<Diagnosis> findings = CapacityCheck.of("n1", path -> load);
        assertEquals(
                List.of(
                        "the cluster uses 100 of 100 leases; bob (deleted) holds 90",
                        "the cluster uses 100 of 100 reports; bob holds 50"),
                findings.stream().map(Diagnosis::what).toList());
        assertEquals(
                "to end those leases, run: parley user release bob leases --deleted",
                findings.getFirst().steps().getLast());
    }
}
