package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.BrokenByAge.require;

import dev.parley.consistency.json.Json;

/** A singleton of the first day keeps writing, on whichever node it runs by now. */
final class AgingSingleton implements AgingSubject {

    @Override
    public String name() {
        return "singletons";
    }

    @Override
    public void begin(AgingSite site) {
        site.call("POST", "/v1/singletons", "{'name':'beat','kind':'heartbeat','arguments':{'key':'beat'}}");
        AgingSite.await(() -> site.get("/v1/kv/beat"));
    }

    @Override
    public void check(AgingSite site, int step) {
        awaitBeat(site);
    }

    @Override
    public void checkRestored(AgingSite restored) {
        awaitBeat(restored);
    }

    private static void awaitBeat(AgingSite site) {
        Json before = site.get("/v1/kv/beat");
        AgingSite.await(() ->
                require(!site.get("/v1/kv/beat").equals(before), "the singleton has stopped at " + before.text()));
    }
}
