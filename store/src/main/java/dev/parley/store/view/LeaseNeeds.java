package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Rights;
import dev.parley.store.access.Verb;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LeaseId;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The permissions that are needed to use a lease. A lease belongs to the user who granted it, who needs none: others who attach keys to it
 * have agreed to that. A lease that was imported, or granted without access control, belongs to those who may write what is attached to it.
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

    /** As in etcd, renewing a lease without an owner needs the permission to write each of its keys. */
    List<Need> toKeepAlive(long lease) {
        if (isOwn(lease)) {
            return List.of();
        }
        if (isOfAnother(lease)) {
            return List.of(OF_ANOTHER);
        }
        if (ClusterState.formatLevel(view) < EntryCodec.LEVEL_OF_UNOWNED_LEASES) {
            return List.of(OF_NOBODY);
        }
        Rights rights = Access.rights(view, user, revision);
        return firstUnwritableKey(lease, rights)
                .map(key -> List.of(OF_NOBODY, discreet(rights, Verb.WRITE, AccessKind.KEY, key)))
                .orElse(List.of(OF_NOBODY));
    }

    /**
     * Seeks a key in each gap between the user's permissions. Renewals are frequent and overtake other commands, so their work must not grow
     * with the number of keys.
     */
    private Optional<Key> firstUnwritableKey(long lease, Rights rights) {
        KeyRange rest = KeyRange.ALL;
        while (true) {
            Optional<KeyRange> gap =
                    rights.missing(Need.of(Verb.WRITE, AccessKind.KEY, rest)).map(Permission::range);
            Optional<Key> key = gap.flatMap(range -> Leases.firstKeyFrom(view, lease, range.start()));
            if (key.isEmpty() || gap.orElseThrow().contains(KeyRange.single(key.get()))) {
                return key;
            }
            rest = new KeyRange(key.get().bytes(), Optional.empty());
        }
    }

    /** Ending a lease deletes its keys and lets go its locks, so it takes what these would take one by one. */
    List<Need> toEnd(long lease) {
        if (isOwn(lease)) {
            return List.of();
        }
        Rights rights = Access.rights(view, user, revision);
        List<Need> needs = new ArrayList<>(List.of(isOfAnother(lease) ? OF_ANOTHER : OF_NOBODY));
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
