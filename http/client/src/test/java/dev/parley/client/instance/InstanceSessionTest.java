package dev.parley.client.instance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.bind.VerbatimJson;
import dev.parley.client.failover.ClientRequest;
import dev.parley.client.instance.ConfigVersion.Origin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The requests of a session whose nodes are of different versions. Each poll that does not wait gets the node's current reply. */
@Timeout(60)
class InstanceSessionTest {
    private record Config(long revision, Map<String, String> layers) implements InstanceConfig {}

    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private volatile PollReply<Config> current;
    private volatile boolean isDown;
    private InstanceSession<Config> session;

    private final class ScriptedNode implements InstanceSource<Config> {
        @Override
        public PollReply<Config> poll(PollRequest request) {
            if (isDown) {
                throw new IllegalStateException("down");
            }
            Map<String, String> headers = request.to("/").headers();
            if (request.hold().isZero() && !headers.get("Parley-Verdict").equals("trying")) {
                requests.add(headers.get("Parley-Verdict") + " " + request.etag()
                        + Optional.ofNullable(headers.get("Parley-Running"))
                                .map(" running "::concat)
                                .orElse(""));
            }
            long deadline = System.nanoTime() + request.hold().toNanos();
            while (current.etag().equals(request.etag()) && System.nanoTime() - deadline < 0) {
                try {
                    Thread.sleep(5);
                } catch (InterruptedException cancelled) {
                    throw new IllegalStateException(cancelled);
                }
            }
            PollReply<Config> now = current;
            return now.etag().equals(request.etag())
                    ? new PollReply<>(now.etag(), now.isLegacy(), now.isStable(), now.rollouts(), Optional.empty())
                    : now;
        }

        @Override
        public Config readStable() {
            return new Config(99, Map.of("app/", "stable"));
        }

        @Override
        public JsonNode report(ClientRequest request) {
            JsonNode body = VerbatimJson.parse(request.body());
            String status = body.path("status").asString();
            String subject = body.has("rollout") ? "#" + body.path("rollout").asString() : "ack";
            if (!status.equals("trying")) {
                requests.add(status + " " + subject);
            }
            return json("{\"state\":\"running\",\"interval_ms\":60000}");
        }

        @Override
        public Duration failed(RuntimeException failure) {
            return Duration.ofMillis(10);
        }

        @Override
        public void recovered() {}
    }

    private static JsonNode json(String text) {
        return VerbatimJson.parse(text.getBytes(UTF_8));
    }

    private static PollReply<Config> legacy(long revision, Long... rollouts) {
        return PollReply.<Config>legacy("old" + revision, Set.of(rollouts))
                .with(new Config(revision, Map.of("app/", "v" + revision)));
    }

    private static PollReply<Config> polled(long revision, boolean isStable) {
        var config = new Config(revision, Map.of("app/", "v" + revision));
        return new PollReply<>("new" + revision, false, isStable, Set.of(), Optional.of(config));
    }

    private void start(String inherited) {
        var setup = new InstanceSession.Setup("web-1", Duration.ofMinutes(1), Map.of(), json(inherited));
        session = new InstanceSession<>(new ScriptedNode(), setup, () -> {});
        session.start("test", true);
    }

    @AfterEach
    void stop() {
        session.close(Duration.ZERO);
    }

    private ConfigVersion offered() throws InterruptedException {
        session.await(session::hasOffer, InstanceSession.FOREVER);
        return session.take().orElseThrow().version();
    }

    private ConfigVersion runWell() throws InterruptedException {
        ConfigVersion version = offered();
        session.accepted(version);
        session.checked(version, true);
        return version;
    }

    private void expect(String... expected) throws InterruptedException {
        for (String request : expected) {
            assertEquals(request, requests.poll(30, TimeUnit.SECONDS));
        }
    }

    @Test
    void anEarlyFailureSparesTheRunningRolloutAndSendsNoAckThatWouldStopIt() throws InterruptedException {
        current = legacy(7, 7L);
        start("[]");
        ConfigVersion first = runWell();
        expect("healthy #7", "applied ack");
        current = legacy(8, 7L, 8L);
        session.checked(first, false);

        session.rejected(offered(), "failed");

        expect("rejected #8");
        assertEquals(Origin.SUBSTITUTE, offered().origin);
        assertTrue(requests.stream().allMatch("rejected #8"::equals), requests::toString);
    }

    @Test
    void anUndeliveredRejectionIsSentByTheNextProcess() throws InterruptedException {
        current = polled(5, true);
        start("[]");
        runWell();
        expect("healthy new5 running new5");
        current = polled(7, false);
        ConfigVersion bad = offered();
        isDown = true;
        session.rejected(bad, "failed");
        assertFalse(session.close(Duration.ofMillis(50)));

        String stored = session.undelivered().toString();
        current = polled(8, true);
        requests.clear();
        isDown = false;
        start(stored);

        expect("rejected new7 running new5");
        assertTrue(offered().isStable());
        assertTrue(session.undelivered().isEmpty());
    }

    @Test
    void aRejectionThatVersion1StoredIsSentToo() throws InterruptedException {
        current = polled(8, true);

        start("{\"7\":\"exit code 3\"}");

        expect("rejected #7");
        assertTrue(offered().isStable());
    }
}
