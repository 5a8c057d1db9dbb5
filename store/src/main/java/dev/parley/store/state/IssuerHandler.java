package dev.parley.store.state;

import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies changes of issuers and sign-ins. {@link AccessHandler} has checked that the submitter has the role root. */
final class IssuerHandler {
    private IssuerHandler() {}

    static Outcome decide(BatchContext run, Submission submission, IssuerCommand command, Precondition precondition) {
        Optional<Access.Issuer> stored = Access.issuer(run.map(), command.issuer(), run.revision());
        Outcome unknown = new Outcome.AccessUnknown(Family.ISSUER.text(), command.issuer());
        return switch (command) {
            case IssuerCommand.PutIssuer put -> put(run, submission, put, stored, precondition);
            case IssuerCommand.DeleteIssuer delete -> delete(run, submission, delete.issuer(), precondition);
            case IssuerCommand.StoreKeys fetched ->
                stored.map(issuer -> storeKeys(run, submission, issuer, fetched))
                        .orElse(unknown);
            case IssuerCommand.SignIn signIn ->
                stored.map(issuer -> signIn(run, submission, issuer, signIn)).orElse(unknown);
        };
    }

    static Stream<Access.User> usersOf(BatchContext run, String issuer) {
        return Access.users(run.unkept(), run.revision()).stream()
                .filter(user -> user.binding().issuer().equals(issuer));
    }

    private static Outcome put(
            BatchContext run,
            Submission submission,
            IssuerCommand.PutIssuer put,
            Optional<Access.Issuer> stored,
            Precondition precondition) {
        // The subjects, the keys and the client secret of one provider must not pass to another.
        Optional<Access.Issuer> sameProvider = stored.filter(
                issuer -> issuer.settings().url().equals(put.settings().url()));
        if (sameProvider.isEmpty()
                && usersOf(run, put.issuer()).anyMatch(user -> user.binding() instanceof UserBinding.Person)) {
            return new Outcome.AccessRefused("People have signed in through this issuer, so its URL cannot change."
                    + " Remove the issuer or their users first.");
        }
        IssuerSettings settings = sameProvider
                .filter(issuer -> put.keepsClientSecret())
                .map(issuer -> put.settings().withClientSecret(issuer.settings().clientSecret()))
                .orElse(put.settings());
        boolean fetchesKeys = put.keys().size() == 0;
        Bytes keys = fetchesKeys ? sameProvider.map(Access.Issuer::keys).orElse(Bytes.EMPTY) : put.keys();
        Bytes content = Access.encode(settings, fetchesKeys, keys);
        List<String> roles =
                settings.groups().stream().map(IssuerSettings.GroupRole::role).toList();
        return AccessHandler.unknownRole(run, roles)
                .orElseGet(
                        () -> AccessHandler.put(run, submission, Family.ISSUER, put.issuer(), content, precondition));
    }

    private static Outcome delete(BatchContext run, Submission submission, String issuer, Precondition precondition) {
        return usersOf(run, issuer)
                .filter(user -> user.binding() instanceof UserBinding.Workload)
                .findFirst()
                .<Outcome>map(user -> new Outcome.AccessRefused("The user " + user.name() + " depends on this issuer."))
                .orElseGet(() -> AccessHandler.delete(run, submission, Family.ISSUER, issuer, precondition));
    }

    private static Outcome storeKeys(
            BatchContext run, Submission submission, Access.Issuer issuer, IssuerCommand.StoreKeys fetched) {
        if (issuer.keys().equals(fetched.keys())) {
            return new Outcome.AccessStored(issuer.revision(), false); // another node was faster
        }
        if (issuer.revision() != fetched.revision() || !issuer.fetchesKeys()) {
            return new Outcome.AccessRefused("The issuer changed while its keys were being fetched.");
        }
        Bytes content = Access.encode(issuer.settings(), true, fetched.keys());
        return AccessHandler.put(run, submission, Family.ISSUER, issuer.name(), content, Precondition.NONE);
    }

    private static Outcome signIn(
            BatchContext run, Submission submission, Access.Issuer issuer, IssuerCommand.SignIn signIn) {
        var changes = new AccessChanges(run);
        Optional<String> known = knownName(run, signIn);
        String name = known.orElse(signIn.user());
        if (!signIn.roles().stream().allMatch(issuer.settings()::grants)) {
            return new Outcome.AccessRefused("The issuer's groups changed during the sign-in. Sign in again.");
        }
        if (known.isEmpty() && signIn.roles().isEmpty()) {
            return new Outcome.AccessRefused("None of the groups of " + name + " has a role in this cluster.");
        }
        if (known.isEmpty() && changes.revisionOf(Family.USER, name) != 0) {
            return new Outcome.AccessRefused("The user " + name + " already exists and belongs to another identity.");
        }
        if (changes.revisionOf(Family.TOKEN, signIn.tokenId()) != 0) {
            return new Outcome.AccessRefused("This sign-in has already been completed.");
        }
        var person = new UserBinding.Person(issuer.name(), signIn.subject());
        // A node submits the sign-in as the operator, but the person must not get the administrators' reserve.
        Optional<Outcome> full = changes.limitRefusal(Family.USER, name, name)
                .or(() -> TokenLimits.refusal(run, submission, name, person));
        if (full.isPresent()) {
            return full.get();
        }
        var user = new AccessCommand.PutUser(name, signIn.roles(), "");
        var token = new AccessCommand.PutToken(signIn.tokenId(), name, signIn.hash(), signIn.expiresAtMillis());
        changes.put(Family.USER, name, Access.encode(user, person));
        changes.put(Family.TOKEN, token.id(), Access.encode(token));
        changes.commit(submission);
        return new Outcome.AccessStored(run.revision(), known.isEmpty());
    }

    /** A person who is renamed at the provider remains one user, and so cannot approve their own change under the new name. */
    static Optional<String> knownName(BatchContext run, IssuerCommand.SignIn signIn) {
        var person = new UserBinding.Person(signIn.issuer(), signIn.subject());
        return AccessHandler.bindingOf(run, signIn.user()).equals(person)
                ? Optional.of(signIn.user())
                : usersOf(run, signIn.issuer())
                        .filter(user -> user.binding().equals(person))
                        .map(Access.User::name)
                        .findFirst();
    }

    /** The refusal of claims that cannot work, or that would lock out another user by making its tokens ambiguous. */
    static Optional<Outcome> bindingRefusal(BatchContext run, AccessCommand.PutBoundUser put) {
        if (AccessHandler.bindingOf(run, put.name()) instanceof UserBinding.Person person) {
            return Optional.of(new Outcome.AccessRefused(
                    "The user " + put.name() + " belongs to a person who signs in through " + person.issuer() + "."));
        }
        if (!(put.binding() instanceof UserBinding.Workload wanted)) {
            return Optional.empty();
        }
        if (Access.issuer(run.map(), wanted.issuer(), run.revision()).isEmpty()) {
            return Optional.of(new Outcome.AccessUnknown(Family.ISSUER.text(), wanted.issuer()));
        }
        return usersOf(run, wanted.issuer())
                .filter(user -> !user.name().equals(put.name()))
                .filter(user -> user.binding() instanceof UserBinding.Workload other
                        && (other.covers(wanted) || wanted.covers(other)))
                .findFirst()
                .map(user -> new Outcome.AccessRefused("These claims are ambiguous: a token would match both "
                        + put.name() + " and " + user.name() + "."));
    }
}
