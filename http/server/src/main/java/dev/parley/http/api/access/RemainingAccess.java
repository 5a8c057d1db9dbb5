package dev.parley.http.api.access;

import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.cluster.metrics.HoldingKind;
import dev.parley.store.access.UserBinding;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import dev.parley.store.view.Access;
import dev.parley.store.view.Access.Family;
import dev.parley.store.view.ClusterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Says what still works after a withdrawal, and how to end it. A withdrawal ends only what it names, because services may rely on the
 * user's other credentials and on what the user has started. The items are those of {@link UserHoldings}.
 *
 * @param certificatesAreUsers whether a client certificate can identify a user on this node
 */
public record RemainingAccess(LongSupplier epochMillis, boolean certificatesAreUsers) {
    /** The deletion of an issuer can delete thousands of users, and each costs a scan. */
    private static final int USERS_MAX = 100;

    /** What a user without permissions keeps. Tokens and hooks have no effect then. */
    private static final List<HoldingKind> WITHOUT_PERMISSIONS = List.of(HoldingKind.PROCESSES, HoldingKind.LEASES);

    private static final List<HoldingKind> WITH_PERMISSIONS =
            List.of(HoldingKind.TOKENS, HoldingKind.PROCESSES, HoldingKind.HOOKS, HoldingKind.LEASES);

    /** Empty unless the change at this revision took away a password, an issuer's claims, or all roles. */
    List<String> afterChange(Caller caller, MapView view, long revision, String name) {
        Optional<Access.User> before = before(view, Family.USER, name, revision).map(Access.User.class::cast);
        Optional<Access.User> after = before.flatMap(known -> Access.user(view, name, revision));
        if (before.isEmpty() || after.isEmpty() || after.get().revision() != revision) {
            return List.of();
        }
        Access.User old = before.get();
        Access.User user = after.get();
        if (!old.roles().isEmpty() && user.roles().isEmpty()) {
            return holdings(caller, view, revision, name, WITHOUT_PERMISSIONS);
        }
        boolean keptPassword = old.passwordHash().equals(user.passwordHash());
        boolean keptBinding = old.binding().equals(user.binding());
        boolean isWithdrawal = (!keptPassword && !old.passwordHash().isEmpty())
                || (!keptBinding && !(old.binding() instanceof UserBinding.Local));
        return isWithdrawal ? ofUser(caller, view, revision, user, keptPassword, keptBinding) : List.of();
    }

    List<String> afterRevokingToken(Caller caller, MapView view, long revision, String id) {
        return before(view, Family.TOKEN, id, revision)
                .map(token -> afterRevokingTokens(caller, view, revision, ((Access.Token) token).user()))
                .orElse(List.of());
    }

    List<String> afterRevokingTokens(Caller caller, MapView view, long revision, String name) {
        return Access.user(view, name, revision)
                .map(user -> ofUser(caller, view, revision, user, true, true))
                .orElse(List.of());
    }

    List<String> afterDeleting(Caller caller, MapView view, long revision, Collection<String> users) {
        List<String> sentences = new ArrayList<>();
        users.stream()
                .sorted()
                .limit(USERS_MAX)
                .forEach(user -> sentences.addAll(holdings(caller, view, revision, user, WITHOUT_PERMISSIONS)));
        if (users.size() > USERS_MAX) {
            sentences.add("Only the first " + USERS_MAX + " of " + users.size() + " deleted users were checked for"
                    + " processes and leases, which outlast their user. To check another, run: parley user holdings"
                    + " <user>");
        }
        return sentences;
    }

    /** The entry as it was before its latest change up to the revision; empty if the history does not reach back to it. */
    private static Optional<Access.Entry> before(MapView view, Family family, String name, long revision) {
        return view.at(Keyspace.ACCESS, family.keyOf(name), revision)
                .map(Version::modRevision)
                .filter(changed -> changed > ClusterState.compactionRevision(view))
                .flatMap(changed -> Access.find(view, family, name, changed - 1));
    }

    /** A credential that the caller has just set is not listed. */
    private List<String> ofUser(
            Caller caller, MapView view, long revision, Access.User user, boolean keptPassword, boolean keptBinding) {
        String name = user.name();
        List<String> sentences = new ArrayList<>(holdings(caller, view, revision, name, WITH_PERMISSIONS));
        if (!caller.seesHoldingsOf(name)) {
            return sentences;
        }
        if (keptPassword && !user.passwordHash().isEmpty()) {
            sentences.add("The password of " + name + " still works. To end that, set a new password, in the console"
                    + " or with PUT /v1/access/users/" + name + ".");
        }
        if (user.binding() instanceof UserBinding.Person person) {
            sentences.add(name + " can sign in again through the issuer " + person.issuer()
                    + ". To end that, withdraw the person's access at the provider.");
            return sentences;
        }
        if (keptBinding && user.binding() instanceof UserBinding.Workload workload) {
            sentences.add("JWTs from the issuer " + workload.issuer() + " still authenticate as " + name
                    + ". To end that, run: parley user put " + name + " "
                    + String.join(" ", user.roles()) + " --no-issuer");
        }
        if (certificatesAreUsers) {
            sentences.add("A client certificate with the common name " + name + " still authenticates as this user."
                    + " To end that, run: parley user remove " + name);
        }
        return sentences;
    }

    private List<String> holdings(Caller caller, MapView view, long revision, String user, List<HoldingKind> kinds) {
        if (!caller.seesHoldingsOf(user)) {
            return List.of("You may not see what else of " + user + " still works. With the permission read access "
                    + user + ", run: parley user holdings " + user);
        }
        var holdings = new UserHoldings(caller, view, revision, user);
        return kinds.stream()
                .flatMap(kind -> holdings.of(kind, epochMillis.getAsLong()).stream()
                        // The hooks of a deleted namesake are silent.
                        .filter(entry ->
                                kind != HoldingKind.HOOKS || entry.owner().equals(user))
                        .map(entry -> sentence(kind, entry, user)))
                .toList();
    }

    private static String sentence(HoldingKind kind, UserHoldings.Entry entry, String user) {
        boolean isOne = entry.count() == 1;
        String items =
                switch (kind) {
                    case TOKENS -> isOne ? "valid token or session" : "valid tokens or sessions";
                    case PROCESSES -> isOne ? "job or program" : "jobs or programs";
                    case HOOKS -> isOne ? "hook" : "hooks";
                    case LEASES ->
                        isOne ? "lease, which may hold keys and locks" : "leases, which may hold keys and locks";
                    case GROUP_MEMBERS -> isOne ? "group member" : "group members";
                };
        String effect = kind == HoldingKind.PROCESSES ? " that the cluster keeps running" : "";
        String names = entry.names().isEmpty()
                ? ""
                : " (" + String.join(", ", entry.names())
                        + (entry.names().size() < entry.count() ? ", and more)" : ")");
        return entry.owner() + " still has " + entry.count() + " " + items + effect + names + ". To end "
                + (isOne ? "it" : "them") + ", run: parley user release " + user + " " + kind.text()
                + (entry.owner().equals(user) ? "" : " --deleted");
    }
}
