package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.BrokenByAge.require;

import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.Map;

/** A lease that is renewed keeps its lock for years, one that is not expires, and fencing tokens keep growing. */
final class AgingLocks implements AgingSubject {
    private Json held = Json.NULL;
    private long lastToken;

    @Override
    public String name() {
        return "locks";
    }

    @Override
    public void begin(AgingSite site) {
        held = site.call("POST", "/v1/locks/lasting", "{'owner':'first','ttl':'1h'}");
    }

    @Override
    public void check(AgingSite site, int step) {
        site.call("POST", "/v1/leases/" + held.get("lease").asText() + ":keepalive", "");
        Reply fenced = site.send(
                "PUT",
                "/v1/kv/fenced",
                Map.of("Parley-Fence", "lasting:" + held.get("token").text()),
                "1");
        require(fenced.success(), "a write with the first day's fence got " + fenced.describe());
        takeAbandonedLock(site);
    }

    @Override
    public void checkRestored(AgingSite restored) {
        takeAbandonedLock(restored);
    }

    private void takeAbandonedLock(AgingSite site) {
        long token = site.call("POST", "/v1/locks/abandoned", "{'owner':'next','ttl':'2s','wait':'50s'}")
                .get("token")
                .asLong(0);
        require(token > lastToken, "the fencing token " + token + " followed " + lastToken);
        lastToken = token;
    }
}
