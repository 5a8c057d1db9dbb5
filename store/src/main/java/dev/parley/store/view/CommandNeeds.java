package dev.parley.store.view;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.ClientCommand;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EtcdFirstRevision;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.WithCensus;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rights that a command takes, whatever becomes of it. A transaction takes those of both branches, because the answer tells which one
 * was chosen.
 *
 * @param view says whom things belong to, and which keys end with a lease
 * @param revision the newest, also of a batch that is being applied
 * @param user who asks
 */
public record CommandNeeds(MapView view, long revision, String user) {
    public List<Need> of(ClientCommand command) {
        return switch (command) {
            case Command.Put put -> withLeases(List.of(write(KeyRange.single(put.key()))), leasesOf(put));
            case Command.Delete delete -> List.of(write(KeyRange.single(delete.key())));
            case Command.DeleteRange delete -> List.of(write(delete.range()));
            case Command.Transaction transaction -> withLeases(ofKeys(transaction), leasesOf(transaction));
            case EtcdTransaction transaction -> withLeases(ofKeys(transaction), leasesOf(transaction));
            case EtcdGrantLease grant -> List.of(new Need.Somewhere(Verb.WRITE, AccessKind.KEY));
            case EtcdFirstRevision first -> List.of();
            case LeaseCommand.GrantLease grant -> List.of(new Need.Somewhere(Verb.WRITE, AccessKind.KEY));
            case LeaseCommand.KeepLeaseAlive keep -> leases().toKeepAlive(keep.lease());
            case LeaseCommand.RevokeLease revoke -> leases().toEnd(revoke.lease());
            case Command.Compact compact -> List.of(Need.ofCluster(Verb.WRITE));
            case Command.Restore restore -> List.of(write(restore.range()));
            case LedgerCommand.AppendEntry append -> List.of(Need.of(Verb.WRITE, AccessKind.LEDGER, append.ledger()));
            case LedgerCommand.LoadEntries load -> List.of(Need.of(Verb.WRITE, AccessKind.LEDGER, load.ledger()));
            case LockCommand lock -> of(lock);
            case ConfigCommand config -> of(config);
            case RolloutCommand rollout -> of(rollout);
            case ProtectionCommand protection -> of(protection);
            case ReviewCommand review -> new ReviewNeeds(view, revision, user).of(review);
            case EmergencyOverride override -> ofEmergency(of(override.command()));
            case WithCensus counted -> of(counted.command());
            case ComputedChange computed -> of(computed.command());
            case ProcessCommand process -> of(process);
            case JobCommand.RequestRun request -> List.of(Need.of(Verb.WRITE, AccessKind.PROCESS, request.name()));
            case JobCommand.RunRecord record -> of(record.put());
            // A hook is told of the whole cluster, so whoever makes one must be allowed to read that.
            case HookCommand.Save put ->
                List.of(Need.of(Verb.MANAGE, AccessKind.HOOK, put.id()), Need.ofCluster(Verb.READ));
            case HookCommand.DeleteHook delete when isOwn(AccessKind.HOOK, delete.id()) -> List.of();
            case HookCommand.DeleteHook delete -> List.of(Need.of(Verb.MANAGE, AccessKind.HOOK, delete.id()));
            // Who may only write below the prefix must not lift its quota.
            case QuotaCommand quota -> List.of(Need.of(Verb.MANAGE, AccessKind.KEY, KeyRange.prefix(quota.prefix())));
            // Everybody may have tokens of their own.
            case AccessCommand.PutToken put when put.user().equals(user) -> List.of();
            case AccessCommand.DeleteToken delete when isOwnToken(delete.id()) -> List.of();
            case AccessCommand.DeleteTokens delete when delete.user().equals(user) -> List.of();
            case AccessCommand access -> List.of(of(access));
            case Command.WhenMatches when -> of(when.command());
        };
    }

    /** Whether this is a write of keys whose needs depend on the state, because it names a lease. */
    public static boolean dependsOnLease(Command command) {
        return switch (command) {
            case LeaseCommand.RevokeLease revoke -> true;
            case Command.Put put -> !leasesOf(put).isEmpty();
            case Command.Transaction transaction -> !leasesOf(transaction).isEmpty();
            case EtcdTransaction transaction -> !leasesOf(transaction).isEmpty();
            default -> false;
        };
    }

    private boolean isOwn(AccessKind kind, String name) {
        return !user.isEmpty()
                && Access.ownerOf(view, kind, name).filter(user::equals).isPresent();
    }

    private boolean isOwnToken(String id) {
        return ownerOfToken(id).filter(user::equals).isPresent();
    }

    private Optional<String> ownerOfToken(String id) {
        return Access.token(view, id, revision).map(Access.Token::user);
    }

    private static Need write(KeyRange keys) {
        return Need.of(Verb.WRITE, AccessKind.KEY, keys);
    }

    private static Need read(KeyRange keys) {
        return Need.of(Verb.READ, AccessKind.KEY, keys);
    }

    private static List<Need> ofKeys(Command.Transaction transaction) {
        List<Need> needs = new ArrayList<>();
        transaction.comparisons().forEach(compared -> needs.add(read(KeyRange.single(compared.key()))));
        for (List<Command.Operation> branch : List.of(transaction.success(), transaction.failure())) {
            for (Command.Operation operation : branch) {
                needs.add(
                        switch (operation) {
                            case Command.Operation.Put put -> write(KeyRange.single(put.key()));
                            case Command.Operation.Get get -> read(KeyRange.single(get.key()));
                            case Command.Operation.Delete delete -> write(delete.range());
                            case Command.Operation.Range range -> read(range.range());
                        });
            }
        }
        return needs;
    }

    /** All that a transaction takes but for the leases that it names, which depend on the state. */
    public static List<Need> ofKeys(EtcdTransaction transaction) {
        List<Need> needs = new ArrayList<>();
        transaction.comparisons().forEach(compared -> needs.add(read(compared.range())));
        for (List<EtcdTransaction.Request> branch : List.of(transaction.success(), transaction.failure())) {
            for (EtcdTransaction.Request request : branch) {
                switch (request) {
                    case EtcdTransaction.Request.Put put -> add(needs, KeyRange.single(put.key()), put.previous());
                    case EtcdTransaction.Request.DeleteRange delete -> add(needs, delete.range(), delete.previous());
                    case EtcdTransaction.Request.Range range ->
                        needs.add(read(range.read().range()));
                    case EtcdTransaction.Request.Nested nested -> needs.addAll(ofKeys(nested.transaction()));
                }
            }
        }
        return needs;
    }

    /** @param previous whether the answer has what the keys were before */
    private static void add(List<Need> needs, KeyRange written, boolean previous) {
        needs.add(write(written));
        if (previous) {
            needs.add(read(written));
        }
    }

    private LeaseNeeds leases() {
        return new LeaseNeeds(view, revision, user);
    }

    /** @param tied the leases that the command ties keys to */
    private List<Need> withLeases(List<Need> ofKeys, List<Long> tied) {
        if (tied.isEmpty()) {
            return ofKeys;
        }
        List<Need> needs = new ArrayList<>(ofKeys);
        tied.stream().distinct().forEach(lease -> needs.addAll(leases().toTieKeyTo(lease)));
        return needs;
    }

    private static List<Long> leasesOf(Command.Put put) {
        return leaseOf(put.lease()).map(List::of).orElse(List.of());
    }

    private static List<Long> leasesOf(Command.Transaction transaction) {
        List<Long> tied = new ArrayList<>();
        for (List<Command.Operation> branch : List.of(transaction.success(), transaction.failure())) {
            for (Command.Operation operation : branch) {
                if (operation instanceof Command.Operation.Put put) {
                    leaseOf(put.lease()).ifPresent(tied::add);
                }
            }
        }
        return tied;
    }

    private static List<Long> leasesOf(EtcdTransaction transaction) {
        List<Long> tied = new ArrayList<>();
        for (List<EtcdTransaction.Request> branch : List.of(transaction.success(), transaction.failure())) {
            for (EtcdTransaction.Request request : branch) {
                if (request instanceof EtcdTransaction.Request.Put put) {
                    put.lease().ifPresent(tied::add);
                } else if (request instanceof EtcdTransaction.Request.Nested nested) {
                    tied.addAll(leasesOf(nested.transaction()));
                }
            }
        }
        return tied;
    }

    private List<Need> of(LockCommand command) {
        return switch (command) {
            // Whoever asks for a lock under the lease of another is granted what that one holds.
            case LockCommand.Acquire acquire -> ofLock(acquire.lock(), leaseOf(acquire.lease()));
            // Nobody needs a right to let go what is theirs.
            case LockCommand.Abandon abandon when leases().isOwn(abandon.lease()) -> List.of();
            case LockCommand.Abandon abandon -> ofLock(abandon.lock(), Optional.of(abandon.lease()));
            case LockCommand.Release release -> ofLock(release.lock(), leaseOf(release.lock(), release.token()));
            case LockCommand.SetCandidateValue set -> ofLock(set.lock(), leaseOf(set.lock(), set.token()));
            case LockCommand.MarkReturned mark -> ofLock(mark.lock(), leaseOf(mark.lock(), mark.token()));
            case LockCommand.PutGuard put -> {
                List<Need> needs = new ArrayList<>(ofGuard(put.lock(), put.id()));
                needs.add(write(KeyRange.prefix(put.prefix())));
                yield needs;
            }
            case LockCommand.DeleteGuard delete -> ofGuard(delete.lock(), delete.id());
        };
    }

    /** Whoever changes or deletes a guard opens the keys that it guards. */
    private List<Need> ofGuard(String lock, String id) {
        Need change = Need.of(Verb.WRITE, AccessKind.LOCK, lock);
        return view.liveAt(Keyspace.GUARD, LockName.guardKey(lock, id), revision)
                .map(guard -> List.of(change, write(KeyRange.prefix(guard.value()))))
                .orElse(List.of(change));
    }

    private static Optional<Long> leaseOf(LeaseChoice choice) {
        return choice instanceof LeaseChoice.Existing(long lease) ? Optional.of(lease) : Optional.empty();
    }

    /** @param lease of the hold that it is about, which belongs to whoever the lease belongs to */
    private List<Need> ofLock(LockName lock, Optional<Long> lease) {
        Need write = Need.of(Verb.WRITE, AccessKind.LOCK, lock.name());
        return lease.filter(leases()::isOfAnother).isPresent()
                ? List.of(write, Need.of(Verb.MANAGE, AccessKind.LOCK, lock.name()))
                : List.of(write);
    }

    private Optional<Long> leaseOf(LockName name, long token) {
        return Locks.find(view, name).flatMap(lock -> lock.holders().stream()
                .filter(holder -> holder.token() == token)
                .map(Lock.Holder::claim)
                .map(Lock.Claim::lease)
                .findFirst());
    }

    private List<Need> of(ProtectionCommand command) {
        boolean isFreeze = command instanceof ProtectionCommand.Freeze || command instanceof ProtectionCommand.Unfreeze;
        IncidentRights incident = IncidentRights.of(view, revision, user);
        return command.selection().scopes().stream()
                .map(scope -> isFreeze && incident.mayFreeze(scope)
                        ? new Need.Somewhere(Verb.WRITE, AccessKind.INCIDENT)
                        : Need.of(Verb.MANAGE, AccessKind.CONFIG, scope.enclosingRange()))
                .toList();
    }

    private List<Need> of(ConfigCommand command) {
        return switch (command) {
            case ConfigCommand.Propose propose ->
                write(propose.changes().stream().map(ConfigCommand.ConfigChange::path));
            // A refusal names a path that has changed.
            case ConfigCommand.ProposeIfUnchanged propose ->
                Stream.concat(
                                of(propose.proposal()).stream(),
                                propose.unchanged().ranges().stream()
                                        .map(range -> Need.of(Verb.READ, AccessKind.CONFIG, range)))
                        .toList();
            case ConfigCommand.ProposeChecked propose -> ofChecked(propose);
            // Without the incident permission, it is an ordinary release.
            case ConfigCommand.ProposeRollback rollback -> of(rollback.release());
            case ConfigCommand.KeepConfig keep -> List.of();
            // Nodes vote, and end what they proposed for somebody. No request makes these.
            case ConfigCommand.CastVote vote -> List.of();
            case ConfigCommand.AbortProposal abort -> List.of();
            case ConfigCommand.PutSchema put ->
                List.of(toChangeSchema(KeyRange.prefix(put.prefix().bytes()), this::may));
            case ConfigCommand.DeleteSchema delete ->
                List.of(toChangeSchema(KeyRange.prefix(delete.prefix().bytes()), this::may));
            case ConfigCommand.ReportConfig report ->
                List.of(Need.of(Verb.READ, AccessKind.CONFIG, report.scope().range()));
        };
    }

    private static List<Need> write(Stream<Key> paths) {
        return paths.map(path -> Need.of(Verb.WRITE, AccessKind.CONFIG, path)).toList();
    }

    private List<Need> of(RolloutCommand command) {
        return switch (command) {
            case RolloutCommand.ProposeRollout propose -> of(propose.proposal());
            case RolloutCommand.SteerRollout steer -> toSteer(steer.rollout());
            case RolloutCommand.AcceptUntried accept -> toSteer(accept.rollout());
            // Nodes say what they showed to whom. No request makes this.
            case RolloutCommand.NoteReaders note -> List.of();
            case RolloutCommand.NoteSessions note -> List.of();
            case RolloutCommand.NoteInstances note -> List.of();
            case RolloutCommand.NoteStart note -> List.of();
            // The node has checked the permissions for the layers, which depend on whether a layer has entries.
            case RolloutCommand.ReportInstance report -> List.of();
            // Reading any one path of the roll-out is enough, which the request's handler checks.
            case RolloutCommand.ReportTrial report -> List.of(new Need.Somewhere(Verb.READ, AccessKind.CONFIG));
        };
    }

    private List<Need> toSteer(long id) {
        return Rollouts.find(view, id)
                .map(rollout -> write(rollout.paths().stream()))
                .orElse(List.of(new Need.Somewhere(Verb.WRITE, AccessKind.CONFIG)));
    }

    /** An emergency needs the permission to manage everything that the command writes. */
    private static List<Need> ofEmergency(List<Need> ordinary) {
        List<Need> needs = new ArrayList<>(ordinary);
        for (Need need : ordinary) {
            if (need instanceof Need.Of of && of.verb() == Verb.WRITE) {
                needs.add(Need.of(Verb.MANAGE, AccessKind.CONFIG, of.range()));
            }
        }
        return needs;
    }

    private boolean may(Need need) {
        return Access.rights(view, user, revision).missing(need).isEmpty();
    }

    /**
     * Whoever may only write values must not be able to loosen the rules for them. Either {@code write schema} or {@code manage config}
     * suffices, and a refusal names the latter.
     *
     * @param may tests the user's permissions
     */
    public static Need toChangeSchema(KeyRange paths, Predicate<Need> may) {
        Need narrow = Need.of(Verb.WRITE, AccessKind.SCHEMA, paths);
        return may.test(narrow) ? narrow : Need.of(Verb.MANAGE, AccessKind.CONFIG, paths);
    }

    public static Need ofApplicationSchema(String application, Predicate<Need> may) {
        return toChangeSchema(KeyRange.prefix(Bytes.utf8(application + "/")), may);
    }

    private List<Need> ofChecked(ConfigCommand.ProposeChecked propose) {
        List<Need> needs = new ArrayList<>(of(propose.proposal()));
        propose.unchanged().stream()
                .flatMap(unchanged -> unchanged.ranges().stream())
                .forEach(range -> needs.add(Need.of(Verb.READ, AccessKind.CONFIG, range)));
        ApplicationSchemas.redefinedBy(propose.proposal().changes())
                .forEach(application -> needs.add(ofApplicationSchema(application, this::may)));
        return needs;
    }

    private static List<Need> of(ProcessCommand command) {
        return switch (command) {
            case ProcessCommand.PutProcess put -> List.of(Need.of(Verb.WRITE, AccessKind.PROCESS, put.name()));
            case ProcessCommand.UpdateProcess update -> List.of(Need.of(Verb.WRITE, AccessKind.PROCESS, update.name()));
            case ProcessCommand.DeleteProcess delete -> List.of(Need.of(Verb.WRITE, AccessKind.PROCESS, delete.name()));
            case ProcessCommand.SteerProcess steer -> List.of(Need.of(Verb.WRITE, AccessKind.PROCESS, steer.name()));
            // The node that runs the process writes it, and proves that by the fence.
            case ProcessCommand.PutRecord put -> List.of();
        };
    }

    private Need of(AccessCommand command) {
        String name =
                switch (command) {
                    case AccessCommand.PutRole put -> put.name();
                    case AccessCommand.DeleteRole delete -> delete.name();
                    case AccessCommand.PutUser put -> put.name();
                    case AccessCommand.PutBoundUser put -> put.name();
                    case IssuerCommand change -> change.issuer();
                    case AccessCommand.DeleteUser delete -> delete.name();
                    case AccessCommand.PutToken put -> put.user();
                    case AccessCommand.DeleteToken delete ->
                        ownerOfToken(delete.id()).orElse(delete.id());
                    case AccessCommand.DeleteTokens delete -> delete.user();
                    case AccessCommand.SetMode set -> "mode";
                    case AccessCommand.Initialize initial -> "mode";
                };
        return Need.of(Verb.MANAGE, AccessKind.ACCESS, name);
    }
}
