package dev.parley.coordination.config.change;

import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Outcome;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Carries a refusal from the rule that finds it to {@link ChangeResult#of}. It has no stack trace, because it is an answer and no fault. */
public final class RefusedChange extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient ChangeRefusal refusal;

    public RefusedChange(ChangeRefusal refusal) {
        super(null, null, false, false);
        this.refusal = refusal;
    }

    public static RefusedChange of(Flaw flaw, String detail) {
        return new RefusedChange(new ChangeRefusal.Invalid(flaw, Optional.empty(), detail));
    }

    public static RefusedChange of(Flaw flaw, String field, String detail) {
        return new RefusedChange(new ChangeRefusal.Invalid(flaw, Optional.of(field), detail));
    }

    public static RefusedChange field(String pointer, String detail) {
        return of(Flaw.BAD_FIELD, pointer, detail);
    }

    /**
     * @param path the entry, prefix or name that the request has given
     * @param detail whole sentences with the cause and the remedy, but without a value; the API adds how to insist
     */
    public static RefusedChange doubtful(Doubt doubt, String path, String detail) {
        return new RefusedChange(new ChangeRefusal.Doubtful(doubt, path, detail, Optional.empty()));
    }

    /** @param meant what the author probably meant in place of the path, which the detail names too */
    public static RefusedChange doubtful(Doubt doubt, String path, String detail, String meant) {
        return new RefusedChange(new ChangeRefusal.Doubtful(doubt, path, detail, Optional.of(meant)));
    }

    public static RefusedChange foreseen(Outcome.Refused why, StateSnapshot read) {
        return new RefusedChange(new ChangeRefusal.Foreseen(why, read.revision(), Optional.empty()));
    }

    static RefusedChange foundIn(StateSnapshot read, ChangeRefusal refusal) {
        return new RefusedChange(new ChangeRefusal.FoundAt(refusal, read.revision()));
    }

    public ChangeRefusal refusal() {
        return refusal;
    }

    /** As {@link ChangeRefusal.Explained}. */
    public RefusedChange explained(UnaryOperator<String> wording) {
        return new RefusedChange(new ChangeRefusal.Explained(refusal, wording));
    }
}
