package dev.parley.consistency.run;

import static dev.parley.consistency.run.LyingProxy.Lie.request;
import static dev.parley.consistency.run.LyingProxy.Lie.response;
import static dev.parley.consistency.run.PlantedBug.body;
import static dev.parley.consistency.run.PlantedBug.target;
import static dev.parley.consistency.run.PlantedBug.text;
import static dev.parley.consistency.run.PlantedBug.withoutHeader;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.run.LyingProxy.Exchange;
import dev.parley.consistency.run.LyingProxy.Lie;
import java.util.List;

/** At least one planted bug for each probe. */
final class ProbeBugs {
    private static final String ACQUISITION = "POST /v1/(locks|semaphores|elections)/.*";
    private static final String RELEASE = "DELETE .*/holders/.*";
    private static final String CONFIG_CHANGE = "(PUT|POST|DELETE) /v1/config[/-].*";

    /** The bugs that show only after {@link Rule#DEADLINE} come first. */
    static final List<PlantedBug> ALL = List.of(
            bug(
                    "a disconnect goes unnoticed",
                    "departed-waiters",
                    Rule.DEPARTED_WAITER,
                    request(ACQUISITION, sent -> sent.hidesDisconnect = true)),
            bug("a release wakes nobody", "late-grant", Rule.STUCK_WAITER, request(RELEASE, Exchange::swallow)),
            bug(
                    "a read sleeps through a change",
                    "waiting-read",
                    Rule.SLEEPING_READ,
                    target("GET /v1/kv/.*", "$", "-beside")),
            bug("a late abort is lost", "stage-end", Rule.IGNORED_ABORT, request("POST .*:abort", Exchange::swallow)),
            bug(
                    "an expiry deletes a key that has just left",
                    "lease-end",
                    Rule.FOREIGN_LEASE,
                    request("PUT .*/left-.*", Exchange::swallow)),
            bug("an expiry misses a new key", "lease-end", Rule.ENDLESS, target("PUT .*/joined-.*", "\\?.*", "")),
            bug(
                    "a member's late renewal is lost",
                    "member-end",
                    Rule.EARLY_LEFT,
                    request("PUT .*ttl=5s", Exchange::swallow)),
            bug(
                    "a late grant is called a timeout",
                    "wait-timeout",
                    Rule.TIMED_OUT_WAITER,
                    response(ACQUISITION, sent -> {
                        sent.status = sent.body.contains("waiter") ? 409 : sent.status;
                    })),
            bug(
                    "a poll that times out skips a change",
                    "poll-timeout",
                    Rule.WRONG_WATCH,
                    target("GET /v1/watch.*", "$", "&filter=delete")),
            bug(
                    "a slow write is called refused",
                    "write-timeout",
                    Rule.WRONG_OUTCOME,
                    response("PUT .*timeout=.*", sent -> {
                        sent.status = 503;
                    })),
            bug(
                    "a concurrent retry is applied",
                    "racing-retries",
                    Rule.REPEATED_WRITE,
                    withoutHeader("POST /v1/txn", "idempotency-key")),
            bug(
                    "a concurrent retry is proposed",
                    "racing-config-retry",
                    Rule.REPEATED_WRITE,
                    withoutHeader(CONFIG_CHANGE, "idempotency-key")),
            bug(
                    "a node lags after a put",
                    "applied-puts",
                    Rule.NOT_APPLIED,
                    olderRevision("GET .*consistency=stale.*")),
            bug(
                    "a watch skips some changes",
                    "neighbouring-watches",
                    Rule.WRONG_WATCH,
                    request("PUT .*/1/a", sent -> sent.ask("PUT", sent.target))),
            bug("any holder's fence passes", "fellow-holders", Rule.OVERTAKEN, withoutHeader("PUT .*", "parley-fence")),
            bug(
                    "a withdrawal releases the retry's grant",
                    "retried-wait",
                    Rule.OVERLAPPING_HOLDS,
                    response(ACQUISITION, sent -> {
                        if (sent.body.contains("waiter") && !sent.headers.containsKey("prefer")) {
                            String token =
                                    JsonParser.parse(sent.response).get("token").text();
                            sent.ask("DELETE", sent.target + "/holders/" + token);
                        }
                    })),
            bug("a count is stale", "current-reads", Rule.STALE_READ, olderRevision("GET .*count_only.*")),
            bug(
                    "a listing ignores its revision",
                    "past-reads",
                    Rule.WRONG_PAST,
                    target("GET /v1/kv\\?.*", "&revision=\\d+", "")),
            bug(
                    "the history omits deletions",
                    "past-reads",
                    Rule.WRONG_HISTORY,
                    text("GET /v1/history/.*", ",\\{\"revision\":\\d+,\"type\":\"delete\"[^}]*}", "")),
            bug(
                    "a later page is newer",
                    "pages",
                    Rule.TORN_LISTING,
                    text("GET .*&after=.*", "\"value\":\"1\"", "\"value\":\"2\"")),
            bug(
                    "min_revision is ignored",
                    "min-revision",
                    Rule.BELOW_MIN_REVISION,
                    target("GET .*", "&min_revision=\\d+", "")),
            bug(
                    "a deletion ignores If-Match",
                    "key-conditions",
                    Rule.IGNORED_CONDITION,
                    withoutHeader("DELETE .*", "if-match")),
            bug(
                    "one comparison is enough",
                    "key-conditions",
                    Rule.IGNORED_CONDITION,
                    body("POST /v1/txn", "},\\{\"key[^}]*}]", "}]")),
            bug(
                    "a transaction drops a deletion",
                    "transaction",
                    Rule.TORN_TRANSACTION,
                    body("POST /v1/txn", "\\{\"delete\":[^}]*}},", "")),
            bug(
                    "a load runs backwards",
                    "bulk",
                    Rule.REORDERED_LOAD,
                    request(
                            "POST /v1/bulk",
                            sent -> sent.body =
                                    String.join("\n", sent.body.lines().toList().reversed()))),
            bug(
                    "a transaction is repeated",
                    "retries",
                    Rule.REPEATED_WRITE,
                    withoutHeader("POST /v1/txn", "idempotency-key")),
            bug(
                    "the snapshot is missing",
                    "initial-watch",
                    Rule.WRONG_WATCH,
                    target("GET /v1/watch.*", "&initial=true", "")),
            bug(
                    "events repeat the snapshot",
                    "initial-config-watch",
                    Rule.WRONG_WATCH,
                    text("GET /v1/config-watch.*", "(?s)^event: snapshot.*", "$0$0")),
            bug("a range is deleted in part", "socket-watch", Rule.WRONG_WATCH, target("DELETE /v1/kv\\?.*", "$", "a")),
            bug(
                    "the filter is ignored",
                    "filtered-watch",
                    Rule.WRONG_WATCH,
                    target("GET /v1/watch.*", "&filter=delete", "")),
            bug(
                    "a poll omits puts",
                    "polled-watch",
                    Rule.WRONG_WATCH,
                    target("GET /v1/watch.*", "$", "&filter=delete")),
            bug(
                    "a waiting read returns the old version",
                    "waiting-config-read",
                    Rule.SLEEPING_READ,
                    withoutHeader("GET /v1/config-apps/.*", "if-none-match")),
            bug(
                    "a release ignores fences",
                    "fences",
                    Rule.OVERTAKEN,
                    withoutHeader("POST /v1/config-releases", "parley-fence")),
            bug(
                    "only the first fence counts",
                    "fences",
                    Rule.OVERTAKEN,
                    request(
                            ".*",
                            sent -> sent.headers.computeIfPresent(
                                    "parley-fence", (name, fences) -> fences.split(",")[0]))),
            bug(
                    "the second guard is lost",
                    "guards",
                    Rule.UNGUARDED_WRITE,
                    request("PUT .*-second/guards/.*", Exchange::swallow)),
            bug(
                    "a put keeps the old lease",
                    "lease-keys",
                    Rule.FOREIGN_LEASE,
                    request("PUT .*/detached", Exchange::swallow)),
            bug("a key expires at once", "key-ttl", Rule.EARLY, request("PUT .*ttl=.*", Exchange::swallow)),
            bug(
                    "a waiter skips the queue",
                    "queue",
                    Rule.QUEUE_ORDER,
                    request(ACQUISITION, sent -> sent.target += sent.body.contains("\"second") ? "-beside" : "")),
            bug(
                    "a small request skips the queue",
                    "mixed-queue",
                    Rule.QUEUE_ORDER,
                    request(ACQUISITION, sent -> sent.target += sent.body.contains("\"late") ? "-beside" : "")),
            bug(
                    "a retry gets a new token",
                    "repeated-acquisition",
                    Rule.REPEATED_WRITE,
                    withoutHeader(ACQUISITION, "idempotency-key")),
            bug(
                    "the stream shows an old value",
                    "election-stream",
                    Rule.WRONG_ELECTION_STREAM,
                    text("GET .*/watch", "\"second\"", "\"old\"")),
            bug("a node confirms too early", "applied", Rule.NOT_APPLIED, olderRevision("GET .*consistency=stale.*")),
            bug(
                    "a member is not waited for",
                    "applied",
                    Rule.NOT_APPLIED,
                    text("GET /v1/config-proposals/.*", "\"voters\":\\[", "$0\"a\",")),
            bug(
                    "one voter has no say",
                    "quorum",
                    Rule.IGNORED_QUORUM,
                    text("GET /v1/config-proposals/.*", "\"voters\":\\[", "$0\"a\",")),
            bug(
                    "a rollback is repeated",
                    "config-retries",
                    Rule.REPEATED_WRITE,
                    withoutHeader("POST /v1/config-rollbacks", "idempotency-key")),
            bug(
                    "a dry run commits",
                    "config-past",
                    Rule.REFUSED_AND_COMMITTED,
                    target(CONFIG_CHANGE, "dry_run=true", "")),
            bug(
                    "unchanged overlooks deletions",
                    "unchanged",
                    Rule.IGNORED_PRECONDITION,
                    body(CONFIG_CHANGE, "/\"]", "/a\"]")),
            bug(
                    "a schema ignores stored values",
                    "schema-race",
                    Rule.INVALID_COMMIT,
                    target("PUT /v1/config-schemas/.*a", "$", "?force=true")),
            bug(
                    "a service's schema is not checked",
                    "service-schema-race",
                    Rule.INVALID_COMMIT,
                    body("PUT .*/_schema", ".+", "{}")),
            bug(
                    "an entry is stored below another",
                    "nesting-race",
                    Rule.INVALID_COMMIT,
                    target("PUT .*/db/host", "db/", "db-")),
            bug(
                    "a removed process keeps its fence",
                    "removed-singleton",
                    Rule.OVERTAKEN,
                    withoutHeader("PUT .*", "parley-fence")),
            bug(
                    "an update starts a process",
                    "stopped-singleton",
                    Rule.REVIVED_PROCESS,
                    response("POST .*:update", sent -> sent.ask("POST", sent.target.replace(":update", ":restart")))),
            bug(
                    "an update ignores If-Match",
                    "registration-race",
                    Rule.IGNORED_CONDITION,
                    withoutHeader("POST .*", "if-match")),
            bug(
                    "a move is a departure",
                    "moving-member",
                    Rule.WRONG_GROUP_EVENTS,
                    request("PUT .*/moving.*", sent -> sent.ask("DELETE", sent.target.replaceFirst("\\?.*", "")))),
            bug(
                    "a broadcast arrives twice",
                    "broadcast",
                    Rule.WRONG_GROUP_EVENTS,
                    text("GET .*/events", "(?s)^event: message.*", "$0$0")),
            bug(
                    "two messages change places",
                    "channel-order",
                    Rule.MESSAGE_ORDER,
                    swap("GET /v1/channels/.*", "\"data\":1}", "\"data\":2}")),
            bug(
                    "a reply comes first",
                    "chat-reply",
                    Rule.MESSAGE_ORDER,
                    swap("GET /v1/chat/.*", "question 9.2", "reply 9")),
            bug(
                    "a room survives its deletion",
                    "deleted-topics",
                    Rule.UNDELETED_MESSAGE,
                    request("DELETE /v1/chat/.*", Exchange::swallow)),
            bug(
                    "one of three nodes is a majority",
                    "majority-acks",
                    Rule.TOO_FEW_COPIES,
                    text("GET /v1/members.*", "\"members\":\\[", "$0{},{},")),
            bug(
                    "a durable message is missing",
                    "durable-message",
                    Rule.TOO_FEW_COPIES,
                    text("GET /v1/chat/.*", "\"text\":\"7\"", "\"text\":\"\"")));

    private ProbeBugs() {}

    private static PlantedBug bug(String name, String probe, Rule rule, Lie lie) {
        return PlantedBug.bug(name, "probes/" + probe, rule, lie);
    }

    private static Lie olderRevision(String pattern) {
        return response(
                pattern, sent -> sent.responseHeaders.computeIfPresent("parley-revision", (name, revision) -> "1"));
    }

    private static Lie swap(String pattern, String one, String other) {
        return response(pattern, sent -> {
            if (sent.response.contains(one) && sent.response.contains(other)) {
                sent.response =
                        sent.response.replace(one, "\0").replace(other, one).replace("\0", other);
            }
        });
    }
}
