package dev.parley.consistency.aging;

import static dev.parley.consistency.aging.AgingSite.column;
import static dev.parley.consistency.aging.BrokenByAge.requireEqual;

import dev.parley.consistency.client.NodeClient;
import java.util.List;
import java.util.stream.IntStream;

/** A reader of a channel resumes at any node, and gets exactly what was published since the last step. */
final class AgingChannel implements AgingSubject {
    private static final String CHANNEL = "/v1/channels/news/messages";

    private String query = "";

    @Override
    public String name() {
        return "channels";
    }

    @Override
    public void begin(AgingSite site) {
        check(site, 0);
    }

    @Override
    public void check(AgingSite site, int step) {
        List<String> published = IntStream.range(0, site.nodeCount())
                .mapToObj(number -> step + "." + number)
                .toList();
        published.forEach(data -> site.call("POST", CHANNEL, "{'data':'%s'}", data));
        site.awaitEverywhere(() -> requireEqual(
                "the new messages",
                published,
                column(site.get(CHANNEL + query).get("messages"), "data").stream()
                        .sorted()
                        .toList()));
        query = "?after="
                + NodeClient.encode(site.get(CHANNEL + query).get("next").asText());
    }
}
