package dev.parley.http.cli.lease;

import dev.parley.client.failover.ClientRequest;
import dev.parley.client.failover.LeaseRenewer;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.RetryRules;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.message.Percent;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Keeps a key for as long as {@code kv put --keep-alive} runs. If the key's lease expires during an outage, the key is written again,
 * unless somebody has revoked the lease, or has deleted or replaced the key.
 */
public final class ServiceRegistration {
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

    private final Endpoint endpoint;
    private final Terminal terminal;
    private final String key;
    private final byte[] value;
    private final Duration ttl;

    /** @param sentNanos a time before the lease began */
    private record Written(NodeAnswer answer, long sentNanos) {}

    public ServiceRegistration(Endpoint endpoint, Terminal terminal, String key, byte[] value, Duration ttl) {
        this.endpoint = endpoint;
        this.terminal = terminal;
        this.key = key;
        this.value = value;
        this.ttl = ttl;
    }

    /**
     * Writes the key, and keeps it until the command is stopped.
     *
     * @param headers the content type and the preconditions of the first write
     */
    public void keep(Map<String, String> headers, Consumer<NodeAnswer> onRegistered) {
        long sent = System.nanoTime();
        boolean expired = keepUntilExpiry(new Written(put(headers), sent), onRegistered);
        while (expired) {
            expired = keepUntilExpiry(restore(headers), answer -> terminal.err()
                    .println("parley: " + key + " had expired, and is registered again"));
        }
    }

    /** Returns false if the command was stopped. */
    @SuppressWarnings("try") // The cleanup only needs to be closed.
    private boolean keepUntilExpiry(Written written, Consumer<NodeAnswer> onRegistered) {
        JsonNode put = written.answer().json();
        var renewer =
                new LeaseRenewer(endpoint.failover(terminal), put.path("lease").asString(""), ttl, "");
        renewer.renewedAt(written.sentNanos());
        var keeper = new LeaseKeeper(terminal, renewer, ttl);
        try (var cleanup = new SignalCleanup(keeper::revoke)) {
            onRegistered.accept(written.answer());
            keeper.keepAlive();
            return false;
        } catch (CommandFailure failure) {
            if (failure.status() != 404 || renewer.overdue().isNegative()) {
                throw failure;
            }
            renewer.stop();
            if (wasRemovedOnPurpose(put.path("revision").asLong(0), renewer)) {
                throw notRestored();
            }
            return true;
        } finally {
            keeper.revoke();
        }
    }

    /** An expiry leaves one deletion in the key's history, without an author, and not before the lease was due to expire. */
    private boolean wasRemovedOnPurpose(long revision, LeaseRenewer renewer) {
        NodeAnswer history;
        try {
            history = untilServed(
                    () -> endpoint.get(terminal, "/v1/history/" + Percent.encode(key) + "?keys_only&limit=2"));
        } catch (CommandFailure failure) {
            if (failure.status() == 403) {
                return false; // The precondition of the next write still protects a replacement.
            }
            throw failure;
        }
        Duration ageMax = renewer.overdue().plus(CLOCK_TOLERANCE);
        return history.json()
                .path("items")
                .valueStream()
                .filter(change -> change.path("revision").asLong(0) > revision)
                .anyMatch(change -> change.path("type").asString("").equals("put")
                        || change.has("author")
                        || age(change, history).compareTo(ageMax) > 0);
    }

    /** Uses only the cluster's clocks, because this machine's clock may differ from them. */
    private static Duration age(JsonNode change, NodeAnswer history) {
        try {
            Instant now = Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(
                    history.header("Date").orElse("")));
            return Duration.between(Instant.parse(change.path("at").asString("")), now);
        } catch (DateTimeException undated) {
            return Duration.ZERO;
        }
    }

    private Written restore(Map<String, String> firstHeaders) {
        Map<String, String> headers = new HashMap<>(firstHeaders);
        headers.remove("If-Match");
        headers.put("If-None-Match", "*");
        headers.put(ClientRequest.IDEMPOTENCY_KEY, RetryRules.newIdempotencyKey());
        long sent = System.nanoTime();
        try {
            return new Written(untilServed(() -> put(headers)), sent);
        } catch (CommandFailure failure) {
            throw failure.status() == 412 ? notRestored() : failure;
        }
    }

    private CommandFailure notRestored() {
        return new CommandFailure(
                ExitCode.FAILED,
                key + " was not registered again, because its lease was revoked or the key was deleted or replaced");
    }

    private NodeAnswer put(Map<String, String> headers) {
        return endpoint.ask(
                terminal, "PUT", "/v1/kv/" + Percent.encode(key) + "?ttl=" + ttl.toMillis() + "ms", value, headers);
    }

    private static NodeAnswer untilServed(Supplier<NodeAnswer> request) {
        while (true) {
            try {
                return request.get();
            } catch (CommandFailure failure) {
                boolean isTemporary = failure.exitCode() == ExitCode.UNAVAILABLE || failure.status() == 429;
                if (!isTemporary || Thread.currentThread().isInterrupted()) {
                    throw failure;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }
}
