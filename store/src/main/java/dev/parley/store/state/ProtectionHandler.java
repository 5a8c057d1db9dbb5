package dev.parley.store.state;

import dev.parley.store.canary.PauseCause;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.config.ProtectionCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.Version;
import dev.parley.store.view.Access;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Protections.Restriction;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Stores protections and freezes, and pauses the roll-outs that they forbid. {@link ProtectionCheck} decides about later changes. */
final class ProtectionHandler {
    private static final Outcome ACKNOWLEDGED = new Outcome.Acknowledged();

    private final BatchContext run;
    private final String author;
    private final List<ProtectedScope> scopes;

    private ProtectionHandler(BatchContext run, String author, List<ProtectedScope> scopes) {
        this.run = run;
        this.author = author;
        this.scopes = scopes;
    }

    static Outcome decide(BatchContext run, String author, ProtectionCommand command) {
        var handler = new ProtectionHandler(run, author, command.selection().scopes());
        return switch (command) {
            case ProtectionCommand.Protect protect ->
                handler.policyRefusal(protect.policy()).orElseGet(() -> handler.protect(protect.policy()));
            case ProtectionCommand.Freeze freeze -> handler.freeze(run.commentOr(freeze.comment()));
            case ProtectionCommand.Unprotect unprotect ->
                handler.delete("config_unprotected", Protections::protectionKey, Outcome.ProtectionUnknown::new);
            case ProtectionCommand.Unfreeze unfreeze ->
                handler.delete("config_unfrozen", Protections::freezeKey, Outcome.FreezeUnknown::new);
        };
    }

    /** A mistyped name would otherwise be noticed only when a change cannot be approved. */
    private Optional<Outcome> policyRefusal(ProtectionPolicy policy) {
        if (!run.enforcesRights()) {
            return Optional.of(new Outcome.NotEnforced());
        }
        return firstUnknown(
                        Access.Family.ROLE, policy.approverRoles().stream().filter(role -> !role.equals(Access.ROOT)))
                .or(() -> firstUnknown(Access.Family.USER, policy.exemptUsers().stream()));
    }

    private Optional<Outcome> firstUnknown(Access.Family family, Stream<String> names) {
        return names.filter(name ->
                        Access.find(run.map(), family, name, run.revision()).isEmpty())
                .findFirst()
                .map(name -> new Outcome.AccessUnknown(family.text(), name));
    }

    private Outcome protect(ProtectionPolicy policy) {
        Optional<Outcome> full = limitRefusal(CountedLimit.PROTECTIONS, Protections.all(run.map(), run.revision()));
        if (full.isPresent()) {
            return full.get();
        }
        store(scope -> new Protections.Protection(scope, policy, author, run.atMillis()));
        announce("config_protected", "");
        pauseRollouts(
                rollout -> ProtectionCheck.ofPaths(run.map(), run.revision(), rollout.paths())
                        .rolloutRefusal(rollout)
                        .isPresent(),
                PauseCause.PROTECTION,
                "it does not satisfy a new protection; abort it and request the change again");
        return ACKNOWLEDGED;
    }

    private Outcome freeze(String comment) {
        Optional<Outcome> full = limitRefusal(CountedLimit.FREEZES, Protections.freezes(run.map(), run.revision()));
        if (full.isPresent()) {
            return full.get();
        }
        store(scope -> new Protections.Freeze(scope, comment, author, run.atMillis()));
        announce("config_frozen", comment);
        pauseRollouts(
                rollout -> true,
                PauseCause.FREEZE,
                "the configuration was frozen; continue after the freeze, or abort");
        return ACKNOWLEDGED;
    }

    private Optional<Outcome> limitRefusal(CountedLimit limit, List<? extends Restriction> existing) {
        Stream<ProtectedScope> all = Stream.concat(existing.stream().map(Restriction::scope), scopes.stream());
        return run.limitRefusal(limit, all.distinct().count() - existing.size(), author);
    }

    private void store(Function<ProtectedScope, Restriction> restrictionOf) {
        List<Change> written = new ArrayList<>();
        for (ProtectedScope scope : scopes) {
            Restriction restriction = restrictionOf.apply(scope);
            run.put(Keyspace.CONFIG_PROTECTION, restriction.key(), "", restriction.encode());
            written.add(new Change(Keyspace.CONFIG_PROTECTION, restriction.key()));
        }
        run.commit(author, written);
    }

    private void pauseRollouts(Predicate<Rollout> isForbidden, PauseCause cause, String reason) {
        for (long id : Rollouts.underWay(run.map())) {
            Rollout rollout = Rollouts.findLazily(run.map(), id).orElseThrow();
            if (scopes.stream().anyMatch(scope -> covers(scope, rollout)) && isForbidden.test(rollout)) {
                RolloutHandler.pause(run, rollout, Optional.of(cause), reason);
            }
        }
    }

    private static boolean covers(ProtectedScope scope, Rollout rollout) {
        return scope.isProfile()
                ? rollout.paths().stream().anyMatch(scope::covers)
                : rollout.touches(ConfigScope.prefix(Bytes.utf8(scope.name())));
    }

    private Outcome delete(
            String event, Function<ProtectedScope, Key> keyOf, Function<ProtectedScope, Outcome> unknown) {
        List<Change> deleted = new ArrayList<>();
        for (ProtectedScope scope : scopes) {
            Key key = keyOf.apply(scope);
            if (run.map()
                    .liveAt(Keyspace.CONFIG_PROTECTION, key, run.revision())
                    .isEmpty()) {
                return unknown.apply(scope);
            }
            deleted.add(new Change(Keyspace.CONFIG_PROTECTION, key));
        }
        deleted.forEach(
                change -> run.map().put(change.keyspace(), change.key(), new Version.Tombstone(run.nextRevision())));
        run.commit(author, deleted);
        announce(event, "");
        return ACKNOWLEDGED;
    }

    private void announce(String event, String comment) {
        scopes.forEach(scope -> ProtectionEvents.aboutScope(run, event, scope, author, comment));
    }

    /** The emergency that a submission declares, if any. */
    static Optional<Clearance.Emergency> emergencyOf(Submission submission) {
        return submission.command() instanceof EmergencyOverride override
                ? Optional.of(new Clearance.Emergency(submission.author(), override.reason()))
                : Optional.empty();
    }

    /** Changes the schema of a prefix, unless a protection or a freeze forbids it. */
    static Outcome changeSchema(BatchContext run, Submission submission, Key prefix, Supplier<Outcome> change) {
        Optional<Clearance.Emergency> emergency = emergencyOf(submission);
        if (emergency.isEmpty()) {
            return ProtectionCheck.schemaRefusal(run.map(), run.revision(), prefix, submission.user())
                    .orElseGet(change);
        }
        Outcome outcome = change.get();
        if (outcome instanceof Outcome.Done) {
            ProtectionEvents.emergency(run, emergency.get(), List.of(prefix));
        }
        return outcome;
    }
}
