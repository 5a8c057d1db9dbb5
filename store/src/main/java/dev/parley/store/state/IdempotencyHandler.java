package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission.Idempotency;
import dev.parley.store.view.FormerAnswers;
import dev.parley.store.view.RememberedAnswers;
import dev.parley.store.view.ShareQueue;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides a command with an Idempotency-Key only once, and keeps its answer among the {@link RememberedAnswers}. */
final class IdempotencyHandler {
    private IdempotencyHandler() {}

    static Outcome decideOnce(BatchContext run, Idempotency request, Supplier<Outcome> decision) {
        RememberedAnswers.Slot slot = RememberedAnswers.slotOf(run.formatLevel(), request.key(), run::creationOfUser);
        Optional<Outcome> recalled =
                RememberedAnswers.recall(run.map(), slot, request, run.shares().mayHaveOldAnswers(run.map()));
        if (recalled.isPresent()) {
            return recalled.get();
        }
        long usersAsOf = run.access().since();
        Outcome outcome = decision.get();
        if (run.access().since() != usersAsOf) { // the command may have created or deleted its own user
            slot = RememberedAnswers.slotOf(run.formatLevel(), request.key(), run::creationOfUser);
        }
        var answer = new RememberedAnswers.Answer(request.fingerprint(), run.revision(), outcome);
        if (Shares.evictsByHolder(run)) {
            RememberedAnswers.remember(run.map(), slot, answer, withFormerAnswers(run), run.holder());
        } else {
            new FormerAnswers(run.map()).remember(slot, answer);
        }
        return outcome;
    }

    /** Forgets the expired answers. */
    static void tick(BatchContext run) {
        RememberedAnswers.forgetExpired(run.map(), queue(run));
    }

    /** At format level 23, the queue has the whole limit to itself. */
    private static ShareQueue withFormerAnswers(BatchContext run) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_BOUNDED_WORK
                        && run.shares().mayHaveOldAnswers(run.map())
                ? queue(run).including(new FormerAnswers(run.map()))
                : queue(run);
    }

    private static ShareQueue queue(BatchContext run) {
        return run.shares().queue(run, ShareQueue.Kind.RESPONSES);
    }
}
