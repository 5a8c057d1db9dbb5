package dev.parley.store.state;

import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.data.Lock;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Hooks;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Ledgers;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.Locks;
import dev.parley.store.view.Members;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import dev.parley.store.view.Rollouts;
import dev.parley.store.view.Workers;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Values with which one command is likely to succeed in a given state. The name of a component decides its value: a {@code rollout} is one that is under way,
 * and an {@code epoch} is the leader's. If a new command never succeeds in {@link DeterminismTest}, add its components here.
 *
 * <p>All other names come from a few, so that commands meet. One of each kind is as long as it may be.
 */
final class LikelyValues implements RandomRecords.Values {
    static final List<String> NODES = List.of("n1", "n2", "€".repeat(128));
    static final List<String> NAMES = List.of("a", "b", "x".repeat(128));

    private static final List<Key> PATHS = Stream.of(
                    "a/b/1",
                    "a/b/2",
                    "a/a/1",
                    "a/_base/1",
                    "a/_schema",
                    "b/b/1",
                    "application/_base/1",
                    "c",
                    BoundaryValues.text("a/b/", "€", Key.SIZE_BYTES_MAX),
                    BoundaryValues.text(NAMES.getLast() + "/" + NAMES.getLast() + "/", "x", Key.SIZE_BYTES_MAX))
            .map(Key::of)
            .toList();
    private static final List<String> PREFIXES = List.of("", "a/", "a/b/", "b/", "c");

    private final SplittableRandom random;
    private final MapView state;
    private final long index;
    private final long nowMillis;
    private final long revision;

    // The components of one command must agree on what the command is about.
    private final String name;
    private final String node;
    private final Optional<Placement> placement;
    private final Optional<Leases.Lease> lease;
    private final LockName lock;
    private final long rollout;

    /** @param sender the node that writes the command into the entry at {@code index} */
    LikelyValues(SplittableRandom random, MapView state, String sender, long index, long nowMillis) {
        this.random = random;
        this.state = state;
        this.index = index;
        this.nowMillis = nowMillis;
        revision = ClusterState.revision(state);
        name = pick(NAMES);
        node = random.nextInt(4) > 0 ? sender : pick(NODES);
        List<Placement> placements = Processes.placements(state).stream()
                .filter(placed -> placed.node().equals(node))
                .toList();
        placement = placements.stream()
                .filter(placed -> placed.failures() > 0 && random.nextBoolean())
                .findFirst()
                .or(() -> any(placements).filter(placed -> random.nextInt(6) > 0));
        List<Leases.Lease> leases = new ArrayList<>();
        Leases.visit(state, leases::add);
        lease = any(leases);
        lock = new LockName(pick(List.of(LockName.Kind.values())), name);
        rollout = any(Rollouts.underWay(state)).orElseGet(this::recentRevision);
    }

    /** The fence without which a process cannot write its records. */
    Fence fenceOfProcess() {
        return new Fence(
                Processes.FENCE,
                process(),
                placement.map(Placement::fencingToken).orElse(0L));
    }

    Fence fenceOfLock() {
        return new Fence(
                lock.kind().text(),
                lock.name(),
                holder().map(Lock.Holder::token).orElse(0L));
    }

    @Override
    public Optional<Object> choose(RecordComponent component, Type type) {
        String field = component.getName();
        Class<?> owner = component.getDeclaringRecord();
        if (type instanceof ParameterizedType generic) {
            return owner == IssuerCommand.SignIn.class ? grantedRoles() : container(field, generic);
        } else if (type == long.class || type == Long.class) {
            return Optional.of(number(owner, field));
        } else if (type == int.class) {
            return Optional.of(count(field));
        } else if (type == String.class) {
            return Optional.of(text(owner, field));
        } else if (type == Bytes.class) {
            return Optional.of(bytes(field));
        } else if (type == Key.class) {
            return Optional.of(field.equals("prefix") ? Key.of(pick(List.of("a/b/", "b/", "a/*/1"))) : pick(PATHS));
        } else if (type == KeyRange.class) {
            return Optional.of(random.nextBoolean() ? KeyRange.single(pick(PATHS)) : KeyRange.prefix(bytes("prefix")));
        } else if (type == LockName.class) {
            return Optional.of(lock);
        } else if (type == Duration.class) {
            boolean isZero = field.equals("firstStageMin") && random.nextBoolean();
            return Optional.of(Duration.ofSeconds(isZero ? 0 : random.nextInt(1, 20)));
        } else if (type == UUID.class) {
            return field.equals("store")
                    ? Members.find(state, node).map(Members.Member::store)
                    : LiveMembers.find(state, node)
                            .filter(member -> random.nextBoolean())
                            .map(LiveMember::incarnation);
        } else if (type == Precondition.class) {
            return usually(Precondition.NONE);
        } else if (type == ProcessSpecification.OnLimit.class) {
            return usually(ProcessSpecification.OnLimit.RETRY);
        } else if (type == Report.class && random.nextBoolean()) {
            boolean isRunning = placement
                    .filter(placed -> placed.stage() == Processes.Stage.RUNNING)
                    .isPresent();
            return Optional.of(isRunning ? new Report.Failed(0, name) : new Report.Running(0));
        } else if (type == ProtectedScope.class) {
            return usually(random.nextBoolean() ? ProtectedScope.profile(name) : ProtectedScope.prefix(pick(PREFIXES)));
        }
        return type == OptionalLong.class ? usually(OptionalLong.empty()) : Optional.empty();
    }

    private Optional<Object> container(String field, ParameterizedType type) {
        if (type.getRawType() == Map.class) {
            return Optional.of(Map.of(pick(NAMES), pick(NAMES)));
        } else if (type.getActualTypeArguments()[0] == LedgerEntry.class) {
            return Optional.of(List.of(nextLedgerEntry()));
        }
        return switch (field) {
            case "labels", "approverRoles", "exemptUsers", "untried" -> usually(List.of());
            case "unchanged", "stamp" -> usually(Optional.empty());
            case "roles", "clients", "sessions" -> usually(List.of(pick(NAMES)));
            default -> Optional.empty();
        };
    }

    private Optional<Object> grantedRoles() {
        return Access.issuer(state, name, revision)
                .flatMap(issuer -> any(issuer.settings().groups()))
                .map(group -> List.of(group.role()));
    }

    private LedgerEntry nextLedgerEntry() {
        Ledgers.Head head = Ledgers.Head.in(state, name);
        long stamp = pick(List.of(
                head.stamp() + 1, head.frontier().count(), head.frontier().count() + 1, Limits.STAMP_MAX));
        return new LedgerEntry(head.frontier().count() + 1, stamp, nowMillis, name, pick(PATHS), "", bytes("value"));
    }

    private long number(Class<?> owner, String field) {
        return switch (field) {
            case "epoch" -> Leadership.in(state).map(Leadership::epoch).orElse(0L);
            case "memberEpoch" ->
                LiveMembers.find(state, node).map(LiveMember::memberEpoch).orElse(0L);
            case "index" -> Math.max(0, index - (owner == LeaderCommand.Trim.class ? Limits.ENTRIES_KEPT_MIN + 10 : 1));
            case "writer" -> random.nextLong(index);
            case "atMillis" -> nowMillis;
            case "expiresAtMillis" -> nowMillis + random.nextInt(100_000);
            case "age" -> ClusterClock.ageMillis(state);
            case "lease" ->
                lease.filter(found -> random.nextInt(4) > 0)
                        .map(Leases.Lease::id)
                        .orElseGet(this::recentRevision);
            case "keepalives" -> lease.map(Leases.Lease::keepalives).orElse(0L);
            case "token", "failedToken", "placement" -> token(owner);
            case "ask" -> holder().map(Lock.Holder::ask).orElse(0L);
            case "previous" -> placement.map(Placement::workerToken).orElse(0L);
            case "processRevision" ->
                Processes.find(state, process())
                        .map(Processes.Process::revision)
                        .orElse(0L);
            case "proposal" -> any(ConfigProposals.pending(state)).orElseGet(this::recentRevision);
            case "rollout" -> rollout;
            case "since" ->
                Rollouts.find(state, rollout)
                        .map(found -> pick(found.begun()).revision())
                        .orElse(0L);
            case "review", "outdatedReview" ->
                any(Reviews.all(state, revision).stream()
                                .filter(review -> !review.isClosed())
                                .toList())
                        .map(Review::id)
                        .orElse(0L);
            case "created" ->
                Hooks.find(state, name, revision).map(Hooks.Hook::created).orElse(0L);
            case "sequence" -> ClusterEvents.next(state) - random.nextInt(1, 4);
            case "after" -> Ledgers.count(state, name, revision);
            case "number", "onlyAt", "resealedAt", "min", "max" -> random.nextInt(4) / 3;
            case "keysMax", "bytesMax", "limit" -> random.nextInt(2_000);
            case "revision" -> revisionFor(owner);
            case "checkedRevision", "judgedRevision" -> revision;
            case "restoredRevision" -> Math.max(1, recentRevision());
            default -> field.endsWith("Millis") ? random.nextInt(20_000) : recentRevision();
        };
    }

    private long token(Class<?> owner) {
        if (LockCommand.class.isAssignableFrom(owner)) {
            return fenceOfLock().token();
        }
        long placed = placement.map(Placement::token).orElse(0L);
        return WorkerCommand.class.isAssignableFrom(owner) && owner != WorkerCommand.BeginWorker.class
                ? any(Workers.of(state, process())).map(Workers.Worker::token).orElse(placed)
                : placed;
    }

    private long revisionFor(Class<?> owner) {
        if (owner == RecordHookResult.class) {
            return Hooks.find(state, name, revision).map(Hooks.Hook::revision).orElse(0L);
        } else if (owner == IssuerCommand.StoreKeys.class) {
            return Access.issuer(state, name, revision)
                    .map(Access.Issuer::revision)
                    .orElse(0L);
        }
        return recentRevision();
    }

    private long recentRevision() {
        return Math.max(0, revision - (random.nextBoolean() ? 0 : random.nextInt(12)));
    }

    private int count(String field) {
        return switch (field) {
            case "formatLevel", "level" -> ClusterState.formatLevel(state) + random.nextInt(2);
            case "percent" -> pick(List.of(0, 10, 50, 100));
            default -> random.nextInt(3);
        };
    }

    private String text(Class<?> owner, String field) {
        return switch (field) {
            case "node", "failedNode", "home" -> node;
            case "name" -> isAboutProcess(owner) ? process() : name;
            case "id", "issuer", "ledger" -> name;
            case "user" -> owner == IssuerCommand.SignIn.class && random.nextBoolean() ? "person" : pick(NAMES);
            case "tokenId" -> "token" + random.nextInt(20);
            case "kind" -> pick(List.of(JobStatus.KIND, JobStatus.KIND, "service"));
            case "event" -> pick(List.of("*", "config_changed", "node_joined", "process_started"));
            case "target", "targets", "untried" -> pick(List.of("a/b", "a/a", "b/b", "paths", ""));
            case "layers", "ownLayers" -> pick(PREFIXES);
            case "except", "part", "parent", "uses", "initialFleet" -> random.nextInt(4) > 0 ? "" : pick(NAMES);
            case "passwordHash" -> pick(List.of("", "hash", AccessCommand.PutUser.SAME_PASSWORD));
            case "url" -> "http://" + name;
            default -> pick(NAMES);
        };
    }

    private static boolean isAboutProcess(Class<?> owner) {
        return Stream.of(PlacementCommand.class, WorkerCommand.class, JobCommand.class, ProcessCommand.PutRecord.class)
                .anyMatch(family -> family.isAssignableFrom(owner));
    }

    private String process() {
        return placement.map(Placement::name).orElse(name);
    }

    private Bytes bytes(String field) {
        return Bytes.utf8(
                switch (field) {
                    case "prefix", "prefixes", "text" -> pick(PREFIXES);
                    default -> pick(List.of("", "1", "2", "\"text\"", "{}", "{\"a\":\"${b}\"}"));
                });
    }

    private Optional<Lock.Holder> holder() {
        return Locks.find(state, lock).flatMap(found -> found.holders().stream().findFirst());
    }

    private Optional<Object> usually(Object value) {
        return random.nextInt(8) > 0 ? Optional.of(value) : Optional.empty();
    }

    private <T> Optional<T> any(List<T> candidates) {
        return candidates.isEmpty() ? Optional.empty() : Optional.of(pick(candidates));
    }

    private <T> T pick(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
