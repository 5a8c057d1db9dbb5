package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Key;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Another node's change comes between the computation of Dora's change and its submission. JSON is written with single quotes. */
final class OvertakenChangeTest {
    private static final String LAYER = "/v1/config/orders/prod/";
    private static final String KEY = "Idempotency-Key: once";

    private final OvertakenServer nodes = new OvertakenServer();
    private final EnforcedServer server = nodes.server();

    /** A rollback needs no permission to read. */
    private final String dora = server.user("dora", "write config orders/*");

    @AfterEach
    void stop() {
        nodes.close();
    }

    private long set(String entry, int value) {
        return server.done("PUT " + LAYER + entry + " " + value)
                .path("revision")
                .asLong();
    }

    private HttpReply rollBack(long revision) {
        HttpReply reply = server.server()
                .post(
                        "/v1/config-rollbacks?timeout=15s",
                        "{\"prefix\":\"orders/prod/\",\"revision\":" + revision + "}",
                        dora,
                        KEY);
        assertEquals(200, reply.status(), reply::body);
        return reply;
    }

    private void assertLayer(String expected) {
        assertEquals(
                expected.replace('\'', '"'),
                server.done("GET /v1/config?prefix=orders/prod/&relative=true").toString());
    }

    private void assertRepetitionChangesNothing(HttpReply first, long revision) {
        long later = set("host", 9);
        HttpReply repeated = rollBack(revision);
        assertEquals(Optional.of("true"), repeated.header("Idempotent-Replay"));
        assertEquals(first.revision(), repeated.revision());
        assertEquals(later, server.server().get(LAYER + "host", server.root()).revision());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRollbackRevertsTheWholeReleaseThatOvertookIt(int hostBefore) {
        set("host", 1);
        long good = set("port", 1);
        set("host", hostBefore);
        nodes.overtakeWith(
                "POST /v1/config-releases {'changes':[{'path':'orders/prod/host','value':3},{'path':'orders/prod/port','value':3}]}");

        HttpReply first = rollBack(good);

        assertLayer("{'host':1,'port':1}");
        assertRepetitionChangesNothing(first, good);
    }

    @Test
    void anEmptyRollbackRecordsItsKeyWithoutARevision() {
        long good = set("host", 1);

        HttpReply first = rollBack(good);

        assertEquals(good, first.revision());
        assertRepetitionChangesNothing(first, good);
    }

    @ParameterizedTest
    @CsvSource({"orders/, string, 422", "orders/, integer, 201", "other/, string, 201"})
    void aValueIsCheckedAgainstTheSchemaThatOvertookIt(String prefix, String type, int status) {
        nodes.overtakeWith("PUT /v1/config-schemas/" + prefix + " {'type':'" + type + "'}");
        assertEquals(
                status,
                server.send("PUT /v1/config/orders/max?timeout=15s 1", dora).status());
    }

    @Test
    void aRepeatedChangeGetsItsFirstAnswerDespiteANewSchema() {
        assertEquals(201, server.server().put(LAYER + "host", "1", dora, KEY).status());
        server.done("PUT /v1/config-schemas/orders/?force=true false");
        assertEquals(201, server.server().put(LAYER + "host", "1", dora, KEY).status());
    }

    @Test
    void aChangeThatGetsNoTurnIsRefusedAndChangesNothing() {
        long before =
                server.done("PUT /v1/config/orders/_schema {}").path("revision").asLong();
        ChangeFootprint orders = ChangeFootprint.ofSchema(Key.of("orders/"));
        var reserve = new ReservationCommand.ReserveTurn(
                1, List.copyOf(orders.reads()), List.copyOf(orders.invalidates()), 600_000, 600_000);
        nodes.replica().submit(Submission.of(reserve), Duration.ofMinutes(1));

        HttpReply refused = server.send("PUT " + LAYER + "host?timeout=300ms 1", dora);

        assertEquals("timed-out", refused.problem());
        assertEquals(
                before + 2,
                server.done("PUT /v1/config/billing/prod/host 1")
                        .path("revision")
                        .asLong());
        assertLayer("{}");
    }
}
