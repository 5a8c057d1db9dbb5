package dev.parley.store.state;

import dev.parley.store.access.Rights;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps what nearly every batch needs, so that it is not decoded from the tables again: the mode of access control, the users' permissions,
 * the guards, the quotas and the accounts of shares. The cache changes no outcome. Each change of a user, a role or
 * the mode makes a new {@link Access.State}, at which the users are forgotten. For the states of one log, on one thread.
 */
public final class ApplyCache {
    private final Map<String, Rights> byUser = new HashMap<>();
    private final Map<String, Long> creations = new HashMap<>();
    private long since;

    private Optional<Access.State> lastState = Optional.empty();
    private Optional<GuardIndex> lastGuards = Optional.empty();
    private Optional<QuotaIndex> lastQuotas = Optional.empty();
    private Shares lastShares = new Shares();
    private long lastIndex;
    private long lastRevision;

    /** Empty unless the last batch ended at this revision: a node that copied the tables of another has skipped batches. */
    Optional<Access.State> stateAt(long revision) {
        return revision == lastRevision ? lastState : Optional.empty();
    }

    /** As {@link #stateAt}. */
    Optional<GuardIndex> guardsAt(long revision) {
        return revision == lastRevision ? lastGuards : Optional.empty();
    }

    /** Empty unless the last batch was the preceding log entry, because the count of a new quota advances without a revision. */
    Optional<QuotaIndex> quotasBefore(long index) {
        return index == lastIndex + 1 ? lastQuotas : Optional.empty();
    }

    /**
     * As {@link #quotasBefore}. A batch changes the accounts in place, so the cache gives them away: if the batch fails halfway, its
     * changes must not reach the next attempt.
     */
    Shares takeSharesBefore(long index) {
        Shares taken = index == lastIndex + 1 ? lastShares : new Shares();
        lastShares = new Shares();
        return taken;
    }

    /** Keeps what holds at the end of a batch. An argument is empty if the batch has not read it since its last change. */
    void keep(
            long index,
            long revision,
            Optional<Access.State> state,
            Optional<GuardIndex> guards,
            Optional<QuotaIndex> quotas,
            Shares shares) {
        lastIndex = index;
        lastRevision = revision;
        lastState = state;
        lastGuards = guards;
        lastQuotas = quotas;
        lastShares = shares;
    }

    /** @param state that of the map at this revision */
    Rights rightsOf(String user, MapView map, long revision, Access.State state) {
        forgetUsersUnlessAt(state);
        Rights known = byUser.get(user);
        if (known == null) {
            known = Access.rights(map, user, revision);
            byUser.put(user, known);
        }
        return known;
    }

    /** Only users who exist are kept, because without access control a client can give any name. */
    long creationOfUser(String user, MapView map, Access.State state) {
        forgetUsersUnlessAt(state);
        Long known = creations.get(user);
        if (known != null) {
            return known;
        }
        long creation = Access.creationOfUser(map, user);
        if (creation != 0) {
            creations.put(user, creation);
        }
        return creation;
    }

    private void forgetUsersUnlessAt(Access.State state) {
        if (state.since() != since) {
            byUser.clear();
            creations.clear();
            since = state.since();
        }
    }
}
