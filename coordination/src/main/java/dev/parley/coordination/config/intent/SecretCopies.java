package dev.parley.coordination.config.intent;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.read.HistoryRedactor;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.secret.SealedText;
import dev.parley.coordination.secret.SealingFailure;
import dev.parley.coordination.secret.SealingKeys;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Verb;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.view.Access;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Seals the secrets of one layer for another, which discloses them to everybody who may open that other layer.
 *
 * @param nonces cryptographically strong
 */
public record SecretCopies(SealingKeys keys, RandomGenerator nonces) {
    /** Each sealing gives a different text, so a request seals each secret only once. Its spellings then keep equal values. */
    record Copy(String source, String target, String text) {}

    /** A copy needs the permission to open the source. */
    Bytes copy(Planning planning, Bytes json, String source, String target) {
        return reseal(planning, json, source, target, () -> false);
    }

    /** A rename needs no permission to open the source if a second person must approve it and no role gains access by it. */
    Bytes move(Planning planning, Bytes json, String source, String target) {
        return reseal(
                planning,
                json,
                source,
                target,
                () -> planning.context().may(toWrite(source))
                        && needsApproval(planning, target)
                        && disclosesNothing(planning.read(), source, target));
    }

    private Bytes reseal(Planning planning, Bytes json, String source, String target, BooleanSupplier isHarmless) {
        if (!SealedText.occursIn(json)) {
            return json;
        }
        ChangeContext context = planning.context();
        context.require(toWrite(target));
        if (!source.equals(target)) {
            context.audit().reseals(source, target);
            if (context.may(HistoryRedactor.toOpen(source)) || !isHarmless.getAsBoolean()) {
                context.require(HistoryRedactor.toOpen(source));
            }
            context.audit().requireRecord();
        }
        try {
            return SealedText.replace(json, text -> planning.resealed()
                    .computeIfAbsent(
                            new Copy(source, target, text), absent -> keys.reseal(source, target, text, nonces)));
        } catch (SealingFailure failure) {
            throw RefusedChange.of(
                    keys.ids().containsAll(SealedText.keyIds(json)) ? Flaw.REJECTED : Flaw.KEY_MISSING,
                    "A secret in " + source + " cannot be sealed for " + target + ". " + failure.sentence());
        }
    }

    private static Need toWrite(String layer) {
        return Need.of(Verb.WRITE, AccessKind.CONFIG, Planning.range(layer));
    }

    /** The protection must cover the whole layer, because a sealed text can be stored at any of its paths. */
    private static boolean needsApproval(Planning planning, String layer) {
        StateSnapshot read = planning.read();
        return ProtectionCheck.ofPaths(read.view(), read.revision(), List.of(Key.of(layer)))
                .approvalRefusal(planning.context().user(), 0)
                .isPresent();
    }

    private static boolean disclosesNothing(StateSnapshot read, String source, String target) {
        return Access.all(read.view(), Access.Family.ROLE, read.revision()).stream()
                .map(Access.Role.class::cast)
                .filter(role ->
                        role.permissions().all().stream().anyMatch(permission -> opensPartOf(permission, target)))
                .map(role -> Access.rights(read.view(), List.of(role.name()), read.revision()))
                .allMatch(
                        rights -> rights.missing(HistoryRedactor.toOpen(source)).isEmpty());
    }

    /** A part counts, because a user's roles can add up to the whole layer. */
    private static boolean opensPartOf(Permission permission, String layer) {
        return permission.kind() == AccessKind.SECRET
                && permission.range().overlaps(Planning.range(layer))
                && permission.profileIncludes(Planning.range(layer));
    }
}
