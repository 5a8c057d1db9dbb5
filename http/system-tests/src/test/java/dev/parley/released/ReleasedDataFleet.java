package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Two services whose instances, {@code parley run} of a release, keep running while their cluster is upgraded. A good and a bad
 * roll-out of {@code pool} span the upgrade.
 */
final class ReleasedDataFleet implements AutoCloseable {
    private static final String ROLLOUTS = "/v1/config-rollouts";
    private static final List<String> SERVICES = List.of("tickets", "seats");

    private final Path directory;
    private final List<ReleasedDataClient> nodes;
    private final ReleasedDataClient node;
    private final Map<String, ReleasedDataInstance> instances = new LinkedHashMap<>();
    private String good = "";
    private String bad = "";

    ReleasedDataFleet(Path directory, List<ReleasedDataClient> nodes) {
        this.directory = directory;
        this.nodes = nodes;
        this.node = nodes.getFirst();
    }

    /** Whether an item of a list is about one of these services, which no fixture has. */
    static boolean owns(JsonNode item) {
        return SERVICES.contains(item.path("application").asString())
                || SERVICES.stream()
                        .anyMatch(service -> item.path("prefix").asString().startsWith(service + "/"));
    }

    private void storeLayers() {
        String layers = changes(1, "prod/pool", "prod/timeout", "eu/timeout", "us/timeout");
        ReleasedDataNode.await(
                "first release",
                () -> node.sendJson("POST", "/v1/config-releases", "{" + layers + "}")
                                .status()
                        != 503);
    }

    /** Leaves a roll-out to one of two instances running in each service. Neither canary is ready, which holds the stages. */
    void startWithTargets(String releasedBuild) throws IOException {
        storeLayers();
        for (String service : SERVICES) {
            for (String zone : List.of("a", "b")) {
                start(service + "-" + zone, releasedBuild, service + "/prod", "zone=" + zone);
                instance(service + "-" + zone).makeUnready("2-1");
            }
        }
        awaitFirstReports();
        awaitCensus();
        String plan = """
        {"changes":[{"path":"%s/prod/pool","value":2}],"stages":[{"instances":1,"for":"5s"}]}""";
        good = startRollout(plan.formatted("tickets"));
        bad = startRollout(plan.formatted("seats"));
        canaryOf(good).awaitRunning("2-1");
        canaryOf(bad).awaitRunning("2-1");
    }

    void assertGoodRolloutFinishes() throws IOException {
        instance("tickets-a").makeReady("2-1");
        instance("tickets-b").makeReady("2-1");
        assertEnds(good, "finished");
        assertRan(List.of("1-1", "2-1"), "tickets-a", "tickets-b");
    }

    void assertCrashStopsBadRollout() {
        ReleasedDataInstance canary = canaryOf(bad);
        canary.killProgram();
        assertEnds(bad, "stopped");
        assertRan(List.of("1-1", "2-1", "1-1"), canary.name());
        assertRan(List.of("1-1"), bystanderOf(canary));
    }

    private static String bystanderOf(ReleasedDataInstance canary) {
        return canary.name().equals("seats-a") ? "seats-b" : "seats-a";
    }

    private ReleasedDataInstance canaryOf(String id) {
        awaitWhileRunning(id, rollout -> rollout.path("reports").size() == 1);
        return instance(rollout(id).at("/reports/0/client").asString());
    }

    private void awaitFirstReports() {
        instances.values().forEach(instance -> instance.awaitRunning("1-1"));
        ReleasedDataNode.await(
                "first report of every instance",
                () -> node.get("/v1/config-acks").findValuesAsString("client").containsAll(instances.keySet()));
    }

    private void awaitCensus() {
        ReleasedDataNode.await("census of both services", () -> {
            JsonNode targets = plannedTargets();
            return targets.findValues("instances").stream()
                            .filter(count -> count.asInt() == 2)
                            .count()
                    == SERVICES.size();
        });
    }

    private static String timeoutRollout() {
        return "{" + changes(2, "prod/timeout")
                + ",\"stages\":[{\"percent\":1,\"for\":\"1s\"},{\"percent\":100,\"for\":\"1s\"}]}";
    }

    private JsonNode plannedTargets() {
        return node.sendJson("POST", ROLLOUTS + "?dry_run=true", timeoutRollout())
                .json()
                .path("targets");
    }

    /** Sets these entries in every service. */
    private static String changes(int value, String... entries) {
        return SERVICES.stream()
                .flatMap(service -> Stream.of(entries).map(entry -> service + "/" + entry))
                .map(path -> "{\"path\":\"" + path + "\",\"value\":" + value + "}")
                .collect(Collectors.joining(",", "\"changes\":[", "]"));
    }

    private void start(String name, String build, String target, String label) throws IOException {
        String endpoints =
                nodes.stream().map(each -> "http://127.0.0.1:" + each.port()).collect(Collectors.joining(","));
        instances.put(name, new ReleasedDataInstance(directory.resolve(name), build, endpoints, target, label));
    }

    private ReleasedDataInstance instance(String name) {
        return Objects.requireNonNull(instances.get(name));
    }

    private String startRollout(String plan) {
        var started = node.sendJson("POST", ROLLOUTS, plan);
        assertTrue(started.json().has("id"), started::body);
        return started.json().path("id").asString();
    }

    private JsonNode rollout(String id) {
        return node.get(ROLLOUTS + "/" + id);
    }

    private void awaitWhileRunning(String id, Predicate<JsonNode> condition) {
        ReleasedDataNode.await("progress of roll-out " + id, () -> {
            JsonNode rollout = rollout(id);
            assertEquals("running", rollout.path("state").asString(), rollout::toString);
            return condition.test(rollout);
        });
    }

    private void assertEnds(String id, String state) {
        ReleasedDataNode.await(
                "end of roll-out " + id,
                () -> !rollout(id).path("state").asString().equals("running"));
        JsonNode rollout = rollout(id);
        assertEquals(state, rollout.path("state").asString(), rollout::toString);
    }

    private void assertRan(List<String> values, String... names) {
        for (String name : names) {
            instance(name).awaitRunning(values.getLast());
            assertEquals(values, instance(name).ran(), name);
        }
    }

    @Override
    public void close() {
        instances.values().forEach(ReleasedDataInstance::close);
    }
}
