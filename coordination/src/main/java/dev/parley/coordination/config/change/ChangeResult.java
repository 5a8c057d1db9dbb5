package dev.parley.coordination.config.change;

import dev.parley.coordination.config.edit.PlanRefusal;
import dev.parley.coordination.json.MalformedJson;
import java.util.Optional;
import java.util.function.Supplier;

/** How a request to plan or to make a change has ended. */
public sealed interface ChangeResult<T> {
    record Done<T>(T value) implements ChangeResult<T> {}

    record Refused<T>(ChangeRefusal refusal) implements ChangeResult<T> {}

    /** Runs rules, and catches their refusals. */
    static <T> ChangeResult<T> of(Supplier<T> rules) {
        try {
            return new Done<>(rules.get());
        } catch (RefusedChange refused) {
            return new Refused<>(refused.refusal());
        } catch (PlanRefusal refusal) {
            return new Refused<>(invalid(refusal));
        } catch (MalformedJson malformed) {
            // An edit can nest a value more deeply than a stored value may be.
            Flaw flaw = malformed.pointer().isPresent() ? Flaw.BAD_FIELD : Flaw.MALFORMED_JSON;
            return new Refused<>(new ChangeRefusal.Invalid(flaw, malformed.pointer(), malformed.sentence()));
        }
    }

    private static ChangeRefusal invalid(PlanRefusal refusal) {
        String detail = String.valueOf(refusal.getMessage());
        return switch (refusal.reason()) {
            case UNKNOWN_NAME -> new ChangeRefusal.Invalid(Flaw.BAD_FIELD, Optional.of("/promote/names"), detail);
            case PATH_CONFLICT -> new ChangeRefusal.Invalid(Flaw.PATH_CONFLICT, Optional.empty(), detail);
            case TOO_LARGE -> new ChangeRefusal.Invalid(Flaw.TOO_LARGE, Optional.of("/apply"), detail);
            case WOULD_UNSEAL -> new ChangeRefusal.Invalid(Flaw.WOULD_UNSEAL, Optional.empty(), detail);
        };
    }
}
