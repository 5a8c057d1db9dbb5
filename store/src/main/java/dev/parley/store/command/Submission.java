package dev.parley.store.command;

import dev.parley.store.data.Bounds;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import java.util.List;
import java.util.Optional;

/**
 * A command with what came along with it in the request.
 *
 * @param author kept in the history; empty when not given
 * @param idempotency remembered with the answer, so that the same request again is answered, not done again
 * @param fences all must be held when the command is applied
 * @param correlation what the events that it causes have in common with the request; empty when not given
 * @param user whose rights count; empty when nobody has said who asks
 * @param origin where a change of rights comes from, for the ledger of these changes: a JSON object as text; empty for every other command
 * @param comment why the client asks for the command; empty when not given
 */
public record Submission(
        Command command,
        String author,
        Optional<Idempotency> idempotency,
        List<Fence> fences,
        String correlation,
        String user,
        String origin,
        String comment) {
    /** The user that stands for whoever knows the cluster's secret. No other user has a name like that. */
    public static final String OPERATOR = "@operator";

    public Submission {
        Bounds.text("correlation", correlation);
        Bounds.text("author", author);
        Bounds.text("user", user);
        Bounds.text("origin", origin);
        Bounds.text("comment", comment);
        fences = Bounds.list("fences", fences, Limits.FENCES_PER_COMMAND_MAX);
    }

    public Submission(Command command, String author, Optional<Idempotency> idempotency, List<Fence> fences) {
        this(command, author, idempotency, fences, "", "", "", "");
    }

    /** The same, caused by something else. */
    public Submission causedBy(String cause) {
        return new Submission(command, author, idempotency, fences, cause, user, origin, comment);
    }

    /** The same, with its {@link #origin}. */
    public Submission from(String place) {
        return new Submission(command, author, idempotency, fences, correlation, user, place, comment);
    }

    public Submission withCommand(Command other) {
        return new Submission(other, author, idempotency, fences, correlation, user, origin, comment);
    }

    public Submission withComment(String text) {
        return new Submission(command, author, idempotency, fences, correlation, user, origin, text);
    }

    /** The same, asked for by a user, who is its author. Idempotency keys of users never meet. */
    public Submission by(String asking) {
        return new Submission(
                command,
                asking,
                idempotency.map(once -> new Idempotency(keyOf(asking, once.key()), once.fingerprint())),
                fences,
                correlation,
                asking,
                origin,
                comment);
    }

    /** Under what the answer to a user's request is remembered. No idempotency key of a client has a tabulator. */
    public static String keyOf(String user, String idempotencyKey) {
        return user + "\t" + idempotencyKey;
    }

    /** The user in a key from {@link #keyOf}; empty for the key of a request without a user. */
    public static Optional<String> userIn(String key) {
        int end = key.indexOf('\t');
        return end < 0 ? Optional.empty() : Optional.of(key.substring(0, end));
    }

    /** The same, without what the format levels below that of {@link AccessCommand} do not know. */
    public Submission withoutUser() {
        return new Submission(command, author, idempotency, fences, correlation, "", "", comment);
    }

    public static Submission of(Command command) {
        return new Submission(command, "", Optional.empty(), List.of());
    }

    /** @param fingerprint of the whole request: the same key with another fingerprint is refused */
    public record Idempotency(String key, Bytes fingerprint) {
        public Idempotency {
            Bounds.text("Idempotency-Key", key);
            Bounds.size("fingerprint", fingerprint, Limits.FINGERPRINT_BYTES_MAX);
        }
    }

    /** @param kind {@code lock}, {@code semaphore}, {@code election} or {@code process} */
    public record Fence(String kind, String name, long token) {
        public Fence {
            Bounds.text("kind", kind);
            Bounds.text("name", name);
        }
    }
}
