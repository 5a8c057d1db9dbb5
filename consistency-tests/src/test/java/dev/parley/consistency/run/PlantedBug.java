package dev.parley.consistency.run;

import static dev.parley.consistency.run.LyingProxy.Lie.request;
import static dev.parley.consistency.run.LyingProxy.Lie.response;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.LyingProxy.Exchange;
import dev.parley.consistency.run.LyingProxy.Lie;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A bug that a {@link LyingProxy} plays in front of a correct node.
 *
 * @param workload a workload, or {@code probes/} and the name of a probe
 * @param kind the finding with which the workload must convict the bug
 */
record PlantedBug(String name, String workload, String kind, Lie lie) {
    private static final String CHANGE = "(PUT|POST|DELETE) /v1/config[/-].*";
    private static final String CONFIG_WATCH = "GET /v1/config-watch.*";
    private static final String ROOM_STREAM = "GET /v1/chat/rooms/.*/events";
    private static final String CHANNEL_STREAM = "GET /v1/channels/[^?]*";

    /** The bugs that show only after {@link Rule#DEADLINE} come first, so that the others run meanwhile. */
    static List<PlantedBug> all() {
        return Stream.of(deadlines(), ProbeBugs.ALL, leases(), locks(), changes(), readsAndWatches(), gossip())
                .flatMap(List::stream)
                .toList();
    }

    private static List<PlantedBug> deadlines() {
        return List.of(
                bug("leases last an hour", "lease", Rule.ENDLESS, body("POST /v1/leases", "2s", "1h")),
                bug("locks last an hour", "semaphore", Rule.ENDLESS, body("POST /v1/locks/.*", "1s", "1h")),
                bug("members stay an hour", "presence", Rule.ENDLESS_MEMBER, target("PUT /v1/groups/.*", "=1s", "=1h")),
                bug("watches deliver nothing", "config", Rule.SILENT_WATCH, text(CONFIG_WATCH, "(?s)^.*data:.*", "")));
    }

    private static List<PlantedBug> leases() {
        return List.of(
                bug("renewals are ignored", "lease", Rule.EARLY, request("POST .*:keepalive", Exchange::swallow)),
                bug(
                        "late renewals are ignored",
                        "lease",
                        Rule.IGNORED_RENEWAL,
                        request("POST .*:keepalive", Exchange::swallow)),
                bug("a renewal is called too late", "lease", Rule.REVIVED_LEASE, response("POST .*:keepalive", sent -> {
                    sent.status = 404;
                })),
                bug("revocations are ignored", "lease", Rule.OUTLIVED, new Lie("DELETE .*", Exchange::swallow, sent -> {
                    sent.status = 204;
                    sent.response = "";
                })),
                bug(
                        "deletions are ignored",
                        "convergence",
                        Rule.WRONG_FINAL_VALUE,
                        target("DELETE /v1/kv.*", "mixed", "other")),
                bug("one key goes first", "lease", Rule.PARTLY_EXPIRED, target("PUT .*", "/b\\?", "/a?")));
    }

    private static List<PlantedBug> locks() {
        return List.of(
                bug("fences are ignored", "lock", Rule.OVERTAKEN, withoutHeader("PUT .*", "parley-fence")),
                bug(
                        "a candidate deposes the leader",
                        "election",
                        Rule.OVERLAPPING_HOLDS,
                        request("POST /v1/elections/.*", PlantedBug::depose)),
                bug(
                        "every lock is shared",
                        "lock",
                        Rule.OVERLAPPING_HOLDS,
                        body("POST /v1/locks/.*", "}$", ",\"mode\":\"shared\"}")),
                bug(
                        "an exclusive holder joins shared ones",
                        "semaphore",
                        Rule.OVERLAPPING_HOLDS,
                        body("POST /v1/locks/.*-shared", "\"2s\"}$", "\"2s\",\"mode\":\"shared\"}")),
                bug(
                        "a semaphore has a spare permit",
                        "semaphore",
                        Rule.OVERLAPPING_HOLDS,
                        body("POST /v1/semaphores/.*", "\"limit\":3", "\"limit\":4")),
                bug(
                        "some tokens are small",
                        "semaphore",
                        Rule.TOKEN_ORDER,
                        text("POST /v1/semaphores/.*", "\"token\":\\d*7,", "\"token\":1,")),
                bug("a waiter skips the queue", "semaphore", Rule.QUEUE_ORDER, request("POST /v1/locks/.*", sent -> {
                    sent.target += sent.body.contains("second") ? "-beside" : "";
                })),
                bug(
                        "a small request passes a large one",
                        "semaphore",
                        Rule.QUEUE_ORDER,
                        request("POST /v1/semaphores/.*", sent -> {
                            sent.target += sent.body.contains("second") ? "-beside" : "";
                        })),
                bug(
                        "semaphores have names of their own",
                        "one-holder",
                        Rule.TWO_KINDS,
                        target("(POST|DELETE) /v1/semaphores/.*", "-name-", "-other-")),
                bug("processes have names of their own", "one-holder", Rule.TWO_KINDS, request(".*", sent -> {
                    if (sent.target.matches("/v1/(processes|singletons).*")) {
                        sent.target = sent.target.replace("-name-", "-other-");
                        sent.body = sent.body.replace("-name-", "-other-");
                    }
                    sent.headers.computeIfPresent(
                            "parley-fence", (name, fence) -> fence.replaceFirst("^(process/.*)-name-", "$1-other-"));
                })),
                bug(
                        "the first leader is shown again",
                        "election",
                        Rule.FORMER_LEADER,
                        replay("GET /v1/elections/.*0")));
    }

    private static List<PlantedBug> changes() {
        return List.of(
                bug("a commit is called a refusal", "config", Rule.REFUSED_AND_COMMITTED, response(CHANGE, sent -> {
                    sent.status = sent.target.endsWith("3") ? 503 : sent.status;
                })),
                bug(
                        "a release loses its first change",
                        "config",
                        Rule.MISSING,
                        body("POST /v1/config-releases.*", "\"changes\":\\[\\{[^}]*},", "\"changes\":[")),
                bug(
                        "one of three votes commits",
                        "config",
                        Rule.NO_MAJORITY,
                        text("GET /v1/config-proposals/.*", "\"voters\":\\[", "\"voters\":[\"a\",\"b\",")),
                bug("If-Match is ignored", "config", Rule.IGNORED_PRECONDITION, withoutHeader(CHANGE, "if-match")),
                bug(
                        "If-None-Match is ignored",
                        "config",
                        Rule.IGNORED_PRECONDITION,
                        withoutHeader(CHANGE, "if-none-match")),
                bug(
                        "unchanged looks at the wrong layer",
                        "config",
                        Rule.IGNORED_PRECONDITION,
                        body("POST /v1/config-releases.*", "/\"]", "/other/\"]")),
                bug(
                        "a rollback restores one layer",
                        "config",
                        Rule.MIXED_ROLLBACK,
                        body("POST /v1/config-rollbacks.*", "/\"", "/prod/\"")));
    }

    private static List<PlantedBug> readsAndWatches() {
        var histories = new AtomicInteger();
        return List.of(
                bug("a read adds a digit", "config", Rule.WRONG_VALUE, text("GET /v1/config/.*", "^(\\d+)$", "$10")),
                bug(
                        "a layer has another value",
                        "config",
                        Rule.WRONG_LAYERS,
                        text("GET /v1/config-apps/.*", "(\"0\":\\d+)", "$10")),
                bug("a read is stale", "config", "out-of-order", replay("GET /v1/config/.*")),
                bug("one node has another history", "config", "diverged", response("GET .*-history.*limit.*", sent -> {
                    if (histories.incrementAndGet() > 1) {
                        sent.response = sent.response.replaceFirst("\"comment\":\"", "$0" + 9);
                    }
                })),
                bug("watches omit deletions", "config", Rule.WRONG_EVENTS, target(CONFIG_WATCH, "\\?", "?filter=put&")),
                bug("a resumed watch repeats changes", "config", Rule.WRONG_EVENTS, request(CONFIG_WATCH, sent -> {
                    sent.headers.computeIfPresent("last-event-id", (name, id) -> "0");
                })));
    }

    private static List<PlantedBug> gossip() {
        String seventh = "(?s)^.*\"(text|data)\":\"\\d*7\".*";
        return List.of(
                bug("a room's stream skips", "resumed-readers", Rule.MISSED_MESSAGE, text(ROOM_STREAM, seventh, "")),
                bug(
                        "a channel's stream skips",
                        "resumed-readers",
                        Rule.MISSED_MESSAGE,
                        text(CHANNEL_STREAM, seventh, "")),
                bug("a stream repeats", "resumed-readers", Rule.REPEATED_MESSAGE, text(ROOM_STREAM, seventh, "$0$0")),
                bug("a renewal removes the member", "presence", Rule.EARLY_LEFT, response("PUT /v1/groups/.*", sent -> {
                    if (sent.status == 200) {
                        sent.ask("DELETE", sent.target.replaceFirst("\\?.*", ""));
                    }
                })),
                bug(
                        "connected users are not listed",
                        "presence",
                        Rule.FALSE_LEFT,
                        text("GET .*/presence", "\"user\":\"", "$0not-")));
    }

    static PlantedBug bug(String name, String workload, Object kind, Lie lie) {
        return new PlantedBug(name, workload, kind.toString(), lie);
    }

    static Lie target(String pattern, String regex, String replacement) {
        return request(pattern, sent -> sent.target = sent.target.replaceFirst(regex, replacement));
    }

    static Lie body(String pattern, String regex, String replacement) {
        return request(pattern, sent -> sent.body = sent.body.replaceFirst(regex, replacement));
    }

    static Lie withoutHeader(String pattern, String name) {
        return request(pattern, sent -> sent.headers.remove(name));
    }

    static Lie text(String pattern, String regex, String replacement) {
        return response(pattern, sent -> sent.response = sent.response.replaceAll(regex, replacement));
    }

    /** Repeats the first successful response to each target. */
    static Lie replay(String pattern) {
        record Cached(Map<String, String> headers, String response) {}
        Map<String, Cached> cache = new ConcurrentHashMap<>();
        return response(pattern, sent -> {
            if (sent.status == 200 && !sent.response.contains("\"leader\":null")) {
                Cached first = cache.computeIfAbsent(
                        sent.target, target -> new Cached(Map.copyOf(sent.responseHeaders), sent.response));
                sent.responseHeaders.putAll(first.headers());
                sent.response = first.response();
            }
        });
    }

    private static void depose(Exchange campaign) {
        Json token = campaign.ask("GET", campaign.target).get("leader").get("token");
        if (!token.isNull()) {
            campaign.ask("DELETE", campaign.target + "/holders/" + token.text());
        }
    }

    @Override
    public String toString() {
        return workload + ": " + name;
    }
}
