package dev.parley.http.api.access;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Rights;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Refuses the changes of access control that their authors cannot have meant, before they are proposed. Only what a change adds is judged, so
 * a stored user keeps working, and can be saved again. The rules are guesses about other systems, which is why the state machine does not have
 * them. Two changes at the same moment can therefore pass although their combination would not, and {@code parley doctor} reports the result.
 *
 * @param view must be linearizable, so that a role which was just saved through another node counts
 */
public record AccessChangeCheck(MapView view, long revision, Caller caller) {
    /** @throws Problem if the change is refused */
    public void require(AccessCommand command, Optional<AccessDoubt> allowed) {
        for (AccessDoubt doubt : AccessDoubt.values()) {
            Optional<String> finding = allowed.equals(Optional.of(doubt)) ? Optional.empty() : find(doubt, command);
            if (finding.isPresent()) {
                throw Problem.of(ProblemType.ACCESS_REFUSED, finding.get() + " " + doubt.howToInsist())
                        .with(json -> json.name(AccessDoubt.ALLOW).text(doubt.text()));
            }
        }
    }

    /** Other commands need no view. */
    public static boolean concerns(AccessCommand command) {
        return command instanceof AccessCommand.PutUser
                || command instanceof AccessCommand.PutBoundUser
                || command instanceof AccessCommand.PutRole
                || command instanceof IssuerCommand.PutIssuer;
    }

    private Optional<String> find(AccessDoubt doubt, AccessCommand command) {
        return switch (doubt) {
            case LOOSE_CLAIMS -> looseClaims(command);
            case TEMPORARY_ROLES ->
                command instanceof AccessCommand.PutUser put && !put.keepsRoles()
                        ? temporaryRoles(put)
                        : Optional.empty();
        };
    }

    private Optional<String> looseClaims(AccessCommand command) {
        return switch (command) {
            case AccessCommand.PutUser put ->
                Access.user(view, put.name(), revision).flatMap(user -> ofUser(put, user.binding()));
            case AccessCommand.PutBoundUser put -> ofUser(put.user(), put.binding());
            case AccessCommand.PutRole put ->
                ofAnyUser(user -> user.roles().contains(put.name())
                        ? exposure(
                                user.name(),
                                gaps(user.name(), user.binding()),
                                Rights.of(put.permissions().all()))
                        : Optional.empty());
            case IssuerCommand.PutIssuer put ->
                ofAnyUser(user -> user.binding() instanceof UserBinding.Workload workload
                                && workload.issuer().equals(put.issuer())
                        ? exposure(
                                user.name(),
                                LooseClaims.warnings(user.name(), put.settings().url(), workload.claims()),
                                Access.rights(view, user.roles(), revision))
                        : Optional.empty());
            default -> Optional.empty();
        };
    }

    private Optional<String> ofUser(AccessCommand.PutUser put, UserBinding binding) {
        Rights rights = put.keepsRoles()
                ? Access.rights(view, put.name(), revision)
                : Access.rights(view, put.roles(), revision);
        List<String> gaps = gaps(put.name(), binding);
        // Claims with the same kind of gap can still admit other jobs, such as those of another repository.
        boolean isNarrowed = binding instanceof UserBinding.Workload wanted
                && storedBinding(put.name()) instanceof UserBinding.Workload stored
                && stored.covers(wanted);
        return harm(put.name(), gaps, rights, isNarrowed ? Access.rights(view, put.name(), revision) : Rights.NONE);
    }

    private Optional<String> ofAnyUser(Function<Access.User, Optional<String>> check) {
        return Access.users(view, revision).stream()
                .flatMap(user -> check
                        .apply(user)
                        .map(finding -> caller.sees(AccessKind.ACCESS, user.name())
                                ? finding
                                : "The change affects a user that you may not read, whose claims also match jobs that"
                                        + " nobody has reviewed.")
                        .stream())
                .findFirst();
    }

    /** For a user whose claims stay as they are. */
    private Optional<String> exposure(String user, List<String> gaps, Rights rights) {
        boolean hadGaps = gaps(user, storedBinding(user)).containsAll(gaps);
        return harm(user, gaps, rights, hadGaps ? Access.rights(view, user, revision) : Rights.NONE);
    }

    /** @param exposed what the same jobs may do already */
    private static Optional<String> harm(String user, List<String> gaps, Rights rights, Rights exposed) {
        if (gaps.isEmpty() || exposed.isUnlimited()) {
            return Optional.empty();
        }
        Optional<String> gained = rights.isUnlimited()
                ? Optional.of("the role " + Access.ROOT)
                : rights.permissions().stream()
                        .filter(permission -> LooseClaims.isHarmful(permission) && !exposed.covers(permission))
                        .map(permission -> "the permission '" + permission + "'")
                        .findFirst();
        return gained.map(what -> "The user " + user + " would have " + what + ". " + String.join(" ", gaps));
    }

    private UserBinding storedBinding(String user) {
        return Access.user(view, user, revision).map(Access.User::binding).orElseGet(UserBinding.Local::new);
    }

    private List<String> gaps(String user, UserBinding binding) {
        return binding instanceof UserBinding.Workload workload
                ? Access.issuer(view, workload.issuer(), revision)
                        .map(issuer ->
                                LooseClaims.warnings(user, issuer.settings().url(), workload.claims()))
                        .orElse(List.of())
                : List.of();
    }

    /** A role that the issuer no longer grants to any group can be taken away for good. */
    private Optional<String> temporaryRoles(AccessCommand.PutUser put) {
        return Access.user(view, put.name(), revision)
                .filter(user -> user.binding() instanceof UserBinding.Person)
                .flatMap(user -> Access.issuer(view, user.binding().issuer(), revision)
                        .filter(issuer -> !user.roles().containsAll(put.roles())
                                || user.roles().stream()
                                        .anyMatch(role -> !put.roles().contains(role)
                                                && issuer.settings().grants(role))))
                .map(issuer ->
                        "The next sign-in of " + put.name() + " would replace these roles with those that the issuer "
                                + issuer.name() + " maps to the person's groups. For a lasting change, edit the groups"
                                + " at the provider, or the issuer's mapping of groups to roles.");
    }
}
