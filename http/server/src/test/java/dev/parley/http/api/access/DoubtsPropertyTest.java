package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.config.RandomChange;
import dev.parley.http.api.config.RandomChange.Verdict;
import dev.parley.http.message.Percent;
import dev.parley.http.server.HttpReply;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Either every service gets its old values with exactly the intended change, or the change is refused, nothing differs, and it succeeds with
 * {@code allow}. Set the system properties {@code doubts.seed} and {@code doubts.steps} to try other or more changes.
 */
@Tag("slow")
@Tag("shift-6")
final class DoubtsPropertyTest {
    private enum Way {
        ENTRY,
        RELEASE,
        ROLLOUT,
        REVIEW,
        PLAN,
        DRY_RUN,
        DRY_RUN_OF_ROLLOUT
    }

    private final EnforcedServer server = new EnforcedServer();
    private final String author = server.user("dora", "read config *", "write config *");

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void aChangeDoesWhatItsAuthorMeantOrIsRefused() {
        long seed = Long.getLong("doubts.seed", 1);
        var random = new Random(seed);
        Set<Verdict> seen = EnumSet.of(Verdict.GAINS_VALUES, Verdict.UNDECIDED);
        for (int step = 0; step < Integer.getInteger("doubts.steps", 350); step++) {
            RandomChange change = RandomChange.of(random);
            Way way = Way.values()[step % Way.values().length];
            server.done("POST /v1/config-releases?allow=" + RandomChange.ALLOW + " "
                    + change.setUp(stored().propertyNames()));
            JsonNode entries = stored();
            var before = RandomChange.read(target -> server.done("GET " + target));
            String context = "seed %d, step %d, %s: %s".formatted(seed, step, way, change);

            HttpReply first = write(way, change, "");
            boolean isRefused = first.status() / 100 != 2;
            if (isRefused) {
                assertEquals("doubtful-change", first.problem(), () -> first.body() + context);
                assertEquals(entries, stored(), context);
                HttpReply second = write(way, change, RandomChange.ALLOW);
                assertEquals(2, second.status() / 100, () -> second.body() + context);
            }

            Verdict verdict = change.judge(before, RandomChange.read(target -> server.done("GET " + target)));
            assertTrue(verdict.accepts(isRefused), () -> verdict + ", but " + first.body() + "\n" + context);
            seen.add(verdict);
        }
        assertEquals(EnumSet.allOf(Verdict.class), seen);
    }

    private JsonNode stored() {
        return server.done("GET /v1/config");
    }

    /** Carries the change through to its end, unless it is refused, and returns the first response. */
    private HttpReply write(Way way, RandomChange change, String allowed) {
        ObjectNode release = JsonNodeFactory.instance.objectNode();
        ObjectNode item = release.putArray("changes").addObject().put("path", change.path());
        change.value().ifPresentOrElse(value -> item.set("value", value), () -> item.put("delete", true));
        ObjectNode rollout = release.deepCopy();
        rollout.putArray("stages").addObject().put("percent", 50).put("for", "1h");
        String allow = "?allow=" + allowed;
        String entry = "/v1/config/" + Percent.encode(change.path()) + allow;
        HttpReply reply = server.send(
                switch (way) {
                    case ENTRY ->
                        change.value()
                                .map(value -> "PUT " + entry + " " + value)
                                .orElse("DELETE " + entry);
                    case RELEASE -> "POST /v1/config-releases" + allow + " " + release;
                    case ROLLOUT -> "POST /v1/config-rollouts" + allow + " " + rollout;
                    case REVIEW -> "POST /v1/config-reviews" + allow + " " + release;
                    case PLAN -> "POST /v1/config-plans" + allow + " " + release;
                    case DRY_RUN -> "POST /v1/config-releases" + allow + "&dry_run=true " + release;
                    case DRY_RUN_OF_ROLLOUT -> "POST /v1/config-rollouts" + allow + "&dry_run=true " + rollout;
                },
                author);
        if (reply.status() / 100 == 2) {
            switch (way) {
                case ENTRY, RELEASE -> {}
                case ROLLOUT ->
                    server.done("POST /v1/config-rollouts/"
                            + reply.json().path("id").asString() + ":finish");
                case REVIEW ->
                    server.done(
                            "POST /v1/config-reviews/" + reply.json().path("id").asString() + ":approve");
                case PLAN, DRY_RUN, DRY_RUN_OF_ROLLOUT ->
                    server.done("POST /v1/config-releases" + allow + " " + release);
            }
        }
        return reply;
    }
}
