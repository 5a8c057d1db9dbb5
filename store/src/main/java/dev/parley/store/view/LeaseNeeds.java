package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;

/**
 * The rights that it takes to use a lease. It belongs to the user who made it, who may do with it as they like: others who put keys under
 * it have agreed to that. One from the time without users belongs to those who may write what is tied to it.
 *
 * @param revision the newest, also of a batch that is being applied
 * @param user who asks
 */
record LeaseNeeds(MapView view, long revision, String user) {
    private static final Need OF_ANOTHER = Need.of(Verb.MANAGE, AccessKind.KEY, KeyRange.ALL);
    private static final Need OF_NOBODY = new Need.Somewhere(Verb.WRITE, AccessKind.KEY);

    boolean isOwn(long lease) {
        return Access.ownsLease(view, user, lease);
    }

    boolean isOfAnother(long lease) {
        return Access.ownerOfLease(view, lease)
                .filter(owner -> !owner.equals(user))
                .isPresent();
    }

    List<Need> toKeepAlive(long lease) {
        return isOwn(lease) ? List.of() : List.of(isOfAnother(lease) ? OF_ANOTHER : OF_NOBODY);
    }

    /** Ending a lease deletes its keys and lets go its locks, so it takes what these would take one by one. */
    List<Need> toEnd(long lease) {
        if (isOwn(lease)) {
            return List.of();
        }
        Rights rights = Access.rights(view, user, revision);
        List<Need> needs = new ArrayList<>(toKeepAlive(lease));
        for (Key key : Leases.keys(view, lease)) {
            needs.add(discreet(rights, Verb.WRITE, AccessKind.KEY, key));
        }
        if (Access.guardsWhatOthersHave(view)) {
            List<Verb> verbs = isOfAnother(lease) ? List.of(Verb.WRITE, Verb.MANAGE) : List.of(Verb.WRITE);
            for (LockName lock : Locks.claimedBy(view, lease)) {
                verbs.forEach(verb -> needs.add(discreet(rights, verb, AccessKind.LOCK, Key.of(lock.name()))));
            }
        }
        return needs;
    }

    /**
     * Only who may end a lease ties a key to it, as with etcd. Otherwise a stranger could use up its room for keys, or keep its users from
     * ending it. Going through its keys is left out where it decides nothing: without a user, and for one who may do everything.
     */
    List<Need> toTieKeyTo(long lease) {
        boolean counts = lease != LeaseId.NONE
                && !user.isEmpty()
                && !isOwn(lease)
                && Access.guardsWhatOthersHave(view)
                && !Access.rights(view, user, revision).isUnlimited();
        return counts ? toEnd(lease) : List.of();
    }

    /** A refusal names what is missing. For a name that the user may not read, it names all instead, which are missing then, too. */
    private static Need discreet(Rights rights, Verb verb, AccessKind kind, Key name) {
        Need need = Need.of(verb, kind, name);
        boolean wouldTell = rights.missing(need).isPresent()
                && rights.missing(Need.of(Verb.READ, kind, name)).isPresent();
        return wouldTell ? Need.of(verb, kind, KeyRange.ALL) : need;
    }
}
