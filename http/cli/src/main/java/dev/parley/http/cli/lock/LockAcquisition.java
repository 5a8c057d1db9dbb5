package dev.parley.http.cli.lock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.http.cli.client.AskingCommand;
import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.HostName;
import dev.parley.http.cli.console.OneLine;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.output.WaitNotice;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags and the request with which a command acquires a lock, a semaphore's permit or a leadership. */
public final class LockAcquisition {
    /** The longest time that a node lets one request wait. */
    private static final Duration ROUND = Duration.ofMinutes(5);

    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    @Option(
            names = "--ttl",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "How long others wait when this machine fails, 10s to 24h. Default: 30s")
    private @Nullable String ttl;

    @Option(
            names = "--wait",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "Gives up after this long, with exit code 1. By default, the command waits for its turn.")
    private String wait = "";

    /** The name under which others see this process as a holder or a candidate. */
    public static String processName() {
        return HostName.read().orElse("parley") + "/" + ProcessHandle.current().pid();
    }

    public Duration ttl() {
        Duration parsed = LeaseKeeper.duration("--ttl", ttl == null ? "30s" : ttl);
        if (parsed.toSeconds() < 10 || parsed.toHours() > 24) {
            throw new CommandFailure(ExitCode.USAGE, "--ttl must be from 10s to 24h, was " + ttl);
        }
        return parsed;
    }

    /**
     * Acquires a lock or one permit of a semaphore, and returns the grant.
     *
     * @param limit the semaphore's number of permits, or null for a lock
     * @param lease an existing lease, or empty for a new one
     */
    public JsonNode lock(Endpoint endpoint, Terminal terminal, String name, @Nullable Long limit, String lease) {
        ObjectNode request = Endpoint.JSON.createObjectNode().put("owner", processName());
        if (limit != null) {
            request.put("limit", limit);
        }
        return acquire(endpoint, terminal, limit == null ? "lock" : "semaphore", name, request, lease);
    }

    /** @param kind lock, semaphore or election */
    @SuppressWarnings("try") // The notice only needs to be closed.
    JsonNode acquire(Endpoint endpoint, Terminal terminal, String kind, String name, ObjectNode request, String lease) {
        if (lease.isEmpty()) {
            request.put("ttl", ttl().toMillis() + "ms");
        } else if (ttl == null) {
            request.put("lease", lease);
        } else {
            throw new CommandFailure(ExitCode.USAGE, "--ttl and --lease exclude each other");
        }
        Duration timeout = wait.isEmpty() ? FOREVER : LeaseKeeper.duration("--wait", wait);
        String path = "/v1/" + kind + "s/" + Endpoint.encodeName(name);
        long began = System.nanoTime();
        while (true) {
            Duration left = timeout.minusNanos(System.nanoTime() - began);
            Duration round = left.isNegative() ? Duration.ZERO : left.compareTo(ROUND) < 0 ? left : ROUND;
            byte[] body =
                    request.put("wait", round.toMillis() + "ms").toString().getBytes(StandardCharsets.UTF_8);
            try (var notice = WaitNotice.start(terminal, "the " + kind + " " + name)) {
                return endpoint.ask(terminal, "POST", path, body, AskingCommand.JSON, round.plus(RESPONSE_TIMEOUT))
                        .json();
            } catch (CommandFailure refused) {
                if (!refused.problem().path("type").asText().endsWith("lock-held")) {
                    throw refused;
                }
                if (left.compareTo(ROUND) <= 0) {
                    throw refused.withMessage(
                            kind.equals("election")
                                    ? "another candidate leads the election " + name
                                    : "others hold the " + kind + " " + name);
                }
            }
        }
    }
}
