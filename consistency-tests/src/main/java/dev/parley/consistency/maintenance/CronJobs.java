package dev.parley.consistency.maintenance;

import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.JsonServer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Two {@code cron} jobs that call the suite. An update may skip a due run, so the operator updates one job, and only the other must have no
 * gap. Thread-safe.
 */
final class CronJobs implements AutoCloseable {
    private static final String STEADY = "steady";
    private static final String UPDATED = "updated";
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final MaintenanceSite site;
    private final Map<String, NavigableSet<Instant>> ticksByJob = new ConcurrentHashMap<>();
    private final JsonServer server;
    private final String url;

    CronJobs(MaintenanceSite site) {
        this.site = site;
        String address = site.cluster().suiteAddress();
        server = new JsonServer(new InetSocketAddress(address, 0), call -> {
            ticksOf(call.get("name").asText())
                    .add(Instant.parse(call.get("tick").asText()));
            return JsonServer.Response.of(200);
        });
        url = "http://" + address + ":" + server.port() + "/";
    }

    private NavigableSet<Instant> ticksOf(String job) {
        return ticksByJob.computeIfAbsent(job, name -> new ConcurrentSkipListSet<>());
    }

    void register() {
        for (String name : List.of(STEADY, UPDATED)) {
            site.call("POST", "/v1/singletons", "{\"name\":\"" + name + "\"," + newDefinition() + "}");
        }
    }

    private String newDefinition() {
        return """
                "kind":"cron","arguments":{"schedule":"*/%d * * * * *","url":"%s","unfinished":"retry"}""".formatted(PERIOD.toSeconds(), url + site.newRevision());
    }

    String update() {
        site.call("POST", "/v1/processes/" + UPDATED + ":update", "{" + newDefinition() + "}");
        awaitRunAfter(UPDATED, Instant.now());
        return "a job ran after its update";
    }

    void verify() {
        for (String name : List.of(STEADY, UPDATED)) {
            awaitRunAfter(name, Instant.now().minus(PERIOD.multipliedBy(2)));
            requireNoFailure(
                    site.call("GET", "/v1/processes/" + name, "").get("runs").items());
        }
        // Each gap is reported once, for the action that has caused it.
        List<Instant> ticks = List.copyOf(ticksOf(STEADY));
        ticksOf(STEADY).headSet(ticks.getLast()).clear();
        requireNoGap(ticks);
    }

    static void requireNoFailure(List<Json> runs) {
        for (Json run : runs) {
            if (run.get("missed").asLong(0) > 0
                    || !Set.of("started", "done").contains(run.get("state").asText())) {
                throw new FailedCall("a run has failed or was missed: " + run.text());
            }
        }
    }

    static void requireNoGap(List<Instant> ticks) {
        for (int next = 1; next < ticks.size(); next++) {
            if (!ticks.get(next - 1).plus(PERIOD).equals(ticks.get(next))) {
                throw new FailedCall("the run of " + ticks.get(next) + " followed the run of " + ticks.get(next - 1));
            }
        }
    }

    private void awaitRunAfter(String name, Instant time) {
        MaintenanceSite.await(
                () -> ticksOf(name).higher(time) != null, () -> "the job " + name + " has not run since " + time);
    }

    @Override
    public void close() {
        server.close();
    }
}
