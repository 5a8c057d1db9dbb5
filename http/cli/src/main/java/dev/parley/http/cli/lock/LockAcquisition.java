package dev.parley.http.cli.lock;

import dev.parley.client.failover.LockWaiter;
import dev.parley.client.failover.RequestFailure;
import dev.parley.client.failover.RequestTimeouts;
import dev.parley.http.cli.lease.LeaseKeeper;
import dev.parley.http.cli.lease.SignalCleanup;
import dev.parley.http.cli.shared.client.CommandFences;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.FailureMessages;
import dev.parley.http.cli.shared.output.WaitNotice;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.HostName;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.store.command.Submission.Fence;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The flags and the request with which a command acquires a lock, a semaphore's permit or a leadership. */
public final class LockAcquisition {
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
    private static final String HELD_AS = "held_as";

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

        Claim under(String lease) {
            return new Claim(kind, name, request.deepCopy().put("lease", lease));
        }

        /** How many can hold the name at once. */
        long limit() {
            return request.path("limit").asLong(1);
        }

        String subject() {
            return "the " + kind + " " + name;
        }

        /** @param heldAs the kind that the node has named, or empty */
        String awaited(String heldAs) {
            return isOwnKind(heldAs) ? subject() : subject() + ", whose name is held as " + withArticle(heldAs);
        }

        String refusal(String heldAs) {
            if (!isOwnKind(heldAs)) {
                return subject() + " is not free, because its name is held as " + withArticle(heldAs);
            }
            return (kind.equals("election") ? "another candidate leads " : "another client holds ") + subject();
        }

        private boolean isOwnKind(String heldAs) {
            return heldAs.isEmpty() || heldAs.equals(kind);
        }

        private static String withArticle(String kind) {
            return kind.equals("election") ? "an election, such as a library's singleton or job" : "a " + kind;
        }
    }

    <T> T acquire(
            Endpoint endpoint,
            Terminal terminal,
            Claim claim,
            String lease,
            BiFunction<LockWaiter, Duration, T> operation) {
        if (!lease.isEmpty() && ttl != null) {
            throw new CommandFailure(ExitCode.USAGE, "--ttl and --lease cannot be combined");
        }
        Claim leased = lease.isEmpty() ? claim : claim.under(lease);
        Duration timeout = wait.isEmpty() ? FOREVER : LeaseKeeper.duration("--wait", wait);
        try {
            var outer = new OuterGrants(endpoint.fences().inherited(terminal, claim.name()));
            List<Fence> fences = concat(endpoint.fences().given(), outer.ofProcess());
            List<Fence> blocking = outer.blocking(claim.kind(), claim.limit());
            if (!blocking.isEmpty() && timeout.isPositive()) {
                // Only the node knows whether the outer lock is still held: this command may have outlived it.
                try {
                    return attempt(endpoint, terminal, leased, concat(fences, blocking), Duration.ZERO, operation);
                } catch (CommandFailure failure) {
                    requireNoSelfWait(claim, blocking, failure);
                }
            }
            return attempt(endpoint, terminal, leased, fences, timeout, operation);
        } catch (CommandFailure failure) {
            throw failure.whileAsking(wait.isEmpty() ? "" : "whether " + claim.subject() + " is free");
        }
    }

    private static List<Fence> concat(List<Fence> first, List<Fence> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** Returns if an ordinary wait can succeed, because the outer lock was lost or is not what excludes the claim. */
    private static void requireNoSelfWait(Claim claim, List<Fence> blocking, CommandFailure failure) {
        if (failure.type().equals("fenced")) {
            return;
        }
        if (!failure.type().equals("lock-held")) {
            throw failure;
        }
        String heldAs = failure.problem().path(HELD_AS).asString(claim.kind());
        for (Fence outer : blocking) {
            if (outer.kind().equals(heldAs)) {
                throw failure.withMessage("this command runs under a parley lock that already holds the " + outer.kind()
                                + " " + outer.name() + ", so it would wait for itself")
                        .withAdvice("Run the inner program without a lock, or use another name for the inner lock.");
            }
        }
    }

    @SuppressWarnings("try") // The notice and the cleanup only need to be closed.
    private <T> T attempt(
            Endpoint endpoint,
            Terminal terminal,
            Claim claim,
            List<Fence> fences,
            Duration timeout,
            BiFunction<LockWaiter, Duration, T> operation) {
        LockWaiter waiter = new LockWaiter(
                        endpoint.failover(terminal),
                        claim.kind(),
                        claim.name(),
                        claim.request(),
                        ttl(),
                        RequestTimeouts.onePass(RESPONSE_TIMEOUT))
                .fencedBy(CommandFences.header(fences));
        try (var notice = WaitNotice.start(terminal, () -> claim.awaited(waiter.heldAs()));
                var cleanup = new SignalCleanup(waiter::withdraw)) {
            return operation.apply(waiter, timeout);
        } catch (RequestFailure refused) {
            CommandFailure failure = FailureMessages.of(refused);
            throw refused.is("lock-held")
                    ? failure.withMessage(
                            claim.refusal(failure.problem().path(HELD_AS).asString("")))
                    : endpoint.fences().explain(failure, fences);
        }
    }
}
