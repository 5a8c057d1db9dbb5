package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;

/** The history of the configuration outlasts compaction, so a rollback to the first day works at any age. */
final class AgingConfig implements AgingSubject {
    private static final String PATH = "shop/prod/pool";

    private final List<String> values = new ArrayList<>();
    private long firstRevision;

    @Override
    public String name() {
        return "configuration";
    }

    @Override
    public void begin(AgingSite site) {
        firstRevision =
                site.call("PUT", "/v1/config/" + PATH, "0").get("revision").asLong(0);
        values.add("0");
    }

    @Override
    public void check(AgingSite site, int step) {
        site.call("PUT", "/v1/config/" + PATH + "?quorum=all", "%d", step);
        requireEqual("the new value", Json.of(step), site.get("/v1/config/" + PATH));
        site.call("POST", "/v1/config-rollbacks", "{'path':'%s','revision':%d}", PATH, firstRevision);
        values.addAll(List.of(Integer.toString(step), "0"));
        requireHistory(site);
    }

    @Override
    public void checkRestored(AgingSite restored) {
        requireHistory(restored);
    }

    private void requireHistory(AgingSite site) {
        Json history = site.get("/v1/config-history?limit=1000&path=" + PATH).get("items");
        requireEqual("the history", values, column(history, "value").reversed());
        site.requireToday("the last change", history.items().getFirst().get("at"));
        requireEqual("the first value", Json.of(0), site.get("/v1/config/" + PATH + "?revision=" + firstRevision));
    }
}
