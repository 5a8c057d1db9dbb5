package dev.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class CronTimetableTest {
    private static final JobCalendar.Schedule SCHEDULE = new JobCalendar.Schedule("report", "@daily", ZoneOffset.UTC);
    private static final Instant START = Instant.ofEpochSecond(60);
    private static final FakeNode.Answer NOTHING_DUE = FakeNode.of(200, "{\"now\":70,\"due\":null,\"next\":120}");

    private final InMemoryParley elsewhere = new InMemoryParley();
    private final HeldLock term = elsewhere.client().locks().lead("report", "", Duration.ZERO);
    private final List<Nodes> connected = new ArrayList<>();

    @AfterEach
    void close() {
        elsewhere.close();
        connected.forEach(nodes -> nodes.resources().close());
    }

    private CronTimetable timetable(String... endpoints) {
        var settings = SettingsValues.of(endpoints);
        connected.add(new Nodes(settings, new HttpClientTransport(settings), Map.of()));
        return new CronTimetable(connected.getLast(), new NodeCalendar(), SCHEDULE);
    }

    private static RunClaims.Reading noRecord() {
        return new RunClaims.Reading(START, 0, NodeReply.JSON.createObjectNode());
    }

    @Test
    void oneUpgradedNodeIsEnough() {
        try (var old = FakeNode.start(FakeNode.problem(404, "no-such-route"));
                var upgraded = FakeNode.start(NOTHING_DUE)) {
            timetable(old.url(), old.url(), upgraded.url()).check();

            assertEquals(List.of("GET /v1/calendar?schedule=%40daily&zone=Z"), upgraded.requests());
        }
    }

    @Test
    void oldNodesFailTheCallButAreAnOutageForARunningJob() {
        try (var old = FakeNode.start(FakeNode.problem(404, "no-such-route"))) {
            CronTimetable timetable = timetable(old.url(), old.url());
            var claims = new RunClaims(timetable.nodes(), "report");

            ParleyException refusal = assertThrows(ParleyException.class, timetable::check);
            assertTrue(refusal.toString().contains("the nodes are too old"), refusal::toString);
            assertFalse(refusal.isUnavailable());
            assertTrue(assertThrows(ParleyException.class, () -> timetable.turn(claims, noRecord(), term))
                    .isUnavailable());
        }
    }

    @Test
    void aClaimWithAnUnknownOutcomeIsStillDueForItsInstanceAlone() {
        var written = new AtomicReference<>(NodeReply.JSON.createObjectNode());
        FakeNode.Answer lostResponse = exchange -> {
            written.set((ObjectNode) NodeReply.parsed(exchange.getRequestBody().readAllBytes()));
            exchange.close();
        };
        try (var node = FakeNode.start(lostResponse, FakeNode.problem(401, "unauthenticated"), NOTHING_DUE)) {
            CronTimetable timetable = timetable(node.url());
            var claims = new RunClaims(timetable.nodes(), "report");
            assertThrows(
                    ParleyException.class,
                    () -> claims.claim(noRecord(), START, Optional.of(START.plusSeconds(60)), term));
            var stored = new RunClaims.Reading(START, 7, written.get());

            assertEquals(
                    Optional.of(START), timetable.turn(claims, stored, term).due());
            assertEquals(
                    Optional.empty(),
                    timetable
                            .turn(new RunClaims(timetable.nodes(), "report"), stored, term)
                            .due());
        }
    }
}
