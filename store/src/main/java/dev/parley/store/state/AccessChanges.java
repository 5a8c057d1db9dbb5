package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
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
import dev.parley.store.view.Ownership;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the changes of access control that form one revision, and maintains the number of entries in each family. */
final class AccessChanges {
    private static final Key MODE = Key.of("mode");

    private final BatchContext run;
    private final List<Change> changes = new ArrayList<>();
    private final Set<String> deletedUsers = new HashSet<>();
    private Mode mode;

    AccessChanges(BatchContext run) {
        this.run = run;
        this.mode = run.access().mode();
    }

    /** The revision that last changed an entry; 0 if the entry does not exist. */
    long revisionOf(Family family, String name) {
        return run.map()
                .liveAt(Keyspace.ACCESS, family.keyOf(name), run.revision())
                .map(Version.Live::modRevision)
                .orElse(0L);
    }

    long count(Family family) {
        return SystemKeys.number(run.map(), SystemKeys.accessCount(family.text()), 0);
    }

    private void addToCount(Family family, int difference) {
        SystemKeys.putNumber(run.map(), SystemKeys.accessCount(family.text()), count(family) + difference);
    }

    /** The refusal of a new entry in a family that is full. From level 14, {@link TokenLimits} decides about tokens. */
    Optional<Outcome> limitRefusal(Family family, String name, String creator) {
        if (family == Family.TOKEN && run.formatLevel() >= EntryCodec.LEVEL_OF_INTEGRATIONS) {
            return Optional.empty();
        }
        return revisionOf(family, name) == 0 ? run.limitRefusal(family.limit(), 1, creator) : Optional.empty();
    }

    /** A new user must be the first change, because clearing its name can commit revisions. */
    void put(Family family, String name, Bytes content) {
        if (revisionOf(family, name) == 0) {
            if (family == Family.USER) {
                UserRetirement.beforeCreation(run, name);
            }
            addToCount(family, 1);
        }
        if (family == Family.TOKEN) {
            TokenLimits.transfer(run, name, Access.userOfToken(content));
            TokenIndex.remove(run, name);
        }
        run.put(Keyspace.ACCESS, family.keyOf(name), "", content);
        if (family == Family.TOKEN) {
            TokenIndex.add(run, name);
        }
        changes.add(new Change(Keyspace.ACCESS, family.keyOf(name)));
    }

    /** Counts a new entry toward its creator's share. A token counts toward the share of its user instead. */
    void addToShare(Family family, String name, String creator) {
        if (family != Family.TOKEN && run.formatLevel() >= EntryCodec.LEVEL_OF_SHARES) {
            run.addToShare(family.limit(), Key.of(name), creator);
        }
    }

    /** Deletes an entry that exists. The commit deletes the tokens of deleted users. */
    void delete(Family family, String name) {
        if (family == Family.TOKEN) {
            TokenLimits.transfer(run, name, "");
            TokenIndex.remove(run, name);
        } else {
            run.removeFromShare(family.limit(), Key.of(name));
        }
        run.map().put(Keyspace.ACCESS, family.keyOf(name), new Version.Tombstone(run.nextRevision()));
        addToCount(family, -1);
        changes.add(new Change(Keyspace.ACCESS, family.keyOf(name)));
        if (family == Family.USER) {
            deletedUsers.add(name);
            LeaseCounts.retire(run, name);
        }
    }

    void setMode(Mode next) {
        mode = next;
        run.put(Keyspace.ACCESS, MODE, "", Bytes.utf8(next.name()));
        changes.add(new Change(Keyspace.ACCESS, MODE));
    }

    /** Commits the changes together with their entry in the audit ledger. */
    void commit(Submission submission) {
        if (!deletedUsers.isEmpty()) {
            TokenIndex.ofUsers(run, deletedUsers).forEach(id -> delete(Family.TOKEN, id));
        }
        AccessLedger.append(run, submission).ifPresent(changes::add);
        commitUnaudited(submission.author());
        if (!deletedUsers.isEmpty() && Ownership.isByIdentity(run.map())) {
            if (LeaseCounts.retiresWithoutRewrite(run)) {
                Ownership.retireWithoutLeases(run.map(), run.unkept(), deletedUsers::contains);
            } else {
                Ownership.retire(run.map(), run.unkept(), deletedUsers::contains);
            }
            UserRetirement.afterDeletion(run, submission.author(), deletedUsers);
        }
    }

    /** Commits housekeeping that changes nobody's permissions. */
    void commitUnaudited(String author) {
        run.commit(author, changes);
        Access.putState(run.map(), new Access.State(mode, run.revision()));
        run.accessChanged();
    }
}
