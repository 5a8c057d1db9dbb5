package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.require;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.json.Json;
import dev.parley.consistency.service.JsonServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** A cron job follows the calendar, runs no tick twice, and keeps only its newest runs. */
final class AgingJob implements AgingSubject, AutoCloseable {
    private static final int HISTORY = 3;

    private final List<Instant> ticks = new CopyOnWriteArrayList<>();
    private final JsonServer server =
            new JsonServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), call -> {
                ticks.add(Instant.parse(call.get("tick").asText()));
                return JsonServer.Response.of(200);
            });

    @Override
    public String name() {
        return "jobs";
    }

    @Override
    public void begin(AgingSite site) {
        site.call(
                "POST",
                "/v1/singletons",
                "{'name':'job','kind':'cron','arguments':{'schedule':'*/2 * * * * *','url':'http://127.0.0.1:%d/','history':%d}}",
                server.port(),
                HISTORY);
    }

    @Override
    public void check(AgingSite site, int step) {
        int before = ticks.size();
        AgingSite.await(() -> {
            require(ticks.size() > before && site.isToday(ticks.getLast()), "the job does not run");
            Json job = site.get("/v1/processes/job");
            require(
                    job.get("last_run").get("succeeded").isTrue(),
                    "the job's last run is " + job.get("last_run").text());
            long kept = column(job.get("runs"), "at").stream()
                    .map(Instant::parse)
                    .filter(at -> !at.isAfter(ticks.getLast()))
                    .count();
            requireEqual("the number of past runs that are kept", (long) HISTORY, kept);
        });
        List<Instant> all = List.copyOf(ticks);
        requireEqual("the number of runs", Set.copyOf(all).size(), all.size());
    }

    @Override
    public void close() {
        server.close();
    }
}
