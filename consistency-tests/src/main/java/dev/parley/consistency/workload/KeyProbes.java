package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;
import static dev.parley.consistency.workload.ProbeSession.revision;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Probes of reads in the past, listings, conditions, transactions and retries. */
final class KeyProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.narrow("current-reads", KeyProbes::currentReads),
            PromiseProbe.always("past-reads", KeyProbes::pastReads),
            PromiseProbe.always("pages", KeyProbes::pages),
            PromiseProbe.narrow("min-revision", KeyProbes::minRevision),
            PromiseProbe.narrow("key-conditions", KeyProbes::conditions),
            PromiseProbe.always("transaction", KeyProbes::transaction),
            PromiseProbe.always("bulk", KeyProbes::bulk),
            PromiseProbe.always("retries", KeyProbes::retries),
            PromiseProbe.narrow("racing-retries", KeyProbes::racingRetries));

    private static final long FAR_AHEAD = 1_000_000_000;
    private static final int RETRY_DELAY_MILLIS_MAX = 10;

    private KeyProbes() {}

    static String range(ProbeSession probe) {
        return "/v1/kv?prefix=" + probe.name() + "/";
    }

    /** Returns a put as a transaction or a bulk load has it. */
    static String putOperation(ProbeSession probe, String suffix, Object value) {
        return "{'put':{'key':'" + probe.name() + "/" + suffix + "','value':'" + value + "'}}";
    }

    /** Each read directly follows a write, which the other node has probably not applied yet. */
    private static void currentReads(ProbeSession probe) {
        List<String> reads = List.of(
                probe.key("a"),
                range(probe),
                range(probe) + "&count_only=true",
                range(probe).replace("/kv", "/export"),
                probe.key("a").replace("/kv", "/history"),
                "/v1/config?prefix=" + probe.name() + "/");
        for (String target : reads) {
            long written = revision(probe.write(put(probe.key("a"), "1")));
            expectRevision(probe, Rule.STALE_READ, target, written);
        }
    }

    private static void expectRevision(ProbeSession probe, Rule rule, String target, long least) {
        long shown = revision(probe.read(target));
        probe.expect(rule, "The revision of " + target, Math.max(least, shown), shown);
    }

    private static void pastReads(ProbeSession probe) {
        long first = revision(probe.write(put(probe.key("a"), "1")));
        long deleted = revision(probe.write(delete(probe.key("a"))));
        long second = revision(probe.write(put(probe.key("a"), "2")));
        long last = revision(probe.write(put(probe.key("a"), "3")));
        Pages history = Pages.read(probe.other(), probe.key("a").replace("/kv", "/history"), "before", 3);
        probe.require(history.complete(), "the node did not return the history");
        // This read would get 410 if a compaction had shortened that history.
        probe.expect(Rule.WRONG_PAST, "The first version", "1", probe.value(probe.key("a") + "?revision=" + first));
        probe.expect(
                Rule.WRONG_HISTORY,
                "The revisions of the key's history",
                List.of(last, second, deleted, first),
                column(new Json.Array(history.items()), "revision"));
        probe.expect(Rule.WRONG_PAST, "A deleted key", "missing", probe.value(probe.key("a") + "?revision=" + deleted));
        String past = range(probe) + "&revision=" + second;
        probe.expect(
                Rule.WRONG_PAST,
                "A past listing",
                List.of(2),
                column(probe.read(past).member("items"), "value"));
        Json exported = probe.read(past.replace("/kv", "/export")).member("put");
        probe.expect(Rule.WRONG_PAST, "A past export", 2, exported.get("value").plainText());
    }

    private static void pages(ProbeSession probe) {
        String order = probe.random().nextBoolean() ? "&reverse=true" : "";
        for (String suffix : List.of("a", "b", "c")) {
            probe.write(put(probe.key(suffix), "1"));
        }
        String next =
                probe.read(range(probe) + order + "&limit=1").member("next").asText();
        probe.write(put(probe.key("b"), "2"));
        probe.write(put(probe.key("bb"), "2"));
        Json rest = probe.read(range(probe) + order + "&after=" + NodeClient.encode(next))
                .member("items");
        probe.expect(Rule.TORN_LISTING, "The second page", List.of(1, 1), column(rest, "value"));
    }

    private static void minRevision(ProbeSession probe) {
        for (String target :
                List.of(probe.key("a") + "?", range(probe) + "&", "/v1/config?prefix=" + probe.name() + "/&")) {
            long written = revision(probe.write(put(probe.key("a"), "1")));
            String stale = target + "consistency=stale&min_revision=";
            expectRevision(probe, Rule.BELOW_MIN_REVISION, stale + written, written);
            Reply early = probe.other().send("GET", stale + (written + FAR_AHEAD) + "&timeout=20ms");
            probe.expect(Rule.BELOW_MIN_REVISION, "The success of a read of a future revision", false, early.success());
        }
    }

    private static void conditions(ProbeSession probe) {
        String key = probe.key("a");
        long outdated = revision(probe.write(put(key, "1")));
        long current = revision(probe.write(put(key, "2")));
        probe.expectRefusal(Rule.IGNORED_CONDITION, put(key, "3").with("If-Match", tag(outdated)));
        probe.expectRefusal(Rule.IGNORED_CONDITION, put(key, "3").with("If-None-Match", "*"));
        probe.expectRefusal(Rule.IGNORED_CONDITION, delete(key).with("If-Match", tag(outdated)));
        String truth = comparison(probe, "a", "value", "=", "'2'");
        for (String falsehood : List.of(
                comparison(probe, "a", "value", "!=", "'2'"),
                comparison(probe, "a", "version", "<", 2),
                comparison(probe, "a", "create_revision", ">", outdated),
                comparison(probe, "a", "mod_revision", "=", outdated),
                comparison(probe, "missing", "value", "!=", "'2'"))) {
            String both = probe.random().nextBoolean() ? truth + "," + falsehood : falsehood + "," + truth;
            probe.expectRefusal(
                    Rule.IGNORED_CONDITION,
                    post("/v1/txn", "{'compare':[" + both + "],'success':[" + putOperation(probe, "a", 3) + "]}"));
        }
        probe.expect(Rule.IGNORED_CONDITION, "The value after refused writes", "2", probe.value(key));
        int applied = probe.race(
                put(key, "4").with("If-Match", tag(current)), delete(key).with("If-Match", tag(current)));
        probe.expect(Rule.IGNORED_CONDITION, "The number of applied writes with one If-Match", 1, applied);
        probe.write(delete(key));
        probe.expectRefusal(Rule.IGNORED_CONDITION, put(key, "5").with("If-Match", tag(current)));
    }

    static String tag(long revision) {
        return "\"" + revision + "\"";
    }

    private static String comparison(ProbeSession probe, String suffix, String target, String op, Object operand) {
        return "{'key':'%s/%s','target':'%s','op':'%s','%s':%s}"
                .formatted(probe.name(), suffix, target, op, target, operand);
    }

    private static void transaction(ProbeSession probe) {
        probe.write(put(probe.key("c"), "1"));
        String operations = "%s,{'delete':{'key':'%s/c'}},{'get':{'key':'%2$s/a'}},%s,{'range':{'prefix':'%2$s/'}}"
                .formatted(putOperation(probe, "a", 2), probe.name(), putOperation(probe, "b", 3));
        boolean succeeds = probe.random().nextBoolean();
        Reply reply = probe.write(post(
                "/v1/txn",
                "{'compare':[%s],'%s':[%s],'%s':[%s]}"
                        .formatted(
                                comparison(probe, "c", "version", succeeds ? "=" : "!=", 1),
                                succeeds ? "success" : "failure",
                                operations,
                                succeeds ? "failure" : "success",
                                putOperation(probe, "d", 4))));
        List<Json> results = reply.member("results").items();
        List<String> inside = new ArrayList<>();
        for (Json result : results) {
            inside.addAll(column(result.get("range").get("items"), "value"));
            if (result.get("get") instanceof Json.Obj read) {
                inside.add(read.get("item").get("value").plainText());
            }
        }
        probe.expect(Rule.TORN_TRANSACTION, "What the transaction read of its own writes", List.of(2, 2, 3), inside);
        probe.expect(
                Rule.TORN_TRANSACTION,
                "The revisions of the keys after the transaction",
                Collections.nCopies(2, revision(reply)),
                column(probe.read(range(probe)).member("items"), "mod_revision"));
    }

    private static void bulk(ProbeSession probe) {
        int lines = 40;
        String body = IntStream.rangeClosed(1, lines)
                .mapToObj(line -> putOperation(probe, Integer.toString(line % 2), line))
                .collect(Collectors.joining("\n"));
        List<Json> results = probe.write(post("/v1/bulk", body))
                .text()
                .lines()
                .map(EventStream::parse)
                .toList();
        probe.require(
                !results.isEmpty() && results.getLast().get("applied").equals(Json.of(lines)),
                "not every line was applied");
        probe.expect(
                Rule.REORDERED_LOAD,
                "The lines of the results",
                IntStream.rangeClosed(1, lines).boxed().toList(),
                column(new Json.Array(results.subList(0, results.size() - 1)), "line"));
        probe.expect(
                Rule.REORDERED_LOAD,
                "The values after the load",
                List.of(lines, lines - 1),
                column(probe.read(range(probe)).member("items"), "value"));
    }

    /** Another write comes between each request and its retry, which must not undo that write. */
    private static void retries(ProbeSession probe) {
        String key = probe.key("a");
        String operation = putOperation(probe, "a", 1);
        List<ProbeRequest> writes = List.of(
                put(key, "1"),
                delete(key),
                delete(range(probe)),
                post("/v1/txn", "{'success':[" + operation + "]}"),
                post("/v1/bulk", operation));
        for (int index = 0; index < writes.size(); index++) {
            retry(probe, writes.get(index).with("Idempotency-Key", probe.name() + "-" + index), key);
        }
        ProbeRequest refused =
                put(key, "1").with("If-None-Match", "*").with("Idempotency-Key", probe.name() + "-refused");
        probe.expectRefusal(Rule.IGNORED_CONDITION, refused);
        probe.write(delete(key));
        probe.expectRefusal(Rule.REPEATED_WRITE, refused);
        ProbeRequest grant = post("/v1/leases", "{'ttl':'2s'}").with("Idempotency-Key", probe.name() + "-lease");
        probe.expect(
                Rule.REPEATED_WRITE,
                "The lease of a repeated grant",
                probe.write(grant).member("id").text(),
                probe.succeed(probe.other(), grant).member("id").text());
    }

    private static void racingRetries(ProbeSession probe) {
        String key = "Idempotency-Key";
        String transaction = "{'success':[" + putOperation(probe, "a", 2) + "]}";
        raceWithRetry(probe, put(probe.key("a"), "1").with(key, probe.name() + "-put"), "revision");
        raceWithRetry(probe, post("/v1/txn", transaction).with(key, probe.name() + "-txn"), "revision");
        raceWithRetry(probe, post("/v1/leases", "{'ttl':'2s'}").with(key, probe.name() + "-lease"), "id");
    }

    /** Repeats a write at the other node while the original is under way. Both responses must have the same value in a field. */
    static void raceWithRetry(ProbeSession probe, ProbeRequest write, String field) {
        Duration delay = Duration.ofMillis(probe.random().nextInt(RETRY_DELAY_MILLIS_MAX));
        Future<Reply> retrying = probe.aim(probe.other(), write, Deadline.in(Duration.ZERO), delay);
        Reply first = probe.write(write);
        Reply retry = probe.result(retrying);
        probe.require(retry.success(), "the retry of " + write + " got " + retry.describe());
        probe.expect(
                Rule.REPEATED_WRITE,
                "The " + field + " of a concurrent retry of " + write,
                first.member(field).text(),
                retry.member(field).text());
    }

    /** Sends a write, sets the item to 2, and repeats the write at the other node. */
    static void retry(ProbeSession probe, ProbeRequest write, String item) {
        Reply first = probe.write(write);
        probe.require(probe.isApplied(first), write + " was refused");
        probe.write(put(item, "2"));
        probe.succeed(probe.other(), write);
        probe.expect(Rule.REPEATED_WRITE, "The value after the retry of " + write, "2", probe.value(item));
    }
}
