package dev.parley.consistency.workload;

import static dev.parley.consistency.workload.ProbeRequest.delete;
import static dev.parley.consistency.workload.ProbeRequest.post;
import static dev.parley.consistency.workload.ProbeRequest.put;
import static dev.parley.consistency.workload.ProbeSession.column;
import static dev.parley.consistency.workload.ProbeSession.revision;

import dev.parley.consistency.checker.Rule;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Pages;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Probes of the parameters of a change, of schemas, and of the configuration's past. */
final class ConfigProbes {
    static final List<PromiseProbe> ALL = List.of(
            PromiseProbe.narrow("applied", ConfigProbes::applied),
            PromiseProbe.narrowAndLasting("applied-puts", ConfigProbes::appliedPuts),
            PromiseProbe.narrowAndLasting("racing-config-retry", ConfigProbes::racingRetry),
            PromiseProbe.always("quorum", ConfigProbes::quorum),
            PromiseProbe.always("config-retries", ConfigProbes::retries),
            PromiseProbe.always("config-past", ConfigProbes::past),
            PromiseProbe.narrow("unchanged", ConfigProbes::unchanged),
            PromiseProbe.narrow("schema-race", ConfigProbes::schemaRace),
            PromiseProbe.narrow("service-schema-race", ConfigProbes::serviceSchemaRace),
            PromiseProbe.narrow("nesting-race", ConfigProbes::nestingRace));

    private static final int APPLIED_PUTS = 12;

    private ConfigProbes() {}

    static ProbeRequest release(ProbeSession probe, String suffix, int value) {
        return release(probe, suffix, value, "", "");
    }

    private static ProbeRequest release(ProbeSession probe, String suffix, int value, String query, String fields) {
        return post(
                "/v1/config-releases" + query,
                "{'changes':[{'path':'" + probe.name() + "/prod/" + suffix + "','value':" + value + "}]" + fields
                        + "}");
    }

    private static ProbeRequest rollback(ProbeSession probe, long revision, String query) {
        return post("/v1/config-rollbacks" + query, "{'prefix':'" + probe.name() + "/','revision':" + revision + "}");
    }

    /** Returns each kind of change of the entry {@code a}, in an order in which each changes its value. */
    private static List<ProbeRequest> changes(ProbeSession probe, String query) {
        long first = revision(probe.write(put(probe.entry("a"), "0")));
        return List.of(
                put(probe.entry("a") + query, "1"),
                release(probe, "a", 3, query, ""),
                rollback(probe, first, query),
                delete(probe.entry("a") + query));
    }

    private static void applied(ProbeSession probe) {
        boolean isForAll = probe.random().nextInt(3) > 0;
        for (ProbeRequest change : changes(probe, "?timeout=2s&applied=" + (isForAll ? "all" : "majority"))) {
            Reply reply = changeAndReadStale(probe, change, probe.own(), probe.other());
            if (reply.status() != 202 && reply.member("proposal") instanceof Json.Text(String id)) {
                List<String> missing =
                        voters(probe.read("/v1/config-proposals/" + id).json());
                int allowed = isForAll ? 0 : (missing.size() - 1) / 2;
                missing.removeAll(reply.member("applied").members().keySet());
                probe.expect(
                        Rule.NOT_APPLIED,
                        "The number of members that had not confirmed " + change,
                        Math.min(allowed, missing.size()),
                        missing.size());
            }
        }
    }

    /**
     * A node that confirms too early lags for only a moment, so this probe does nothing but try that moment. The two nodes take turns,
     * because only the one that is further from ZooKeeper's leader lags.
     */
    private static void appliedPuts(ProbeSession probe) {
        List<NodeClient> nodes = List.of(probe.own(), probe.other());
        for (int value = 0; value < APPLIED_PUTS; value++) {
            ProbeRequest change = put(probe.entry("a") + "?timeout=2s&applied=all", Integer.toString(value));
            changeAndReadStale(probe, change, nodes.get(value % 2), nodes.get(1 - value % 2));
        }
    }

    /** Makes a change, and expects the reader to show it at once if that node has confirmed it. */
    private static Reply changeAndReadStale(
            ProbeSession probe, ProbeRequest change, NodeClient writer, NodeClient reader) {
        String stale = "/v1/config?consistency=stale&prefix=" + probe.name() + "/";
        long sent = System.nanoTime();
        Reply reply = probe.succeed(writer, change);
        long shown = revision(probe.succeed(reader, ProbeRequest.get(stale)));
        // A node that has restarted meanwhile applies the change again.
        String name = probe.requireRunningSince(reader, sent);
        if (reply.member("applied").members().containsKey(name)) {
            probe.expect(
                    Rule.NOT_APPLIED,
                    "The revision of a node that had confirmed " + change,
                    Math.max(revision(reply), shown),
                    shown);
        }
        return reply;
    }

    private static void racingRetry(ProbeSession probe) {
        KeyProbes.raceWithRetry(probe, put(probe.entry("a"), "1").with("Idempotency-Key", probe.name()), "revision");
    }

    private static List<String> voters(Json proposal) {
        return proposal.get("voters").items().stream()
                .map(Json::asText)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static void quorum(ProbeSession probe) {
        List<ProbeRequest> changes = changes(probe, "?quorum=all&timeout=2s");
        // The response to a deletion does not name its proposal.
        for (ProbeRequest change : changes.subList(0, changes.size() - 1)) {
            String id = probe.write(change).member("proposal").asText();
            Json proposal = probe.read("/v1/config-proposals/" + id).json();
            probe.expect(
                    Rule.IGNORED_QUORUM,
                    "The voters without an ack for " + change,
                    List.of(),
                    voters(proposal).stream()
                            .filter(voter -> !proposal.get("votes")
                                    .get(voter)
                                    .get("vote")
                                    .asText()
                                    .equals("ack"))
                            .toList());
        }
    }

    private static void retries(ProbeSession probe) {
        int number = 0;
        for (ProbeRequest change : changes(probe, "")) {
            KeyProbes.retry(probe, change.with("Idempotency-Key", probe.name() + "-" + number++), probe.entry("a"));
        }
    }

    private static void past(ProbeSession probe) {
        String entry = probe.entry("a");
        long first = revision(probe.write(put(entry, "1")));
        long second = revision(probe.write(put(entry, "2")));
        long deleted = revision(probe.write(delete(entry)));
        long last = revision(probe.write(put(entry, "3")));
        probe.write(release(probe, "a", 4, "?dry_run=true", ""));
        probe.expect(Rule.REFUSED_AND_COMMITTED, "The value after a dry run", "3", probe.value(entry));
        probe.expect(Rule.WRONG_PAST, "The first value", "1", probe.value(entry + "?revision=" + first));
        probe.expect(Rule.WRONG_PAST, "A deleted entry", "missing", probe.value(entry + "?revision=" + deleted));
        String prefix = "?prefix=" + probe.name() + "/";
        Json diff = probe.read("/v1/config-diff" + prefix + "&from=" + first + "&to=" + second)
                .member("changes");
        probe.expect(Rule.WRONG_PAST, "The new values of a diff", List.of(2), column(diff, "to"));
        Pages history = Pages.read(probe.other(), "/v1/config-history" + prefix, "before", 3);
        probe.require(history.complete(), "the node did not return the history");
        probe.expect(
                Rule.WRONG_HISTORY,
                "The revisions of the entry's history",
                List.of(last, deleted, second, first),
                column(new Json.Array(history.items()), "revision"));
    }

    /** An entry that was created and deleted again has changed, although the prefix looks the same. */
    private static void unchanged(ProbeSession probe) {
        long since = revision(probe.write(put(probe.entry("a"), "1")));
        probe.write(put(probe.entry("b"), "1"));
        long deleted = revision(probe.write(delete(probe.entry("b"))));
        String condition = ",'unchanged':{'prefixes':['" + probe.name() + "/prod/'],'since':%d}";
        probe.expectRefusal(Rule.IGNORED_PRECONDITION, release(probe, "a", 2, "", condition.formatted(since)));
        String current = condition.formatted(deleted);
        int applied = probe.race(release(probe, "c", 1, "", current), release(probe, "d", 1, "", current));
        probe.expect(
                Rule.IGNORED_PRECONDITION,
                "The number of applied releases with one condition",
                Math.min(1, applied),
                applied);
    }

    private static void expectOneAtMost(ProbeSession probe, ProbeRequest one, ProbeRequest another) {
        int applied = probe.race(one, another);
        probe.expect(
                Rule.INVALID_COMMIT,
                "The number of successes of " + one + " and " + another,
                Math.min(1, applied),
                applied);
    }

    private static void schemaRace(ProbeSession probe) {
        String schema = probe.entry("").replace("/config/", "/config-schemas/");
        probe.removeAtEnd(schema + "a");
        probe.removeAtEnd(schema + "b");
        expectOneAtMost(probe, put(schema + "a", "{'maximum':5}"), put(probe.entry("a"), "6"));
        long invalid = revision(probe.write(put(probe.entry("b"), "6")));
        probe.write(put(probe.entry("b"), "1"));
        probe.write(put(schema + "b", "{'maximum':5}"));
        for (ProbeRequest change :
                List.of(put(probe.entry("b"), "6"), release(probe, "b", 6), rollback(probe, invalid, ""))) {
            probe.expectRefusal(Rule.INVALID_COMMIT, change);
        }
        probe.expectRefusal(Rule.IGNORED_CONDITION, put(schema + "b", "{}").with("If-Match", KeyProbes.tag(invalid)));
    }

    /** Each of two deletions is valid alone. */
    private static void serviceSchemaRace(ProbeSession probe) {
        for (String suffix : List.of("a", "b", "c")) {
            probe.write(put(probe.entry(suffix), "1"));
        }
        String schema = "/v1/config/" + probe.name() + "/_schema";
        probe.removeAtEnd(schema);
        probe.write(put(schema, "{'anyOf':[{'required':['a']},{'required':['b']}]}"));
        expectOneAtMost(probe, delete(probe.entry("a")), delete(probe.entry("b")));
    }

    private static void nestingRace(ProbeSession probe) {
        expectOneAtMost(probe, put(probe.entry("db"), "1"), put(probe.entry("db/host"), "1"));
    }
}
