package dev.parley.http.cli.lock;

import dev.parley.client.failover.LockWaiter;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.lease.SignalCleanup;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.HostName;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.time.Duration;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The flags and the request with which a command acquires a lock, a semaphore's permit or a leadership. */
public final class LockAcquisition {
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    @Option(
            names = "--ttl",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "The lease's time to live, from 10s to 24h. If this machine fails, other clients wait up to"
                    + " this long to take over. Default: 30s")
    private @Nullable String ttl;

    @Option(
            names = "--wait",
            converter = OneLine.class,
            paramLabel = "<duration>",
            description = "Stop waiting after this time, and exit with 1. Default: wait indefinitely.")
    private String wait = "";

    /** The name under which others see this process as a holder or a candidate. */
    public static String processName() {
        return HostName.read().orElse("parley") + "/" + ProcessHandle.current().pid();
    }

    public Duration ttl() {
        Duration parsed = LeaseKeeper.duration("--ttl", ttl == null ? "30s" : ttl);
        if (parsed.toSeconds() < 10 || parsed.toHours() > 24) {
            throw new CommandFailure(ExitCode.USAGE, "--ttl must be from 10s to 24h, but was " + ttl);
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
        return acquire(endpoint, terminal, Claim.ofLock(name, limit), lease, LockWaiter::acquire);
    }

    /** Like {@link #lock}, and keeps the grant alive. */
    public HeldGrant hold(Endpoint endpoint, Terminal terminal, String name, @Nullable Long limit) {
        return hold(endpoint, terminal, Claim.ofLock(name, limit));
    }

    HeldGrant hold(Endpoint endpoint, Terminal terminal, Claim claim) {
        return new HeldGrant(terminal, acquire(endpoint, terminal, claim, "", LockWaiter::hold), ttl());
    }

    /** @param kind lock, semaphore or election */
    record Claim(String kind, String name, ObjectNode request) {
        static Claim ofLock(String name, @Nullable Long limit) {
            ObjectNode request = Endpoint.JSON.createObjectNode().put("owner", processName());
            return limit == null
                    ? new Claim("lock", name, request)
                    : new Claim("semaphore", name, request.put("limit", limit));
        }

        String subject() {
            return "the " + kind + " " + name;
        }
    }

    @SuppressWarnings("try") // The notice and the cleanup only need to be closed.
    <T> T acquire(
            Endpoint endpoint,
            Terminal terminal,
            Claim claim,
            String lease,
            BiFunction<LockWaiter, Duration, T> operation) {
        if (!lease.isEmpty() && ttl != null) {
            throw new CommandFailure(ExitCode.USAGE, "--ttl and --lease cannot be combined");
        }
        ObjectNode request =
                lease.isEmpty() ? claim.request() : claim.request().deepCopy().put("lease", lease);
        var waiter = new LockWaiter(
                endpoint.failover(terminal),
                claim.kind(),
                claim.name(),
                request,
                ttl(),
                RequestTimeouts.onePass(RESPONSE_TIMEOUT));
        Duration timeout = wait.isEmpty() ? FOREVER : LeaseKeeper.duration("--wait", wait);
        String question = wait.isEmpty() ? "" : "whether " + claim.subject() + " is free";
        try (var notice = WaitNotice.start(terminal, claim.subject());
                var cleanup = new SignalCleanup(waiter::withdraw)) {
            return operation.apply(waiter, timeout);
        } catch (RequestFailure refused) {
            CommandFailure failure = FailureMessages.of(refused);
            String others = claim.kind().equals("election") ? "another candidate leads " : "another client holds ";
            throw refused.is("lock-held")
                    ? failure.withMessage(others + claim.subject())
                    : failure.whileAsking(question);
        } catch (CommandFailure local) {
            throw local.whileAsking(question);
        }
    }
}
