package dev.parley.store.state;

import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Rights;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.References;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Decides who may do what, and changes who may. */
final class AccessHandler {
    private AccessHandler() {}

    /** The refusal of a command that its user has no right to, while rights are enforced. */
    static Optional<Outcome> refusal(BatchContext run, Submission submission) {
        if (!(submission.command() instanceof ClientCommand command)) {
            return Optional.empty();
        }
        if (AccessLedger.isForged(run, submission)) {
            return Optional.of(new Outcome.Denied("be a node of the cluster"));
        }
        Rights rights = run.rightsOf(submission.user());
        if (rights.isUnlimited()) {
            return Optional.empty();
        }
        for (Need need : new CommandNeeds(run.map(), run.revision(), submission.user()).of(command)) {
            Optional<Permission> missing = rights.missing(need);
            if (missing.isPresent()) {
                return Optional.of(new Outcome.Denied(missing.get().toString()));
            }
        }
        return Optional.empty();
    }

    static Outcome decide(BatchContext run, Submission submission, AccessCommand command, Precondition precondition) {
        return takingAway(run, submission, command).orElseGet(() -> change(run, submission, command, precondition));
    }

    /** Nobody changes a user, a role or a token that has more rights than they have. */
    private static Optional<Outcome> takingAway(BatchContext run, Submission submission, AccessCommand command) {
        if (!Access.guardsWhatOthersHave(run.map())) {
            return Optional.empty();
        }
        List<String> roles =
                switch (command) {
                    case AccessCommand.PutRole put -> List.of(put.name());
                    case AccessCommand.DeleteRole delete -> List.of(delete.name());
                    case AccessCommand.PutUser put -> rolesOfUser(run, put.name());
                    case AccessCommand.DeleteUser delete -> rolesOfUser(run, delete.name());
                    case AccessCommand.PutToken put -> rolesOfToken(run, put.id());
                    case AccessCommand.DeleteToken delete -> rolesOfToken(run, delete.id());
                    case AccessCommand.DeleteTokens delete -> rolesOfUser(run, delete.user());
                    case AccessCommand.SetMode set -> List.of();
                    case AccessCommand.Initialize initial -> List.of();
                    case AccessCommand.PutBoundUser put -> rolesOfUser(run, put.name());
                    // An issuer can grant any role and vouch for any of its users.
                    case IssuerCommand change -> List.of(Access.ROOT);
                };
        return lacking(run, submission, roles);
    }

    private static List<String> rolesOfUser(BatchContext run, String name) {
        return Access.user(run.map(), name, run.revision())
                .map(Access.User::roles)
                .orElse(List.of());
    }

    private static List<String> rolesOfToken(BatchContext run, String id) {
        return Access.token(run.map(), id, run.revision())
                .map(token -> rolesOfUser(run, token.user()))
                .orElse(List.of());
    }

    private static Outcome change(
            BatchContext run, Submission submission, AccessCommand command, Precondition precondition) {
        return switch (command) {
            case AccessCommand.PutRole put ->
                refusalOf(put)
                        .or(() -> handingOn(run, submission, put.permissions().all()))
                        .or(() -> inheritanceRefusal(run, submission, put))
                        .orElseGet(
                                () -> put(run, submission, Family.ROLE, put.name(), Access.encode(put), precondition));
            case AccessCommand.PutUser put ->
                putUser(run, submission, completed(run, put), bindingOf(run, put.name()), precondition);
            case AccessCommand.PutBoundUser put ->
                IssuerHandler.bindingRefusal(run, put)
                        .orElseGet(() ->
                                putUser(run, submission, completed(run, put.user()), put.binding(), precondition));
            case IssuerCommand change -> IssuerHandler.decide(run, submission, change, precondition);
            case AccessCommand.PutToken put ->
                refusalOf(run, submission, put)
                        .orElseGet(
                                () -> put(run, submission, Family.TOKEN, put.id(), Access.encode(put), precondition));
            case AccessCommand.DeleteRole delete ->
                refusalOf(run, delete)
                        .or(() -> approversRefusal(run, submission, delete))
                        .orElseGet(() -> delete(run, submission, Family.ROLE, delete.name(), precondition));
            case AccessCommand.DeleteUser delete ->
                keepsAdministrator(run, delete.name())
                        .orElseGet(() -> delete(run, submission, Family.USER, delete.name(), precondition));
            case AccessCommand.DeleteToken delete -> delete(run, submission, Family.TOKEN, delete.id(), precondition);
            case AccessCommand.DeleteTokens delete -> deleteTokens(run, submission, delete);
            case AccessCommand.SetMode set ->
                run.access().mode() == Mode.ENFORCE
                                && !run.rightsOf(submission.user()).isUnlimited()
                        ? new Outcome.Denied("have the role root")
                        : setMode(run, submission, Mode.values()[set.mode()]);
            case AccessCommand.Initialize initial -> initialize(run, submission, initial);
        };
    }

    private static Optional<Outcome> refusalOf(AccessCommand.PutRole put) {
        return put.name().equals(Access.ROOT)
                ? Optional.of(new Outcome.AccessRefused("The role root may do everything and cannot be changed."))
                : Optional.empty();
    }

    private static Optional<Outcome> refusalOf(BatchContext run, AccessCommand.DeleteRole delete) {
        return users(run).stream()
                .filter(user -> user.roles().contains(delete.name()))
                .findFirst()
                .map(user -> "The user " + user.name() + " has this role.")
                .or(() -> Access.issuers(run.unkept(), run.revision()).stream()
                        .filter(issuer -> issuer.settings().grants(delete.name()))
                        .findFirst()
                        .map(issuer -> "The issuer " + issuer.name() + " grants this role to a group."))
                .map(Outcome.AccessRefused::new);
    }

    /** Removing the role from the protection instead could let every writer approve. */
    private static Optional<Outcome> approversRefusal(
            BatchContext run, Submission submission, AccessCommand.DeleteRole delete) {
        return Access.role(run.map(), delete.name(), run.revision())
                .flatMap(role -> protectionApprovedBy(run, submission, role.name()))
                .map(protection -> new Outcome.AccessRefused("The role " + delete.name()
                        + " provides the approvers for " + protection + ". Change or remove that protection first."));
    }

    /** Below {@link EntryCodec#LEVEL_OF_PLANS}, a role could be deleted while a protection named it. */
    private static Optional<Outcome> inheritanceRefusal(
            BatchContext run, Submission submission, AccessCommand.PutRole put) {
        return Access.role(run.map(), put.name(), run.revision()).isPresent()
                ? Optional.empty()
                : protectionApprovedBy(run, submission, put.name())
                        .map(protection -> new Outcome.AccessRefused("A deleted role named " + put.name()
                                + " is still listed among the approvers in " + protection
                                + ". Set that protection again without the role, and then create the role."));
    }

    private static Optional<String> protectionApprovedBy(BatchContext run, Submission submission, String role) {
        if (run.formatLevel() < EntryCodec.LEVEL_OF_PLANS) {
            return Optional.empty();
        }
        Predicate<Need> isPermitted = need -> !run.enforcesRights()
                || run.rightsOf(submission.user()).missing(need).isEmpty();
        return References.approvedBy(run.unkept(), run.revision(), role).stream()
                .findFirst()
                .map(protection -> References.describe(protection.scope(), isPermitted));
    }

    static Optional<Outcome> unknownRole(BatchContext run, List<String> roles) {
        for (String role : roles) {
            if (!role.equals(Access.ROOT)
                    && Access.role(run.map(), role, run.revision()).isEmpty()) {
                return Optional.of(new Outcome.AccessUnknown("role", role));
            }
        }
        return Optional.empty();
    }

    static UserBinding bindingOf(BatchContext run, String user) {
        return Access.user(run.map(), user, run.revision())
                .map(Access.User::binding)
                .orElseGet(UserBinding.Local::new);
    }

    private static Optional<Outcome> refusalOf(BatchContext run, Submission submission, AccessCommand.PutUser put) {
        return unknownRole(run, put.roles())
                .or(() -> lacking(run, submission, put.roles()))
                .or(() -> put.roles().contains(Access.ROOT) ? Optional.empty() : keepsAdministrator(run, put.name()));
    }

    private static Outcome putUser(
            BatchContext run,
            Submission submission,
            AccessCommand.PutUser put,
            UserBinding binding,
            Precondition precondition) {
        if (binding instanceof UserBinding.Person && !put.passwordHash().isEmpty()) {
            return new Outcome.AccessRefused("The user " + put.name() + " signs in through " + binding.issuer()
                    + " and cannot have a password.");
        }
        return refusalOf(run, submission, put)
                .orElseGet(() -> put(
                        run,
                        submission,
                        Family.USER,
                        put.name(),
                        Access.encode(put, binding),
                        tokensOfFormerPassword(run, put),
                        precondition));
    }

    /** The ids of the tokens that were obtained with a password that the command replaces. */
    private static List<String> tokensOfFormerPassword(BatchContext run, AccessCommand.PutUser put) {
        boolean replacesPassword = Access.user(run.map(), put.name(), run.revision())
                .map(Access.User::passwordHash)
                .filter(former -> !former.isEmpty() && !former.equals(put.passwordHash()))
                .isPresent();
        if (!replacesPassword || run.formatLevel() < EntryCodec.LEVEL_OF_SAFE_DEFAULTS) {
            return List.of();
        }
        return TokenIndex.ofUsers(run, Set.of(put.name())).stream()
                .filter(id -> !Access.token(run.map(), id, run.revision())
                        .orElseThrow()
                        .passwordId()
                        .isEmpty())
                .toList();
    }

    /** Fills in the roles and the password that the command leaves as they are. */
    private static AccessCommand.PutUser completed(BatchContext run, AccessCommand.PutUser put) {
        Optional<Access.User> stored = Access.user(run.map(), put.name(), run.revision());
        boolean keepsPassword = put.passwordHash().equals(AccessCommand.PutUser.SAME_PASSWORD);
        return new AccessCommand.PutUser(
                put.name(),
                put.keepsRoles() ? stored.map(Access.User::roles).orElse(List.of()) : put.roles(),
                keepsPassword ? stored.map(Access.User::passwordHash).orElse("") : put.passwordHash());
    }

    /** Whoever makes a token for a user can do what that user may. */
    private static Optional<Outcome> refusalOf(BatchContext run, Submission submission, AccessCommand.PutToken put) {
        Optional<Access.User> user = Access.user(run.map(), put.user(), run.revision());
        if (user.isEmpty()) {
            return Optional.of(new Outcome.AccessUnknown("user", put.user()));
        }
        // A node checked the password before it proposed the command, and may not have known of a change yet.
        if (!put.passwordId().isEmpty()
                && !put.passwordId().equals(Access.passwordId(user.get().passwordHash()))) {
            return Optional.of(
                    new Outcome.AccessRefused("The password of " + put.user() + " has changed. Sign in again."));
        }
        boolean own = submission.user().equals(put.user());
        Optional<Outcome> denied =
                own ? Optional.empty() : lacking(run, submission, user.get().roles());
        return denied.or(() ->
                TokenLimits.refusal(run, submission, put.user(), user.get().binding()));
    }

    private static Outcome deleteTokens(BatchContext run, Submission submission, AccessCommand.DeleteTokens delete) {
        if (Access.user(run.map(), delete.user(), run.revision()).isEmpty()) {
            return new Outcome.AccessUnknown(Family.USER.text(), delete.user());
        }
        List<String> ids = new ArrayList<>(TokenIndex.ofUsers(run, Set.of(delete.user())));
        // A mistyped exception must not cost the token that was meant to survive.
        if (!delete.except().isEmpty() && !ids.remove(delete.except())) {
            return new Outcome.AccessRefused("The user " + delete.user() + " has no token " + delete.except() + ".");
        }
        if (!ids.isEmpty()) {
            var changes = new AccessChanges(run);
            ids.forEach(id -> changes.delete(Family.TOKEN, id));
            changes.commit(submission);
        }
        return new Outcome.Deleted(run.revision(), ids.size());
    }

    /** The refusal when roles allow something that the user who asks may not do. */
    private static Optional<Outcome> lacking(BatchContext run, Submission submission, List<String> roles) {
        if (run.access().mode() == Mode.ENFORCE
                && roles.contains(Access.ROOT)
                && !run.rightsOf(submission.user()).isUnlimited()) {
            return Optional.of(new Outcome.Denied("have the role root"));
        }
        List<Permission> allowed = roles.stream()
                .flatMap(role -> Access.role(run.map(), role, run.revision()).stream())
                .flatMap(role -> role.permissions().all().stream())
                .toList();
        return handingOn(run, submission, allowed);
    }

    /** Nobody gives others more rights than they have. */
    private static Optional<Outcome> handingOn(BatchContext run, Submission submission, List<Permission> given) {
        if (run.access().mode() != Mode.ENFORCE) {
            return Optional.empty();
        }
        Rights own = run.rightsOf(submission.user());
        return given.stream()
                .filter(permission -> !own.covers(permission))
                .findFirst()
                .map(more -> new Outcome.Denied(more.toString()));
    }

    /** While rights are enforced somebody must be able to change them. */
    private static Optional<Outcome> keepsAdministrator(BatchContext run, String without) {
        // The scan of all users comes last, because every node waits for it, and few changes concern an administrator.
        boolean isLast = run.access().mode() == Mode.ENFORCE
                && Access.user(run.map(), without, run.revision())
                        .filter(AccessHandler::isAdministrator)
                        .isPresent()
                && users(run).stream().noneMatch(user -> !user.name().equals(without) && isAdministrator(user));
        return isLast
                ? Optional.of(new Outcome.AccessRefused("No other user has the role root." + noteOnPeople(run)))
                : Optional.empty();
    }

    /** People do not count, because their issuer can fail or withdraw the role. */
    private static boolean isAdministrator(Access.User user) {
        return user.roles().contains(Access.ROOT) && !(user.binding() instanceof UserBinding.Person);
    }

    private static List<Access.User> users(BatchContext run) {
        return Access.users(run.unkept(), run.revision());
    }

    static Outcome put(
            BatchContext run,
            Submission submission,
            Family family,
            String name,
            Bytes content,
            Precondition precondition) {
        return put(run, submission, family, name, content, List.of(), precondition);
    }

    /** @param endedTokens are revoked in the same revision */
    private static Outcome put(
            BatchContext run,
            Submission submission,
            Family family,
            String name,
            Bytes content,
            List<String> endedTokens,
            Precondition precondition) {
        var changes = new AccessChanges(run);
        long former = changes.revisionOf(family, name);
        Optional<Outcome> refusal = KeyHandler.preconditionRefusal(Key.of(name), former, precondition)
                .or(() -> changes.limitRefusal(family, name, submission.user()));
        if (refusal.isPresent()) {
            return refusal.get();
        }
        changes.put(family, name, content);
        endedTokens.forEach(id -> changes.delete(Family.TOKEN, id));
        if (former == 0) {
            changes.addToShare(family, name, submission.user());
        }
        changes.commit(submission);
        return new Outcome.AccessStored(run.revision(), former == 0);
    }

    static Outcome delete(
            BatchContext run, Submission submission, Family family, String name, Precondition precondition) {
        var changes = new AccessChanges(run);
        long former = changes.revisionOf(family, name);
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(Key.of(name), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (former == 0) {
            return new Outcome.AccessUnknown(family.text(), name);
        }
        changes.delete(family, name);
        if (family == Family.ISSUER) {
            IssuerHandler.usersOf(run, name).forEach(person -> changes.delete(Family.USER, person.name()));
        }
        changes.commit(submission);
        return new Outcome.Acknowledged();
    }

    private static Outcome setMode(BatchContext run, Submission submission, Mode mode) {
        Mode former = run.access().mode();
        if (mode == former) {
            return new Outcome.Acknowledged();
        }
        if (mode == Mode.ENFORCE && users(run).stream().noneMatch(AccessHandler::isAdministrator)) {
            return new Outcome.AccessRefused(
                    "No user has the role root, so nobody could change anything any more." + noteOnPeople(run));
        }
        var changes = new AccessChanges(run);
        changes.setMode(mode);
        changes.commit(submission);
        return new Outcome.Acknowledged();
    }

    private static Outcome initialize(BatchContext run, Submission submission, AccessCommand.Initialize initial) {
        if (run.access().isConfigured()) {
            return new Outcome.Acknowledged();
        }
        var user = new AccessCommand.PutUser(initial.user(), List.of(Access.ROOT), "");
        var token = new AccessCommand.PutToken(initial.tokenId(), initial.user(), initial.hash(), 0);
        var changes = new AccessChanges(run);
        changes.put(Family.USER, user.name(), Access.encode(user, new UserBinding.Local()));
        changes.put(Family.TOKEN, token.id(), Access.encode(token));
        changes.setMode(Mode.ENFORCE);
        changes.commit(submission);
        return new Outcome.AccessStored(run.revision(), true);
    }

    private static String noteOnPeople(BatchContext run) {
        return users(run).stream().anyMatch(user -> user.roles().contains(Access.ROOT) && !isAdministrator(user))
                ? " People who sign in through an issuer do not count."
                : "";
    }
}
