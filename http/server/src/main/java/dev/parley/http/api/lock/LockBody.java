package dev.parley.http.api.lock;

import dev.parley.http.message.JsonObject;
import dev.parley.http.message.LeaseIds;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.LockCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import java.time.Duration;
import java.util.List;

/**
 * Reads what somebody asks of a lock from JSON.
 *
 * @param patience how long the request waits for it
 */
record LockBody(LockCommand.Acquire command, Duration patience) {
    static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final List<String> LOCK_FIELDS = List.of("owner", "lease", "ttl", "wait", "mode");
    private static final List<String> SEMAPHORE_FIELDS = List.of("owner", "lease", "ttl", "wait", "permits", "limit");
    private static final List<String> ELECTION_FIELDS =
            List.of("candidate", "lease", "ttl", "wait", "value", "value_base64");

    private record Share(int permits, int limit) {
        static final Share ALL = new Share(Limits.PERMITS_MAX, Limits.PERMITS_MAX);
    }

    static LockBody of(LockName name, JsonObject body) {
        body.only(
                switch (name.kind()) {
                    case LOCK -> LOCK_FIELDS;
                    case SEMAPHORE -> SEMAPHORE_FIELDS;
                    case ELECTION -> ELECTION_FIELDS;
                });
        boolean election = name.kind() == LockName.Kind.ELECTION;
        String owner = owner(body, election ? "candidate" : "owner");
        LeaseChoice lease = lease(body);
        Duration wait = body.duration("wait", Duration.ZERO, WAIT_MAX).orElse(Duration.ZERO);
        Share share =
                switch (name.kind()) {
                    case LOCK -> mode(body);
                    case SEMAPHORE -> permits(body);
                    case ELECTION -> Share.ALL;
                };
        Bytes value = election && (body.has("value") || body.has("value_base64")) ? value(body) : Bytes.EMPTY;
        return new LockBody(
                new LockCommand.Acquire(name, owner, lease, share.permits(), share.limit(), value, wait.isPositive()),
                wait);
    }

    private static String owner(JsonObject body, String field) {
        String owner = body.requiredText(field);
        if (owner.isEmpty() || owner.length() > Limits.OWNER_CHARS_MAX || owner.indexOf('\0') >= 0) {
            throw Problem.field(
                    body.pointer(field),
                    field + " must be 1 to " + Limits.OWNER_CHARS_MAX
                            + " characters long, and must not contain a NUL character.");
        }
        return owner;
    }

    private static LeaseChoice lease(JsonObject body) {
        if (body.has("lease") == body.has("ttl")) {
            throw Problem.field(body.pointer("lease"), "Specify either lease or ttl, but not both.");
        }
        if (body.has("lease")) {
            String id = body.requiredText("lease");
            if (id.isEmpty()) {
                throw Problem.field(body.pointer("lease"), "The lease id must not be empty.");
            }
            return new LeaseChoice.Existing(LeaseIds.idOf(id));
        }
        return new LeaseChoice.Own(
                body.duration("ttl", Limits.LEASE_TTL_MIN, Limits.LEASE_TTL_MAX).orElseThrow());
    }

    private static Share mode(JsonObject body) {
        String mode = body.text("mode").orElse("exclusive");
        return switch (mode) {
            case "exclusive" -> Share.ALL;
            case "shared" -> new Share(1, Limits.PERMITS_MAX);
            default -> throw Problem.field(body.pointer("mode"), "mode must be exclusive or shared.");
        };
    }

    private static Share permits(JsonObject body) {
        int limit = body.number("limit", 1, Limits.PERMITS_MAX)
                .orElseThrow(() -> body.missing("limit"))
                .intValue();
        return new Share(body.number("permits", 1, limit).orElse(1L).intValue(), limit);
    }

    static Bytes value(JsonObject body) {
        return bounded(body.value(), body.pointer("value"));
    }

    static Bytes bounded(Bytes value, String field) {
        if (value.size() > Limits.CANDIDATE_VALUE_BYTES_MAX) {
            throw Problem.of(
                    ProblemType.BODY_TOO_LARGE,
                    field,
                    "A candidate's value must be at most " + Limits.CANDIDATE_VALUE_BYTES_MAX + " bytes.");
        }
        return value;
    }
}
