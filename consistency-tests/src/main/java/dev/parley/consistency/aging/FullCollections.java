package dev.parley.consistency.aging;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The collections that the soak fills, with the limits that the manual states. A chat room drops messages in {@link AgingChat}. */
final class FullCollections {
    private static final String CHANNEL = "/v1/channels/full/messages";
    private static final Pattern NEXT = Pattern.compile("\"next\":\"([^\"]*)\"");

    private FullCollections() {}

    /** Roll-outs also add proposals, and both they and reviews add events, so the order matters. */
    static List<AgingSubject> all() {
        return List.of(
                new FullCollection("roll-outs", 200, FullCollections::rollout),
                new FullCollection("reviews", 200, FullCollections::review),
                new FullCollection("proposals", 1_000, FullCollections::proposal).readableUntilMerged(),
                new FullCollection("events", 2_000 / 2, FullCollections::twoEvents),
                new FullCollection("reports", 10_000, FullCollections::report),
                new FullCollection("full-channel", 10_000, FullCollections::channelMessage));
    }

    private static Predicate<AgingSite> rollout(AgingSite site, int number) {
        Json started = site.call(
                "POST",
                "/v1/config-rollouts",
                "{'changes':[{'path':'tried/test/p%d','value':1}],'stages':[{'percent':50,'for':'1h'}]}",
                number);
        String path = "/v1/config-rollouts/" + started.get("id").asText();
        site.call("POST", path + ":abort", "");
        return exists(path);
    }

    private static Predicate<AgingSite> review(AgingSite site, int number) {
        Json opened = site.call(
                "POST", "/v1/config-reviews", "{'changes':[{'path':'reviewed/prod/pool','value':%d}]}", number);
        String path = "/v1/config-reviews/" + opened.get("id").asText();
        site.call("POST", path + ":reject", "");
        return exists(path);
    }

    /** Each path also gets more than the 100 versions that its history keeps permanently. */
    private static Predicate<AgingSite> proposal(AgingSite site, int number) {
        Json changed = site.call("PUT", "/v1/config/busy/prod/p" + (number % 8), "%d", number);
        return exists("/v1/config-proposals/" + changed.get("proposal").asText());
    }

    private static Predicate<AgingSite> exists(String path) {
        return site -> site.status(path) == 200;
    }

    private static Predicate<AgingSite> twoEvents(AgingSite site, int number) {
        String prefix = "frozen" + number + "x";
        site.call("PUT", "/v1/config-freezes?prefix=" + prefix, "");
        site.call("DELETE", "/v1/config-freezes?prefix=" + prefix, "");
        return later -> isListed(later.nextNode(), "/v1/events", "events", prefix);
    }

    private static Predicate<AgingSite> report(AgingSite site, int number) {
        site.call(
                "POST", "/v1/config-acks", "{'client':'c%d','prefix':'shop/','revision':1,'status':'applied'}", number);
        return later -> !later.get("/v1/config-acks?client=c" + number)
                .get("items")
                .items()
                .isEmpty();
    }

    private static Predicate<AgingSite> channelMessage(AgingSite site, int number) {
        Json id = site.call("POST", CHANNEL, "{'data':%d}", number).get("id");
        return later -> isListed(later.nextNode(), CHANNEL, "messages", "\"id\":" + id.text());
    }

    /** Searches all pages of one node's list for a text. Parsing them would take most of a step's time. */
    private static boolean isListed(NodeClient node, String path, String field, String text) {
        String after = "";
        while (true) {
            Reply reply = node.send("GET", path + "?limit=1000" + after);
            BrokenByAge.require(reply.success(), "GET " + path + " got " + reply.describe());
            String page = reply.text();
            if (page.contains(text)) {
                return true;
            }
            Matcher next = NEXT.matcher(page);
            if (page.contains("\"" + field + "\":[]") || !next.find()) {
                return false;
            }
            after = "&after=" + NodeClient.encode(next.group(1));
        }
    }
}
