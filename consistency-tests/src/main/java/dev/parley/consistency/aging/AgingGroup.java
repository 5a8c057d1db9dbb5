package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import java.util.List;

/** A member that renews through one node after the other has its latest data everywhere, and other members leave or expire. */
final class AgingGroup implements AgingSubject {
    private static final String GROUP = "/v1/groups/workers";

    @Override
    public String name() {
        return "groups";
    }

    @Override
    public void begin(AgingSite site) {
        check(site, 0);
    }

    @Override
    public void check(AgingSite site, int step) {
        site.call("PUT", GROUP + "/members/expiring?ttl=1s", "'expiring'");
        site.call("PUT", GROUP + "/members/leaving?ttl=1h", "'leaving'");
        site.call("DELETE", GROUP + "/members/leaving", "");
        for (int renewal = 0; renewal < site.nodeCount(); renewal++) {
            String data = step + "." + renewal;
            site.call("PUT", GROUP + "/members/steady?ttl=1h", "'%s'", data);
            site.awaitEverywhere(() -> requireEqual(
                    "the members' data", List.of(data), column(site.get(GROUP).get("members"), "data")));
        }
    }
}
