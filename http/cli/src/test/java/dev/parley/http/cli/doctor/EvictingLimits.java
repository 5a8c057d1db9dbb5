package dev.parley.http.cli.doctor;

import static dev.parley.http.cli.doctor.SharedNode.GREEDY;
import static dev.parley.http.cli.doctor.SharedNode.MODEST;
import static dev.parley.http.cli.doctor.SharedNode.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** For each limit that drops older items, one user overfills it after two others have stored an item each, and these items must stay. */
final class EvictingLimits {
    private static final List<String> OTHERS = List.of(MODEST, ROOT);
    private static final String WRITE = "PUT /v1/kv/payment 1";
    private static final String ONCE = "Idempotency-Key: first";

    private EvictingLimits() {}

    static void responses(SharedNode node) {
        CountedLimit limit = CountedLimit.REMEMBERED_RESPONSES;
        overfillResponses(node, limit, limit.max());
    }

    static void responseBytes(SharedNode node) {
        CountedLimit limit = CountedLimit.REMEMBERED_RESPONSE_BYTES;
        node.done(GREEDY, "PUT /v1/kv/read " + "x".repeat(200_000));
        overfillResponses(node, limit, limit.max() / 200_000 + 1);
    }

    private static void overfillResponses(SharedNode node, CountedLimit limit, int count) {
        OTHERS.forEach(user -> node.done(user, WRITE, ONCE));
        node.done(GREEDY, WRITE, ONCE);
        var read = new Command.Transaction(List.of(), List.of(new Command.Operation.Get(Key.of("read"))), List.of());
        node.submit(GREEDY, count, number -> {
            var once = new Submission.Idempotency("k" + number, Bytes.utf8("f"));
            return new Submission(read, "", Optional.of(once), List.of());
        });

        OTHERS.forEach(user -> assertTrue(isReplayed(node, user), user));
        assertFalse(isReplayed(node, GREEDY));
        assertWarnsUntil(node, limit, () -> node.advanceClocks(Duration.ofMinutes(11)));
    }

    private static boolean isReplayed(SharedNode node, String user) {
        return node.done(user, WRITE, ONCE).header("Idempotent-Replay").isPresent();
    }

    static void reports(SharedNode node) {
        Function<String, String> report = client ->
                "POST /v1/config-acks {'client':'" + client + "','prefix':'a/','revision':1,'status':'applied'}";
        List.of(MODEST, ROOT, GREEDY).forEach(user -> node.done(user, report.apply(user)));
        ConfigScope scope = ConfigScope.prefix(Bytes.utf8("a/"));
        node.submit(
                GREEDY,
                CountedLimit.REPORTS.max(),
                number -> Submission.of(new ConfigCommand.ReportConfig("pod-" + number, scope, 1, true, "")));

        // A report that is still stored gets 200, and a new one 201.
        OTHERS.forEach(
                user -> assertEquals(200, node.done(user, report.apply(user)).status()));
        assertEquals(201, node.done(GREEDY, report.apply(GREEDY)).status());
        assertWarnsUntil(node, CountedLimit.REPORTS, () -> node.advanceClocks(Duration.ofMinutes(61)));
    }

    static void absentInstances(SharedNode node) {
        CountedLimit limit = CountedLimit.ABSENT_INSTANCE_BYTES;
        List.of(MODEST, ROOT, GREEDY).forEach(user -> {
            node.done(user, "PUT /v1/config/" + user + "/prod/pool 1");
            readAs(node, user, user + "-0");
        });
        String labels = IntStream.range(0, 60)
                .mapToObj(label -> ",l" + label + "=" + "x".repeat(50))
                .collect(Collectors.joining());
        long count = node.usage(limit).path("max").asLong() / labels.length();
        for (int number = 1; number <= count; number++) {
            readAs(node, GREEDY, GREEDY + "-" + number + labels);
        }

        OTHERS.forEach(user -> assertTrue(isListed(node, user), user));
        assertFalse(isListed(node, GREEDY));
        assertWarnsUntil(node, limit, () -> node.advanceClocks(Duration.ofMinutes(61)));
    }

    private static void readAs(SharedNode node, String user, String client) {
        node.done(user, "GET /v1/config-apps/" + user + "?profiles=prod", "Parley-Client: " + client);
    }

    /** The name sorts first, so the first page has it. */
    private static boolean isListed(SharedNode node, String user) {
        return node.done(ROOT, "GET /v1/config-instances/" + user).body().contains('"' + user + "-0\"");
    }

    /** Nothing delivers events here, as if every receiver were down. */
    static void hookBacklog(SharedNode node) {
        String hook = " {'event':'%s','url':'" + node.ownUrl() + "'}";
        OTHERS.forEach(user -> node.done(user, "PUT /v1/hooks/" + user + hook.formatted("config_frozen")));
        node.done(ROOT, "PUT /v1/config-freezes?prefix=frozen/");
        List<String> noisy = IntStream.range(0, 6)
                .mapToObj(number -> "/v1/hooks/noisy-" + number)
                .toList();
        noisy.forEach(path -> node.done(GREEDY, "PUT " + path + hook.formatted("process_registered")));
        SharedLimits.registerProcesses(node, 3_000);

        for (String user : OTHERS) {
            JsonNode own = node.done(user, "GET /v1/hooks/" + user).json();
            assertEquals(1, own.path("backlog").asInt(), own::toString);
            assertFalse(own.has("missed_events"), own::toString);
        }
        assertTrue(node.done(GREEDY, "GET " + noisy.getFirst())
                        .json()
                        .path("missed_events")
                        .asInt()
                > 0);
        assertWarnsUntil(
                node, CountedLimit.HOOK_BACKLOG, () -> noisy.forEach(path -> node.done(ROOT, "DELETE " + path)));
    }

    static void listedRollouts(SharedNode node) {
        overfillHistory(node, CountedLimit.LISTED_ROLLOUTS, "/v1/config-rollouts", SharedLimits.ROLLOUT, ":abort");
    }

    static void keptReviews(SharedNode node) {
        overfillHistory(node, CountedLimit.KEPT_REVIEWS, "/v1/config-reviews", SharedLimits.REVIEW, ":reject");
    }

    /** Every cluster fills a history in time, so the load names the holder, but the doctor does not warn. */
    private static void overfillHistory(SharedNode node, CountedLimit limit, String path, String create, String end) {
        Function<String, String> addEnded = user -> {
            String id = node.done(user, create.replace("$name", user + node.revision()))
                    .json()
                    .required("id")
                    .asString();
            node.done(user, "POST " + path + "/" + id + end);
            return "GET " + path + "/" + id;
        };
        List<String> kept = OTHERS.stream().map(addEnded).toList();
        List<String> flood = Collections.nCopies(limit.max() + 1, GREEDY).stream()
                .map(addEnded)
                .toList();

        kept.forEach(read -> node.done(ROOT, read));
        assertEquals(404, node.send(ROOT, flood.getFirst()).status());
        assertEquals(GREEDY, node.usage(limit).at("/holders/0/user").asString());
        assertEquals("", node.warning(limit));
    }

    private static void assertWarnsUntil(SharedNode node, CountedLimit limit, Runnable remedy) {
        JsonNode usage = node.usage(limit);
        assertTrue(usage.path("used").asLong() <= usage.path("max").asLong(), usage::toString);
        String warning = node.warning(limit);
        assertTrue(warning.contains(limit.text() + "; " + GREEDY + " holds "), () -> warning + usage);
        remedy.run();
        assertEquals("", node.warning(limit));
    }
}
