package dev.parley.store.state;

import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Rights;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.RevisionRecord.Change;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.Access.Mode;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.Ownership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides who may do what, and changes who may. */
final class AccessHandler {
    private static final Key MODE = Key.of("mode");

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
                    case AccessCommand.SetMode set -> List.of();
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
                        .orElseGet(
                                () -> put(run, submission, Family.ROLE, put.name(), Access.encode(put), precondition));
            case AccessCommand.PutUser put -> putUser(run, submission, completed(run, put), precondition);
            case AccessCommand.PutToken put ->
                refusalOf(run, submission, put)
                        .orElseGet(
                                () -> put(run, submission, Family.TOKEN, put.id(), Access.encode(put), precondition));
            case AccessCommand.DeleteRole delete ->
                refusalOf(run, delete)
                        .orElseGet(() -> delete(run, submission, Family.ROLE, delete.name(), precondition));
            case AccessCommand.DeleteUser delete ->
                keepsAdministrator(run, delete.name())
                        .orElseGet(() -> delete(run, submission, Family.USER, delete.name(), precondition));
            case AccessCommand.DeleteToken delete -> delete(run, submission, Family.TOKEN, delete.id(), precondition);
            case AccessCommand.SetMode set ->
                run.access().mode() == Mode.ENFORCE
                                && !run.rightsOf(submission.user()).isUnlimited()
                        ? new Outcome.Denied("have the role root")
                        : setMode(run, submission, Mode.values()[set.mode()]);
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
                .map(user -> new Outcome.AccessRefused("The user " + user.name() + " has this role."));
    }

    private static Optional<Outcome> refusalOf(BatchContext run, Submission submission, AccessCommand.PutUser put) {
        for (String role : put.roles()) {
            if (!role.equals(Access.ROOT)
                    && Access.role(run.map(), role, run.revision()).isEmpty()) {
                return Optional.of(new Outcome.AccessUnknown("role", role));
            }
        }
        return lacking(run, submission, put.roles())
                .or(() -> put.roles().contains(Access.ROOT) ? Optional.empty() : keepsAdministrator(run, put.name()));
    }

    private static Outcome putUser(
            BatchContext run, Submission submission, AccessCommand.PutUser put, Precondition precondition) {
        return refusalOf(run, submission, put)
                .orElseGet(() -> put(run, submission, Family.USER, put.name(), Access.encode(put), precondition));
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
        boolean own = submission.user().equals(put.user());
        return own ? Optional.empty() : lacking(run, submission, user.get().roles());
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
        boolean others = run.access().mode() != Mode.ENFORCE
                || users(run).stream()
                        .anyMatch(user ->
                                !user.name().equals(without) && user.roles().contains(Access.ROOT));
        boolean isOne = !others
                && Access.user(run.map(), without, run.revision())
                        .filter(user -> user.roles().contains(Access.ROOT))
                        .isPresent();
        return isOne ? Optional.of(new Outcome.AccessRefused("No other user has the role root.")) : Optional.empty();
    }

    private static List<Access.User> users(BatchContext run) {
        return Access.all(run.unkept(), Family.USER, run.revision()).stream()
                .map(Access.User.class::cast)
                .toList();
    }

    private static Outcome put(
            BatchContext run,
            Submission submission,
            Family family,
            String name,
            Bytes content,
            Precondition precondition) {
        Key key = family.keyOf(name);
        long former = revisionOf(run, key);
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(Key.of(name), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        Bytes count = SystemKeys.accessCount(family.text());
        long there = SystemKeys.number(run.map(), count, 0);
        if (former == 0 && there >= family.countMax()) {
            return new Outcome.LimitReached(family.text() + "s", family.countMax());
        }
        if (former == 0) {
            SystemKeys.putNumber(run.map(), count, there + 1);
        }
        run.put(Keyspace.ACCESS, key, "", content);
        commit(run, submission, run.access().mode(), List.of(new Change(Keyspace.ACCESS, key)));
        return new Outcome.AccessStored(run.revision(), former == 0);
    }

    private static Outcome delete(
            BatchContext run, Submission submission, Family family, String name, Precondition precondition) {
        Key key = family.keyOf(name);
        long former = revisionOf(run, key);
        Optional<Outcome> changed = KeyHandler.preconditionRefusal(Key.of(name), former, precondition);
        if (changed.isPresent()) {
            return changed.get();
        }
        if (former == 0) {
            return new Outcome.AccessUnknown(family.text(), name);
        }
        List<Change> changes = new ArrayList<>();
        remove(run, family, name, changes);
        if (family == Family.USER) {
            for (Access.Entry token : Access.all(run.unkept(), Family.TOKEN, run.revision())) {
                if (((Access.Token) token).user().equals(name)) {
                    remove(run, Family.TOKEN, token.name(), changes);
                }
            }
        }
        commit(run, submission, run.access().mode(), changes);
        if (family == Family.USER && Ownership.isByIdentity(run.map())) {
            Ownership.retire(run.map(), run.unkept(), name::equals);
        }
        return new Outcome.Acknowledged();
    }

    private static void remove(BatchContext run, Family family, String name, List<Change> changes) {
        Key key = family.keyOf(name);
        Bytes count = SystemKeys.accessCount(family.text());
        run.map().put(Keyspace.ACCESS, key, new Version.Tombstone(run.nextRevision()));
        SystemKeys.putNumber(run.map(), count, SystemKeys.number(run.map(), count, 0) - 1);
        changes.add(new Change(Keyspace.ACCESS, key));
    }

    private static long revisionOf(BatchContext run, Key key) {
        return run.map()
                .liveAt(Keyspace.ACCESS, key, run.revision())
                .map(Version.Live::modRevision)
                .orElse(0L);
    }

    private static Outcome setMode(BatchContext run, Submission submission, Mode mode) {
        Mode former = run.access().mode();
        if (mode == former) {
            return new Outcome.Acknowledged();
        }
        if (mode == Mode.ENFORCE
                && users(run).stream().noneMatch(user -> user.roles().contains(Access.ROOT))) {
            return new Outcome.AccessRefused("No user has the role root, so nobody could change anything any more.");
        }
        run.put(Keyspace.ACCESS, MODE, "", Bytes.utf8(mode.name()));
        commit(run, submission, mode, List.of(new Change(Keyspace.ACCESS, MODE)));
        return new Outcome.Acknowledged();
    }

    private static void commit(BatchContext run, Submission submission, Mode mode, List<Change> changes) {
        List<Change> all = new ArrayList<>(changes);
        AccessLedger.append(run, submission).ifPresent(all::add);
        run.commit(submission.author(), all);
        Access.putState(run.map(), new Access.State(mode, run.revision()));
        run.accessChanged();
    }
}
