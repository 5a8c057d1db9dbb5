package dev.parley.coordination.config.change;

import dev.parley.store.command.Command;
import dev.parley.store.command.Submission;
import java.util.List;
import java.util.Optional;

/** Makes the submissions of one request, with its author, its fencing tokens and its idempotency key. */
public interface Envelope {
    /** @param attempt counted from 0; each has an idempotency key of its own */
    Submission enclose(Command command, long attempt);

    /** The key under which the state remembers the outcome of an attempt; empty if the request has no idempotency key. */
    Optional<Submission.Idempotency> idempotency(long attempt);

    /** For a command that accompanies the change, and whose outcome is not remembered. */
    List<Submission.Fence> fences();

    /** Whether the request says that it copies what a cluster has accepted before, as a rename or the import of an export does. */
    default boolean bringsBack() {
        return false;
    }

    /** The envelope of a further release that the same request makes. */
    Envelope ofStep(int step);
}
