package dev.parley.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.fixture.TestCluster;
import dev.parley.store.Tier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Changes of the configuration that meet in a cluster of three nodes. */
@Tag("slow")
final class ParallelChangesTest {
    private static final String TIMEOUT = "?timeout=60s";
    private static final ObjectMapper JSON = new ObjectMapper();

    private static TestCluster cluster;
    private static HttpClient client;

    private record Reply(int status, long revision, JsonNode body) {
        boolean succeeded() {
            return status / 100 == 2;
        }
    }

    /** @param changes what the request changes in a given state */
    private record Call(
            String request, Function<ServiceModel, Map<String, String>> changes, CompletableFuture<Reply> sent) {
        Reply reply() {
            return sent.join();
        }

        boolean isEmptyRollback() {
            return reply().body().has("paths") && reply().body().get("paths").isEmpty();
        }

        @Override
        public String toString() {
            return "\n" + request + " -> " + reply();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        cluster = TestCluster.withRoomFor(3, directory).withSealingKey();
        cluster.startFounders(3);
        // A schema waits for the newest format level.
        await().until(() ->
                send(1, "PUT /v1/config/first/_schema?quorum=3 {}").join().succeeded());
    }

    @AfterAll
    static void stop() {
        cluster.close();
        client.close();
    }

    private static CompletableFuture<Reply> send(int node, String request) {
        String[] parts = (request.replace('\'', '"') + " ").split(" ", 3);
        HttpRequest built = HttpRequest.newBuilder(URI.create(cluster.url(node) + parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[2].strip()))
                .timeout(Duration.ofSeconds(90))
                .build();
        return client.sendAsync(built, HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> new Reply(
                        response.statusCode(),
                        response.headers().firstValueAsLong("Parley-Revision").orElse(0),
                        assertDoesNotThrow(() -> JSON.readTree(response.body()))));
    }

    private static Reply succeed(CompletableFuture<Reply> sent) {
        Reply reply = sent.join();
        assertTrue(reply.succeeded(), reply::toString);
        return reply;
    }

    private static CompletableFuture<Reply> set(int node, String path, String json) {
        return send(node, "PUT /v1/config/" + path + TIMEOUT + " " + json);
    }

    @Test
    void everyResultIsThatOfTheSameRequestsInTheOrderOfTheirCommits() {
        for (int seed = 0; seed < Tier.seeds(80); seed++) {
            new Round(seed).run();
        }
    }

    /** Sends nine random requests for a new service at once. */
    private static final class Round {
        private static final ServiceModel GOOD = new ServiceModel(Map.of("host", "5", "port", "5"));

        private final int seed;
        private final SplittableRandom random;
        private final String layer;

        Round(int seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
            this.layer = "shop" + seed + "/env" + seed + "/";
        }

        void run() {
            String secret = succeed(send(1, "POST /v1/config-seals {'layer':'" + layer + "','value':'s'}"))
                    .body()
                    .get("sealed")
                    .toString();
            long good = succeed(send(1, request(GOOD.entries()))).revision();
            Map<String, String> broken = Map.of("host", "0");
            succeed(send(2, request(broken)));
            List<Call> calls =
                    Stream.generate(() -> randomCall(good, secret)).limit(9).toList();
            List<ServiceModel> states = replay(GOOD.with(broken), calls);
            // A refusal has no commit, so it may take any place in the order.
            for (Call call : calls) {
                String type = call.reply().body().path("type").asString();
                assertTrue(
                        call.reply().succeeded()
                                || states.stream()
                                        .flatMap(state ->
                                                state.refusal(call.changes().apply(state)).stream())
                                        .anyMatch(type::endsWith),
                        () -> "seed " + seed + ": no state explains" + call + "\namong" + calls);
            }
        }

        private List<ServiceModel> replay(ServiceModel initial, List<Call> calls) {
            List<ServiceModel> states = new ArrayList<>(List.of(initial));
            calls.stream()
                    .filter(call -> call.reply().succeeded())
                    .sorted(Comparator.<Call>comparingLong(call -> call.reply().revision())
                            .thenComparing(Call::isEmptyRollback))
                    .forEachOrdered(call -> {
                        String context = "seed " + seed + call + "\namong" + calls;
                        Map<String, String> changes = call.changes().apply(states.getLast());
                        assertEquals(Optional.empty(), states.getLast().refusal(changes), context);
                        states.add(states.getLast().with(changes));
                        JsonNode stored = succeed(send(
                                        3,
                                        "GET /v1/config?relative=true&prefix=" + layer + "&revision="
                                                + call.reply().revision()))
                                .body();
                        for (String name : ServiceModel.OWN) {
                            assertEquals(
                                    states.getLast().get(name),
                                    stored.path(name).toString(),
                                    name + " with " + context);
                        }
                    });
            return states;
        }

        private Call randomCall(long good, String secret) {
            int node = random.nextInt(1, 4);
            if (random.nextInt(5) == 0) {
                String rollback =
                        "POST /v1/config-rollbacks" + TIMEOUT + " {'prefix':'" + layer + "','revision':" + good + "}";
                return new Call(rollback, state -> state.rollbackTo(GOOD), send(node, rollback));
            }
            String number = Integer.toString(random.nextInt(3, 10));
            Map<String, String> changes =
                    switch (random.nextInt(8)) {
                        case 0 -> Map.of("host", number, "port", number);
                        case 1 -> Map.of("port", number);
                        case 2 -> Map.of(ServiceModel.PORT_MAX, number);
                        case 3 -> Map.of("x", number);
                        case 4 -> Map.of(ServiceModel.SHARED, number);
                        case 5 -> Map.of(ServiceModel.SCHEMA, "{'not':{'required':['x','y']}}");
                        case 6 -> Map.of("password", secret);
                        default -> Map.of("password", number);
                    };
            String request = request(changes);
            return new Call(request, state -> changes, send(node, request));
        }

        private String request(Map<String, String> changes) {
            if (changes.containsKey(ServiceModel.PORT_MAX)) {
                return "PUT /v1/config-schemas/" + layer + "port" + TIMEOUT + " {'maximum':"
                        + changes.get(ServiceModel.PORT_MAX) + "}";
            }
            String query = TIMEOUT + "&quorum=" + random.nextInt(1, 4);
            if (changes.size() == 1) {
                String name = changes.keySet().iterator().next();
                return "PUT /v1/config/" + pathOf(name) + query + " " + changes.get(name);
            }
            return changes.keySet().stream()
                    .map(name -> "{'path':'" + pathOf(name) + "','value':" + changes.get(name) + "}")
                    .collect(Collectors.joining(",", "POST /v1/config-releases" + query + " {'changes':[", "]}"));
        }

        private String pathOf(String name) {
            return switch (name) {
                case ServiceModel.SCHEMA -> "shop" + seed + "/_schema";
                case ServiceModel.SHARED -> "application/env" + seed + "/" + name;
                default -> layer + name;
            };
        }
    }

    @Test
    void aHundredChangesOfOneServiceAllSucceedWithFewWastedProposals() {
        long before = succeed(set(1, "orders/_schema", "{'type':'object'}")).revision();

        List<CompletableFuture<Reply>> changes = IntStream.range(0, 100)
                .mapToObj(i -> set(1 + i % 3, "orders/prod/k" + i, "1"))
                .toList();

        long last = changes.stream()
                .mapToLong(change -> succeed(change).revision())
                .max()
                .orElseThrow();
        long proposals = (last - before) / 2;
        assertTrue(proposals <= 150, proposals + " proposals");
    }

    @Test
    void slowChangesSucceedBesideAServiceThatOtherNodesKeepChanging() {
        // Comparing so many entries takes longer than any gap between the writers' commits.
        String entries = IntStream.range(0, 5_000)
                .mapToObj(i -> "{'path':'busy/k" + i + "','value':0}")
                .collect(Collectors.joining(",", " {'changes':[", "]}"));
        String release = "POST /v1/config-releases" + TIMEOUT + entries;
        long good = succeed(send(1, release)).revision();
        var isDone = new AtomicBoolean();
        List<CompletableFuture<Void>> writers = IntStream.range(0, 8)
                .mapToObj(writer -> CompletableFuture.runAsync(
                        () -> {
                            while (!isDone.get()) {
                                succeed(set(2 + writer % 2, "busy/prod/k" + writer, "1"));
                            }
                        },
                        Thread::startVirtualThread))
                .toList();
        try {
            await().until(() -> send(1, "GET /v1/config/busy/prod/k5").join().succeeded());
            for (int round = 0; round < 3; round++) {
                succeed(send(1, "POST /v1/config-rollbacks" + TIMEOUT + " {'prefix':'busy/','revision':" + good + "}"));
            }
            succeed(send(1, "PUT /v1/config-schemas/busy/prod/" + TIMEOUT + " {'type':'integer'}"));
            succeed(set(1, "busy/_schema", "{'type':'object'}"));
            String hosts = Collections.nCopies(2_000, "'host'").toString();
            succeed(set(1, "application/prod/hosts", hosts));
            succeed(send(1, "DELETE /v1/config/application/prod/hosts" + TIMEOUT));
        } finally {
            isDone.set(true);
        }
        writers.forEach(CompletableFuture::join);
    }
}
