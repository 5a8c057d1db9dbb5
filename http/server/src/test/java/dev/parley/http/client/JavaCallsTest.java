package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ClientSettings;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.Registration;
import dev.parley.coordination.process.Kinds;
import dev.parley.coordination.process.ProcessHost;
import dev.parley.coordination.process.kind.InstalledKinds;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** The calls against a real node. No lease expires by itself there, so whatever ends was ended by the client. */
@Execution(ExecutionMode.CONCURRENT)
class JavaCallsTest extends ClientCallsContract {
    private final SingleNode node = SingleNode.start();
    private final TestServer server = listenWithKinds(node);
    private final List<ParleyClient> clients = new ArrayList<>();

    /** The server accepts the specifications of processes, but runs none. */
    static TestServer listenWithKinds(SingleNode node) {
        return TestServer.listen(node.replica(), new ProcessService() {
            @Override
            public Kinds kinds() {
                return InstalledKinds.with(List.of());
            }

            @Override
            public Optional<ProcessHost> host() {
                return Optional.empty();
            }
        });
    }

    @BeforeEach
    void upgrade() {
        node.useNewestFormat();
    }

    @AfterEach
    void close() {
        clients.forEach(ParleyClient::close);
        JavaClientTest.stop(server);
        node.close();
    }

    @Override
    public ParleyClient client() {
        clients.add(ParleyClient.of(ClientSettings.of("127.0.0.1:" + server.port())
                .withName("client-" + (clients.size() + 1))
                .withLockTtl(Duration.ofSeconds(9))));
        return clients.getLast();
    }

    @Override
    public void expireLeases() {
        server.get("/v1/leases").json().findValuesAsString("id").forEach(id -> server.delete("/v1/leases/" + id));
    }

    @Test
    void theElectionShowsThatATaskHasReturned() {
        client().singleton("eu/indexer", term -> {});

        awaitValue(true, () -> server.get("/v1/elections/eu%2Findexer")
                .json()
                .at("/leader/returned")
                .asBoolean(false));
    }

    @Test
    void aScheduleComesDueAndAMistypedOneIsRefused() throws Exception {
        ParleyClient parley = client();
        BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
        assertThrows(ParleyException.class, () -> parley.onSchedule("report", "0 25 * * *", ZoneOffset.UTC, () -> {}));
        parley.onSchedule("report", "*/2 * * * * *", ZoneOffset.ofHours(2), (due, term) -> runs.add(due));

        Instant first = next(runs);
        assertEquals(0, first.getEpochSecond() % 2);
        assertTrue(next(runs).isAfter(first));
    }

    @Test
    void aNewOrChangedScheduleWaitsAndMissedTimesRunOnce() {
        ParleyClient parley = client();
        List<Long> runs = new CopyOnWriteArrayList<>();
        var berlin = ZoneId.of("Europe/Berlin");
        ZonedDateTime last =
                ZonedDateTime.now(berlin).minusDays(40).withDayOfMonth(1).truncatedTo(ChronoUnit.DAYS);
        long due = last.toEpochSecond();
        long next = last.plusYears(1).toEpochSecond();
        BiConsumer<String, String> scheduleUntil = (state, record) -> {
            if (!record.isEmpty()) {
                parley.keys().put("once-per/report", record);
            }
            Registration job = parley.onSchedule(
                    "report",
                    "0 0 1 " + last.getMonthValue() + " *",
                    berlin,
                    (time, term) -> runs.add(time.getEpochSecond()));
            awaitValue(state + " " + next, () -> {
                JsonNode run = lastRun(parley);
                return run.path("state").asString("") + " " + run.path("next").asLong(0);
            });
            job.close();
        };

        scheduleUntil.accept("scheduled", "");
        scheduleUntil.accept("done", "{\"start\":1,\"state\":\"done\",\"next\":" + (next + 1) + "}");
        assertEquals(List.of(), runs);
        scheduleUntil.accept("done", "{\"start\":1,\"state\":\"done\",\"next\":2}");
        assertEquals(List.of(due), runs);
    }

    @Test
    void aNodeRefusesAPreconditionForSeveralPaths() {
        String release = "{\"changes\":[{\"path\":\"a\",\"value\":1},{\"path\":\"b\",\"value\":2}]}";

        assertEquals(
                400,
                server.post("/v1/config-releases", release, "If-None-Match: *").status());
    }

    @Test
    void aCommitSaysThatAnotherSpellingKeepsItsValue() {
        var config = client().config().allowing("other-spelling");
        assertEquals(
                List.of(), config.setClusterWide("orders/prod/db/max-size", 5).warnings());

        assertTrue(config.setClusterWide("orders/prod/db/maxSize", 7)
                .warnings()
                .getFirst()
                .contains("max-size"));
        assertTrue(config.setClusterWide(Map.of("orders/prod/db/maxSize", 8))
                .warnings()
                .getFirst()
                .contains("max-size"));
    }

    @Test
    void aDeletionThatWouldKeepTheValueIsRefused() {
        var config = client().config();
        config.setClusterWide("billing/prod/db/pool", 5);

        ParleyException refusal = assertRefused("doubtful-change", () -> config.delete("billing/prod/db.pool"));
        assertEquals(Optional.of("stray-path"), refusal.doubt());
        assertEquals(List.of(), config.delete("billing/prod/db/pool").warnings());
    }

    @Test
    void aRefusalNamesEveryValueThatBreaksTheSchema() {
        server.put("/v1/config-schemas/limits/", "{\"type\":\"integer\"}");

        ParleyException refusal = assertRefused(
                "rejected", () -> client().config().setClusterWide(Map.of("limits/a", "x", "limits/b", "y")));

        assertEquals(2, refusal.violations().size());
        assertTrue(refusal.violations().stream().allMatch(String.valueOf(refusal.getMessage())::contains));
    }
}
