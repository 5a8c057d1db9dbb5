package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.Map;

/** Keys and ledgers last, and the old versions of a key do not. */
final class AgingKeys implements AgingSubject {
    private long firstRevision;
    private long version;

    @Override
    public String name() {
        return "keys";
    }

    @Override
    public void begin(AgingSite site) {
        site.call("PUT", "/v1/kv/untouched", "1");
        firstRevision = write(site);
        write(site);
    }

    @Override
    public void check(AgingSite site, int step) {
        requireKept(site);
        long revision = write(site);
        site.requireToday(
                "the newest version",
                site.get("/v1/history/counter").get("items").items().getFirst().get("at"));
        Json watched = site.send(
                        "GET", "/v1/watch?key=counter&from=" + revision, Map.of("Accept", "application/json"), "")
                .json();
        requireEqual("the watch", List.of(Long.toString(version)), column(watched.get("events"), "value"));
        site.awaitEverywhere(() -> requireEqual(
                "a read of the first version", 410, site.status("/v1/kv/counter?revision=" + firstRevision)));
    }

    @Override
    public void checkRestored(AgingSite restored) {
        requireKept(restored);
        write(restored);
    }

    private void requireKept(AgingSite site) {
        requireEqual("the first day's key", Json.of(1), site.get("/v1/kv/untouched"));
        requireEqual("the counter", Json.of(version), site.get("/v1/kv/counter"));
        site.get("/v1/ledgers/steps/entries/1/proof");
    }

    private long write(AgingSite site) {
        version++;
        Json entry = site.call("POST", "/v1/ledgers/steps/entries", "{'key':'step','value':'done'}");
        requireEqual("the ledger's sequence", Json.of(version), entry.get("sequence"));
        Json written = site.call("PUT", "/v1/kv/counter", "%d", version);
        requireEqual("the counter's version", Json.of(version), written.get("version"));
        return written.get("revision").asLong(0);
    }
}
