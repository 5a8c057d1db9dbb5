package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.require;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Cluster;
import dev.parley.consistency.cluster.Machine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A token works until its TTL has passed by the calendar, and the audit log records the day on which it was issued. */
final class AgingTokens implements AgingSubject {
    private static final Duration TTL = Duration.ofDays(100);

    private final Cluster cluster;
    private final List<String> tokensByStep = new ArrayList<>();

    AgingTokens(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "tokens";
    }

    @Override
    public void begin(AgingSite site) {
        site.call("PUT", "/v1/access/users/ann", "{'roles':['root']}");
        issue(site);
    }

    @Override
    public void check(AgingSite site, int step) {
        for (int age = 1; age <= Math.min(step, 2); age++) {
            Duration old = AgingRun.STEP.multipliedBy(age);
            int expected = old.compareTo(TTL) < 0 ? 200 : 401;
            Machine node =
                    cluster.machines().get((step + age) % cluster.machines().size());
            try (var ann = new NodeClient(
                    node, node.credentials().withToken(tokensByStep.get(step - age)), AgingSite.TIMEOUT)) {
                AgingSite.await(() -> requireEqual(
                        "a token after " + old.toDays() + " days",
                        expected,
                        ann.send("GET", "/v1/members").status()));
            }
        }
        issue(site);
        AgingSite.await(() -> require(
                column(site.get("/v1/audit?user=suite&text=token&limit=1").get("entries"), "time").stream()
                        .map(Instant::parse)
                        .anyMatch(site::isToday),
                "no audit log has today's token"));
    }

    private void issue(AgingSite site) {
        tokensByStep.add(site.call("POST", "/v1/access/tokens", "{'user':'ann','ttl':'%dh'}", TTL.toHours())
                .get("token")
                .asText());
    }
}
