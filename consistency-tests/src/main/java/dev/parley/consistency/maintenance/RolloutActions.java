package dev.parley.consistency.maintenance;

import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.json.Json;

/** Rolls out values to the {@link DeployedService}. A good value must finish, and a bad one must stop at the canary. */
final class RolloutActions {
    private static final String ROLLOUTS = "/v1/config-rollouts";

    private RolloutActions() {}

    static String rollOutGoodValue(MaintenanceSite site) {
        return rollOut(site, site.newRevision(), "finished");
    }

    static String rollOutBadValue(MaintenanceSite site) {
        return rollOut(site, -site.newRevision(), "stopped");
    }

    private static String rollOut(MaintenanceSite site, long value, String expected) {
        String plan = """
                {"changes":[{"path":"%s","value":%d}],"stages":[{"labels":"%s","for":"1s"}]}""".formatted(DeployedService.PATH, value, DeployedService.CANARY_ZONE);
        String path = ROLLOUTS + "/"
                + site.callWhenAllowed("POST", ROLLOUTS, plan).get("id").plainText();
        Polling.await(
                () -> !site.call("GET", path, "").get("state").asText().equals("running"), MaintenanceSite.TIMEOUT);
        Json rollout = site.call("GET", path, "");
        String state = rollout.get("state").asText();
        if (state.equals("running") || state.equals("paused")) {
            site.call("POST", path + ":abort", "");
        }
        // A deployment can replace each canary before it has judged the value.
        if (!state.equals(expected) && !rollout.get("cause").asText().equals("departures")) {
            throw new FailedCall("a roll-out has not " + expected + ": " + rollout.text());
        }
        return "a roll-out " + state;
    }
}
