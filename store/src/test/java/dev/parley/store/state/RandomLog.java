package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Permission;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.Verb;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EntryCodec.Decoded;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProtectedScope.Selection;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Fence;
import dev.parley.store.command.WithCensus;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Limits;
import dev.parley.store.data.TreeStateMap;
import dev.parley.store.state.StateMachine.Applied;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.ConfigProposals;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LogWriters;
import dev.parley.store.view.Members;
import dev.parley.store.view.Protections;
import dev.parley.store.view.Quotas;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A log that three nodes could have written, with every kind of command, and the state that it leads to.
 *
 * <p>Each entry is applied as soon as it is written, with one {@link ApplyCache} as on a node, so that the next commands can name what
 * exists. Most commands get only {@link LikelyValues}, and the others also get {@link BoundaryValues}. The log stays with one subject for a
 * while, because some commands succeed only after several others.
 */
final class RandomLog {
    enum Enforcement {
        NEVER,
        /** From the moment at which the format level allows it. */
        ALWAYS,
        SWITCHED
    }

    /**
     * The cluster begins at {@code firstLevel}, and is upgraded to {@code lastLevel} in the middle of the log.
     *
     * @param favoured kinds of commands that are tried often, whatever the subject
     */
    record Setup(long seed, int firstLevel, int lastLevel, Enforcement enforcement, List<Class<?>> favoured) {
        Setup(long seed, int firstLevel, int lastLevel, Enforcement enforcement) {
            this(seed, firstLevel, lastLevel, enforcement, List.of());
        }

        @Override
        public String toString() {
            return "seed " + seed + ", levels " + firstLevel + " to " + lastLevel + ", enforcement " + enforcement;
        }
    }

    /** An entry, the format level after it, and whether access control was enforced before it. */
    record Step(Bytes encoded, LogEntry entry, Applied applied, int level, boolean wasEnforced) {}

    private static final String ADMINISTRATOR = "admin";
    private static final int ENTRIES_PER_SUBJECT = 40;

    private static final List<Class<?>> ALL_KINDS = kinds(Command.class);
    private static final List<List<Class<?>>> SUBJECTS = List.of(
            ALL_KINDS,
            ALL_KINDS,
            kinds(ProcessCommand.class, PlacementCommand.class, WorkerCommand.class, JobCommand.class),
            kinds(
                    ProcessCommand.PutProcess.class,
                    PlacementCommand.PlaceInstance.class,
                    PlacementCommand.ReportInstance.class,
                    PlacementCommand.ReportInstance.class,
                    PlacementCommand.RetryInstance.class,
                    PlacementCommand.ConfirmRecovery.class,
                    JobCommand.class),
            kinds(ReviewCommand.class, ProtectionCommand.class, ConfigCommand.ProposeChecked.class),
            kinds(ConfigCommand.class, ReviewCommand.class, ProtectionCommand.class, ComputedChange.class),
            kinds(
                    RolloutCommand.class,
                    WithCensus.class,
                    EmergencyOverride.class,
                    ConfigCommand.ReportConfig.class,
                    LeaderCommand.Tick.class,
                    LeaderCommand.RecordCensus.class,
                    LeaderCommand.RecordQueryResult.class),
            kinds(AccessCommand.class),
            kinds(
                    LockCommand.class,
                    LeaseCommand.class,
                    QuotaCommand.class,
                    HookCommand.class,
                    RecordHookResult.class));

    final TreeStateMap map = new TreeStateMap();
    final List<Step> steps = new ArrayList<>();

    private final Setup setup;
    private final SplittableRandom random;
    private final RandomCommands keyCommands;
    private final BoundaryValues boundaries;
    private final ApplyCache cache = new ApplyCache();
    private List<Class<?>> subject = List.of();
    private int levelOfNodes;
    private long nowMillis = 1_700_000_000_000L;

    RandomLog(Setup setup, int rounds) {
        this.setup = setup;
        random = new SplittableRandom(setup.seed());
        keyCommands = new RandomCommands(random.split());
        boundaries = new BoundaryValues(random.split());
        List<List<Class<?>>> subjects = subjectsWith(setup.favoured());
        for (int round = 0; round < rounds; round++) {
            levelOfNodes = round < rounds / 2 ? setup.firstLevel() : setup.lastLevel();
            nowMillis += random.nextInt(3_000);
            String node = pick(LikelyValues.NODES);
            keepHouse(node);
            if (round % ENTRIES_PER_SUBJECT == 0) {
                subject = subjects.get(Math.floorMod(setup.seed() + round / ENTRIES_PER_SUBJECT, subjects.size()));
                liftRestrictions(node);
            }
            if (round == rounds / 4 && setup.seed() % 3 == 1) {
                fillListOfEvents(node);
            }
            writeRandomBatch(node);
        }
        if (setup.seed() % 3 == 0 && new LeaderCommand.CountQuotas(0).sinceLevel() <= level()) {
            countLargeQuota(LikelyValues.NODES.getFirst());
        }
    }

    private static List<Class<?>> kinds(Class<?>... families) {
        return Stream.of(families).flatMap(RandomRecords::kinds).toList();
    }

    /** A favoured command needs the commands of its subject to prepare the state for it. */
    private static List<List<Class<?>>> subjectsWith(List<Class<?>> favoured) {
        List<List<Class<?>>> related = SUBJECTS.stream()
                .filter(kinds -> !kinds.equals(ALL_KINDS) && !Collections.disjoint(kinds, favoured))
                .toList();
        return related.isEmpty() ? SUBJECTS : related;
    }

    /** Freezes and protections would otherwise pile up, and refuse every change of the configuration. */
    private void liftRestrictions(String node) {
        long revision = ClusterState.revision(map);
        for (var freeze : Protections.freezes(map, revision)) {
            write(node, new ProtectionCommand.Unfreeze(new Selection(List.of(freeze.scope()))));
        }
        for (var protection : Protections.all(map, revision)) {
            if (random.nextInt(4) > 0) {
                write(node, new ProtectionCommand.Unprotect(new Selection(List.of(protection.scope()))));
            }
        }
    }

    /** Does what real nodes do by themselves, and so undoes the random commands that would make all later ones fail. */
    private void keepHouse(String node) {
        if (Members.find(map, node)
                .filter(member -> member.formatLevel() == levelOfNodes)
                .isEmpty()) {
            write(node, new MemberCommand.RegisterMember(node, new UUID(1, index()), "", levelOfNodes));
        }
        if (LiveMembers.find(map, node).isEmpty()) {
            write(
                    node,
                    new LivenessCommand.Enter(
                            node, new UUID(2, index()), "", List.of(), 3, LivenessCommand.Origin.NONE));
        }
        if (Leadership.in(map).isEmpty()) {
            write(node, new MemberCommand.ClaimLeadership(node, new UUID(3, index())));
        }
        Members.all(map).stream()
                .filter(member -> !LikelyValues.NODES.contains(member.node()))
                .forEach(stranger -> write(node, new MemberCommand.RemoveMember(stranger.node())));
        if (level() < levelOfNodes) {
            write(node, new LeaderCommand.RaiseFormatLevel(epoch(), levelOfNodes));
        }
        if (!Access.state(map).isConfigured() && level() >= new AccessCommand.SetMode(0).sinceLevel()) {
            createUsers(node);
        }
        if (random.nextInt(8) == 0) {
            write(node, new LeaderCommand.Tick(epoch(), nowMillis));
        }
    }

    /** Besides an administrator, one user has every permission, one has them for names that begin with "a", and one may only read. */
    private void createUsers(String node) {
        List<String> names = LikelyValues.NAMES;
        var initialize = new AccessCommand.Initialize(ADMINISTRATOR, "first", Bytes.utf8("hash"));
        boolean initializes = setup.enforcement() != Enforcement.NEVER && initialize.sinceLevel() <= level();
        write(node, initializes ? initialize : new AccessCommand.PutUser(ADMINISTRATOR, List.of(Access.ROOT), ""));
        createUser(node, names.get(2), List.of(Verb.values()), KeyRange.ALL);
        createUser(node, names.get(0), List.of(Verb.values()), KeyRange.prefix(Bytes.utf8("a")));
        createUser(node, names.get(1), List.of(Verb.READ), KeyRange.ALL);
        if (setup.enforcement() == Enforcement.ALWAYS) {
            write(node, new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        }
    }

    private void createUser(String node, String name, List<Verb> verbs, KeyRange range) {
        List<Permission> permissions = Stream.of(AccessKind.values())
                .flatMap(kind -> verbs.stream().map(verb -> new Permission(verb, kind, range)))
                .filter(permission ->
                        new AccessCommand.PutRole(name, new Permissions(List.of(permission))).sinceLevel() <= level())
                .toList();
        write(node, new AccessCommand.PutRole(name, new Permissions(permissions)));
        write(node, new AccessCommand.PutUser(name, List.of(name), ""));
    }

    /** From then on, every new event moves an old one into the backlogs of the hooks. */
    private void fillListOfEvents(String node) {
        Submission event = Submission.of(new PlacementCommand.NoteRedistribution(epoch(), true, 1));
        write(node, Collections.nCopies(Limits.CLUSTER_EVENTS_MAX, event));
    }

    /** Only a quota with many keys is counted in pieces. This comes last, because so many keys slow down every scan of the map. */
    private void countLargeQuota(String node) {
        keepHouse(node);
        Quotas.all(map, ClusterState.revision(map))
                .forEach(quota -> write(node, new QuotaCommand.DeleteQuota(quota.prefix())));
        for (int first = 0; first <= Limits.KEYS_COUNTED_MAX; first += 100) {
            List<Command.Operation> puts = IntStream.range(first, first + 100)
                    .<Command.Operation>mapToObj(i -> new Command.Operation.Put(
                            Key.of("many/" + i), Bytes.EMPTY, "", new Command.LeaseChoice.None()))
                    .toList();
            write(node, new Command.Transaction(List.of(), puts, List.of()));
        }
        write(node, new QuotaCommand.PutQuota(Bytes.utf8("many/"), 1, 1));
        write(node, new LeaderCommand.CountQuotas(epoch()));
    }

    private void write(String node, Command command) {
        write(node, List.of(StateScript.asWrittenAt(Submission.of(command).by(Submission.OPERATOR), level())));
    }

    private void write(String node, List<Submission> submissions) {
        LogWriters.Writer writer = writerOf(node);
        append(new LogEntry.Batch(writer.id(), writer.applied() + 1, nowMillis, submissions));
    }

    /** Some batches come twice, too early, or from a writer that has been closed. */
    private void writeRandomBatch(String node) {
        LogWriters.Writer writer = writerOf(node);
        List<Submission> submissions = Stream.generate(() -> submission(node))
                .filter(this::mayBeWritten)
                .limit(random.nextInt(8))
                .toList();
        append(new LogEntry.Batch(
                random.nextInt(50) > 0 ? writer.id() : random.nextLong(index()),
                writer.applied() + (random.nextInt(20) > 0 ? 1 : random.nextInt(3)),
                nowMillis - random.nextInt(5_000),
                submissions));
    }

    private LogWriters.Writer writerOf(String node) {
        return LogWriters.all(map).stream()
                .filter(writer -> writer.node().equals(node))
                .findFirst()
                .orElseGet(() -> {
                    append(new LogEntry.Open(new UUID(4, index()), node));
                    return writerOf(node);
                });
    }

    private Submission submission(String node) {
        var likely = new LikelyValues(random, map, node, index(), nowMillis);
        int boundaryPercent = pick(List.of(0, 0, 0, 10, 40));
        var records = new RandomRecords(random, (component, type) -> (random.nextInt(100) < boundaryPercent
                        ? boundaries.choose(component, type)
                        : Optional.<Object>empty())
                .or(() -> likely.choose(component, type)));
        if (level() < EntryCodec.LEVEL_OF_SHARES && random.nextBoolean()) {
            records.withoutTails();
        }
        Command command = command(records);
        Submission submission = new Submission(command, "", idempotency(), fences(command, likely));
        if (random.nextInt(8) == 0) {
            submission = new Submission(
                    command, text(), submission.idempotency(), submission.fences(), text(), "", text(), text());
        }
        return StateScript.asWrittenAt(random.nextInt(8) > 0 ? submission.by(user()) : submission, level());
    }

    private Command command(RandomRecords records) {
        if (random.nextInt(8) == 0) {
            return keyCommands.submission(ClusterState.revision(map), epoch()).command();
        }
        Class<?> kind = pick(setup.favoured().isEmpty() || random.nextInt(4) > 0 ? subject : setup.favoured());
        if (kind == WithCensus.class && random.nextInt(4) > 0) {
            WithCensus counted = records.any(WithCensus.class);
            return new WithCensus(
                    counted.census(), counted.untried(), records.any(RolloutCommand.ProposeRollout.class));
        }
        boolean votes = random.nextInt(5) == 0 && !ConfigProposals.pending(map).isEmpty();
        return votes ? records.any(ConfigCommand.CastVote.class) : (Command) records.any(kind);
    }

    private String user() {
        return random.nextBoolean() ? pick(List.of(ADMINISTRATOR, Submission.OPERATOR)) : pick(LikelyValues.NAMES);
    }

    private Optional<Submission.Idempotency> idempotency() {
        return random.nextInt(6) > 0
                ? Optional.empty()
                : Optional.of(
                        new Submission.Idempotency("id" + random.nextInt(100), Bytes.utf8("" + random.nextInt(2))));
    }

    private List<Fence> fences(Command command, LikelyValues likely) {
        if (command instanceof ProcessCommand.PutRecord || command instanceof JobCommand.RunRecord) {
            return List.of(likely.fenceOfProcess());
        }
        return switch (random.nextInt(40)) {
            case 0, 1 -> List.of(likely.fenceOfLock());
            case 2 -> List.of(new Fence(pick(List.of("lock", "process", text())), text(), 1));
            default -> List.of();
        };
    }

    private String text() {
        return pick(List.of("", "a", "é", BoundaryValues.text("", pick(List.of("x", "€")), Limits.TEXT_BYTES_MAX)));
    }

    /** A node writes nothing above the agreed level. The setup decides the level, and may decide the mode of access control. */
    private boolean mayBeWritten(Submission submission) {
        boolean keepsToSetup =
                switch (innermost(submission.command())) {
                    case LeaderCommand.RaiseFormatLevel raise -> raise.level() <= levelOfNodes;
                    case AccessCommand.SetMode set ->
                        setup.enforcement() == Enforcement.SWITCHED
                                || (set.mode() == Access.Mode.ENFORCE.ordinal())
                                        == (setup.enforcement() == Enforcement.ALWAYS);
                    default -> true;
                };
        return keepsToSetup && submission.command().sinceLevel() <= level();
    }

    private static Command innermost(Command command) {
        return command.unconditional().equals(command) ? command : innermost(command.unconditional());
    }

    private void append(LogEntry written) {
        boolean wasEnforced = Access.state(map).mode() == Access.Mode.ENFORCE;
        try {
            Bytes encoded = EntryCodec.encode(written);
            Decoded decoded = EntryCodec.decode(encoded);
            LogEntry entry = assertInstanceOf(Decoded.Entry.class, decoded, decoded::toString)
                    .entry();
            Applied applied = StateMachine.apply(map, index(), encoded.size(), entry, cache);
            steps.add(new Step(encoded, entry, applied, level(), wasEnforced));
        } catch (RuntimeException | AssertionError failure) {
            String shortened = written.toString().replaceAll("(.)\\1{20,}+", "$1…");
            throw new AssertionError(setup + ", entry " + index() + ": " + shortened, failure);
        }
    }

    private long index() {
        return steps.size() + 1;
    }

    private long epoch() {
        return Leadership.in(map).map(Leadership::epoch).orElse(0L);
    }

    private int level() {
        return ClusterState.formatLevel(map);
    }

    private <T> T pick(List<T> candidates) {
        return candidates.get(random.nextInt(candidates.size()));
    }
}
