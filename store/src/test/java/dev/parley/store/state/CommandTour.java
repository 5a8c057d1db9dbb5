package dev.parley.store.state;

import static dev.parley.store.state.ConfigProposalFixtures.put;
import static dev.parley.store.state.ConfigProposalFixtures.release;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.access.UserBinding;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.LeaseChoice;
import dev.parley.store.command.Command.Operation;
import dev.parley.store.command.ComputedChange;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.Propose;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.EmergencyOverride;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.EtcdFirstRevision;
import dev.parley.store.command.EtcdGrantLease;
import dev.parley.store.command.EtcdTransaction;
import dev.parley.store.command.HookCommand;
import dev.parley.store.command.HookOptions;
import dev.parley.store.command.HookScope;
import dev.parley.store.command.IssuerCommand;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LedgerCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.LogEntry;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ProtectionCommand;
import dev.parley.store.command.ProtectionPolicy;
import dev.parley.store.command.QuotaCommand;
import dev.parley.store.command.RangeRead;
import dev.parley.store.command.RecordHookResult;
import dev.parley.store.command.RenewLogin;
import dev.parley.store.command.ReservationCommand;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.ReviewCommand;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.RolloutCommand;
import dev.parley.store.command.RolloutCommand.Wish;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WithCensus;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.LedgerEntry;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import dev.parley.store.rollout.Audience;
import dev.parley.store.rollout.Census;
import dev.parley.store.rollout.InstanceReport;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.Target;
import dev.parley.store.rollout.TrialStatus;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterClock;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.Leases;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs every kind of command on items that are as large as the limits allow, and measures each step. */
final class CommandTour {
    /**
     * @param kinds the command and those that it encloses, the innermost last
     * @param isBulk whether the command is meant to read or change many entries, or large ones
     */
    record Step(List<Class<?>> kinds, boolean isBulk, CostMeter cost, int answerBytes) {
        String name() {
            return kinds.getLast().getSimpleName();
        }
    }

    private static final String USER = "ann";
    private static final String NODE = StateScript.NODE;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Bytes JSON = Bytes.utf8("{}");
    private static final LivenessCommand.Origin ORIGIN = LivenessCommand.Origin.NONE;

    private final StateScript script;
    private final List<Step> steps = new ArrayList<>();
    private long epoch;
    private long memberEpoch;

    private CommandTour(StateScript script) {
        this.script = script;
    }

    static List<Step> through(TeamCluster cluster) {
        var tour = new CommandTour(cluster.script);
        tour.prepare(new AccessCommand.PutRole("team", everyPermission()));
        tour.joining();
        tour.keys();
        tour.leasesAndLocks();
        tour.ledgers();
        tour.configuration();
        tour.rollouts();
        tour.reviews();
        tour.hooks();
        tour.processes();
        tour.access();
        tour.housekeeping();
        return tour.steps;
    }

    /** Unlike root, a user with this role has its permissions checked. */
    private static Permissions everyPermission() {
        return new Permissions(Stream.of(AccessKind.values())
                .flatMap(kind -> Stream.of("read ", "write ", "manage ").map(verb -> verb + kind.text()))
                .flatMap(text -> PermissionText.parse(text + " *").or(() -> PermissionText.parse(text)).stream())
                .toList());
    }

    private void joining() {
        run(new MemberCommand.RegisterMember(NODE, StateScript.STORE, "http://n1", EntryCodec.FORMAT_LEVEL));
        run(new MemberCommand.DeclareStore(NODE, StateScript.STORE, 1));
        epoch = script.index + 1;
        run(new MemberCommand.ClaimLeadership(NODE, new UUID(2, 2)));
        memberEpoch = script.index + 1;
        run(new LivenessCommand.Enter(NODE, new UUID(3, 3), "1", List.of(), 1, ORIGIN));
        run(new PlacementCommand.AnnounceAbilities(NODE, memberEpoch, List.of("cron")));
        run(new EtcdFirstRevision());
    }

    private void keys() {
        KeyRange many = KeyRange.prefix(Bytes.utf8("many/"));
        KeyRange large = KeyRange.prefix(Bytes.utf8("large/"));
        fill("many/", Limits.KEYS_PER_COMMAND_MAX + 1, new LeaseChoice.None());
        for (int i = 0; i < 4; i++) {
            prepare(StateScript.put("large/" + i, "x".repeat(Limits.VALUE_BYTES_MAX)));
        }
        long filled = script.revision();
        bulk(new QuotaCommand.PutQuota(many.start(), 100_000, 1L << 30));
        bulk(new LeaderCommand.CountQuotas(epoch));
        run(StateScript.put("many/", "x"));
        run(new QuotaCommand.DeleteQuota(many.start()));
        bulk(new Command.Transaction(
                List.of(), List.of(new Operation.Range(large, Limits.RANGE_ITEMS_MAX)), List.of()));
        bulk(EtcdTransaction.of(new EtcdTransaction.Request.Range(RangeRead.of(large))));
        bulk(StateScript.put("large/0", "x"));
        bulk(StateScript.delete("large/1"));
        bulk(new Command.DeleteRange(many, true));
        bulk(new Command.Restore(many, filled));
    }

    /** Puts keys of the greatest length. */
    private void fill(String prefix, int count, LeaseChoice lease) {
        String padded = prefix + "k".repeat(Key.SIZE_BYTES_MAX - prefix.length() - 5);
        for (int first = 0; first < count; first += Limits.OPERATIONS_PER_TRANSACTION_MAX) {
            List<Operation> puts = IntStream.range(
                            first, Math.min(count, first + Limits.OPERATIONS_PER_TRANSACTION_MAX))
                    .<Operation>mapToObj(i -> new Operation.Put(Key.of(padded + i), JSON, "", lease))
                    .toList();
            prepare(new Command.Transaction(List.of(), puts, List.of()));
        }
    }

    private void leasesAndLocks() {
        // Only for a lease without an owner are the permissions for its keys checked.
        long lease = ((Outcome.LeaseGranted) run(new EtcdGrantLease(-7, HOUR, true))).lease();
        long other = ((Outcome.LeaseGranted) run(new LeaseCommand.GrantLease(HOUR))).lease();
        fill("leased/", Limits.KEYS_PER_LEASE_MAX, new LeaseChoice.Existing(lease));
        run(new LeaseCommand.KeepLeaseAlive(lease));
        run(new LeaderCommand.CheckpointLeases(
                epoch, List.of(new LeaderCommand.CheckpointLeases.Remaining(other, 0, HOUR))));
        bulk(new LeaseCommand.RevokeLease(lease));

        var name = new LockName(LockName.Kind.SEMAPHORE, "pool");
        int permits = Limits.PERMITS_MAX;
        var all = new LockCommand.Acquire(name, "first", new LeaseChoice.Own(HOUR), permits, permits, JSON, false);
        long token = ((Outcome.LockGranted) run(all)).holder().token();
        IntFunction<Command> waiter =
                i -> new LockCommand.Acquire(name, "w" + i, new LeaseChoice.Existing(other), 1, permits, JSON, true);
        for (int i = 1; i < Limits.WAITERS_PER_LOCK_MAX; i++) {
            prepare(waiter.apply(i));
        }
        long ask = ((Outcome.LockQueued) run(waiter.apply(0))).waiter().ask();
        run(new LockCommand.Abandon(name, other, "w0", ask, false));
        run(new LockCommand.SetCandidateValue(name, token, JSON));
        bulk(new LockCommand.Release(name, token));
        var election = new LockName(LockName.Kind.ELECTION, "leader");
        var campaign = new LockCommand.Acquire(election, "first", new LeaseChoice.Own(HOUR), 1, 1, JSON, false);
        run(new LockCommand.MarkReturned(
                election, ((Outcome.LockGranted) run(campaign)).holder().token()));
        bulk(new LeaderCommand.ExpireLease(
                epoch, other, Leases.find(script.map, other).orElseThrow().keepalives()));
        run(new LockCommand.PutGuard("pool", "guard", Bytes.utf8("pool/")));
        run(new LockCommand.DeleteGuard("pool", "guard"));
        queuesBehindAProcess();
    }

    private void queuesBehindAProcess() {
        String name = "contested";
        run(new ProcessCommand.PutProcess(name, job("{}")));
        List<Long> leases = new ArrayList<>();
        for (LockName.Kind kind : LockName.Kind.values()) {
            leases.add(((Outcome.LeaseGranted) run(new LeaseCommand.GrantLease(HOUR))).lease());
            var lease = new LeaseChoice.Existing(leases.getLast());
            var lock = new LockName(kind, name);
            int waiters = kind == LockName.Kind.LOCK ? Limits.WAITERS_PER_LOCK_MAX : 10;
            for (int i = 0; i < waiters; i++) {
                prepare(new LockCommand.Acquire(lock, "w" + i, lease, 1, Limits.PERMITS_MAX, Bytes.EMPTY, true));
            }
        }
        bulk(new ProcessCommand.DeleteProcess(name));
        leases.forEach(lease -> bulk(new LeaseCommand.RevokeLease(lease)));
    }

    private void ledgers() {
        List<LedgerEntry> entries = LongStream.rangeClosed(1, 1_000)
                .mapToObj(i -> new LedgerEntry(i, i, 1, USER, Key.of("k"), "", JSON))
                .toList();
        bulk(new LedgerCommand.LoadEntries("book", 0, entries));
        run(new LedgerCommand.AppendEntry("book", Key.of("k"), JSON, "", Optional.empty()));
    }

    private ProposeChecked checked(String path) {
        return new ProposeChecked(release(put(path, "1")), Optional.empty(), Optional.empty(), script.revision());
    }

    private void configuration() {
        var scope = ConfigScope.prefix(Bytes.utf8("billing/"));
        run(release(put("billing/prod/pool", "1")));
        long before = script.revision();
        run(ConfigProposalFixtures.ifUnchanged("billing/", before, put("billing/prod/pool", "2")));
        run(new ConfigCommand.ProposeRollback(checked("billing/prod/pool"), before));
        run(new ComputedChange.ComparedWith(scope, script.revision(), checked("billing/prod/a")));
        run(new ComputedChange.WithNewNames(Bytes.wrap(new byte[32]), script.revision(), checked("billing/prod/b")));
        run(new ReservationCommand.ReserveTurn(1, List.of("billing"), List.of("billing"), 1_000, 1_000));
        run(new ComputedChange.UnderReservation(1, new ConfigCommand.KeepConfig()));
        run(new ReservationCommand.CancelReservation(1));
        run(new ConfigCommand.PutSchema(Key.of("billing/"), JSON, script.revision()));
        run(new Command.WhenMatches(Command.Precondition.NONE, new ConfigCommand.DeleteSchema(Key.of("billing/"))));
        run(new ConfigCommand.ReportConfig("c0", scope, script.revision(), true, ""));
        run(new ConfigCommand.ReportConfig("c0", ConfigScope.path(Key.of("billing/prod/pool")), 1, true, ""));

        prepare(new MemberCommand.RegisterMember("n2", StateScript.STORE, "http://n2", EntryCodec.FORMAT_LEVEL));
        run(new ConfigCommand.AbortProposal(((Outcome.Proposed) run(checked("billing/prod/b"))).proposal()));
        long pending = ((Outcome.Proposed) prepare(largest("catalog"))).proposal();
        long writer = script.open("n2");
        bulk(new ConfigCommand.CastVote(pending, true, ""));
        script.open(NODE);
        run(new MemberCommand.CloseWriter(writer));
        run(new MemberCommand.RemoveMember("n2"));
    }

    /** As many paths, bytes of paths and bytes of values as a proposal may have. */
    private static Propose largest(String application) {
        int count = Limits.CHANGES_PER_PROPOSAL_MAX;
        String folder = application + "/prod/" + "f".repeat(90 - application.length()) + "/";
        String value = "1".repeat(Limits.VALUE_BYTES_MAX / count);
        return release(IntStream.range(0, count)
                .mapToObj(i -> put(folder + i, value))
                .toArray(ConfigCommand.ConfigChange[]::new));
    }

    private void rollouts() {
        var group = new Census.Group(
                new Target("orders", List.of("prod")),
                List.of(1L),
                1,
                true,
                List.of(new Census.Candidate("c0", 1)),
                "",
                List.of());
        var census = new Census(List.of(group), true, 0, "");
        var proposal = new RolloutCommand.ProposeRollout(
                largest("orders"), ConfigProposalFixtures.plan(0, new Audience(50, List.of())));
        long id = ((Outcome.Proposed) bulk(new WithCensus(census, List.of(), proposal))).proposal();
        long since = script.revision();
        long age = ClusterClock.ageMillis(script.map);
        String target = group.target().name();
        List<String> layers = List.of("orders/prod/");

        run(new RolloutCommand.NoteReaders(id, since, names("reader")));
        run(new RolloutCommand.NoteSessions(id, since, names("session"), names("s"), ""));
        run(new RolloutCommand.NoteInstances(
                id, since, target, TrialStatus.OFFERED, names("instance"), names("s"), ""));
        run(new RolloutCommand.NoteStart(id, "starting", List.of(), "s", target, ""));
        run(new ConfigCommand.ReportConfig(
                "reader0", ConfigScope.prefix(Bytes.utf8(layers.getFirst())), since, true, ""));
        run(new RolloutCommand.ReportTrial(id, since, "session0", "s0", TrialStatus.HEALTHY, "", age));
        var trials = List.of(new InstanceReport.Trial(id, since, TrialStatus.HEALTHY));
        run(new RolloutCommand.ReportInstance(new InstanceReport(
                "instance0", "s0", target, age, "", trials, since, true, layers, "", "", false, List.of())));
        run(new LeaderCommand.RecordQueryResult(epoch, id, QueryResult.PASSING, age));
        run(new LeaderCommand.RecordCensus(epoch, id, census, age));
        run(new LeaderCommand.Tick(epoch, script.clockMillis));

        var orders = new ProtectedScope.Selection(List.of(ProtectedScope.prefix("orders/")));
        bulk(new ProtectionCommand.Freeze(orders, ""));
        run(new ProtectionCommand.Unfreeze(orders));
        bulk(new RolloutCommand.AcceptUntried(id, List.of(target), ""));
        bulk(new EmergencyOverride("incident", new RolloutCommand.SteerRollout(id, Wish.FINISH, "")));
    }

    private static List<String> names(String stem) {
        return IntStream.range(0, Limits.LABELS_MAX).mapToObj(i -> stem + i).toList();
    }

    private void reviews() {
        var billing = new ProtectedScope.Selection(List.of(ProtectedScope.prefix("billing/")));
        run(new ProtectionCommand.Protect(billing, new ProtectionPolicy(1, List.of(), List.of(), Duration.ZERO)));
        long first = ((Outcome.ReviewStored) run(new ReviewCommand.OpenReview(checked("billing/prod/c")))).review();
        run(new ReviewCommand.RejectReview(first, ""));
        ReviewedChange change =
                ReviewedChange.of(checked("billing/prod/d")).with(new ReviewedChange.Effect(JSON, script.revision()));
        long second = ((Outcome.ReviewStored) run(new ReviewCommand.OpenReviewOfEffect(change, 0))).review();
        runAs("bob", new ReviewCommand.ApproveReview(second, script.revision(), 5_000));
        run(new ProtectionCommand.Unprotect(billing));
    }

    private void hooks() {
        String url = "http://receiver";
        long created = ((Outcome.HookStored) run(new HookCommand.PutHook("pager", "*", url, 0))).revision();
        run(new PlacementCommand.NoteRedistribution(epoch, false, 1));
        run(new LeaderCommand.HookNotified(epoch, "pager", created, ClusterEvents.next(script.map) - 1));
        run(new RecordHookResult("pager", created, "node_left", "", 1, 1));
        var scope = new HookScope("billing/", List.of());
        run(new HookCommand.PutFilteredHook("pager", "*", url, 0, scope));
        run(new HookCommand.PutHookWithOptions("pager", "*", url, 0, scope, HookOptions.DEFAULT, false));
        run(new HookCommand.DeleteHook("pager"));
    }

    private static ProcessSpecification job(String arguments) {
        return new ProcessSpecification(
                JobStatus.KIND,
                arguments,
                RestartPolicy.PERMANENT,
                5,
                10_000,
                1,
                List.of(),
                false,
                5_000,
                5_000,
                List.of(),
                Map.of());
    }

    private PlacementCommand.PlaceInstance placing(String name) {
        long revision = Processes.find(script.map, name).orElseThrow().revision();
        return new PlacementCommand.PlaceInstance(epoch, name, revision, NODE, memberEpoch, NODE);
    }

    private long tokenOf(String name) {
        return Processes.placement(script.map, name, NODE).orElseThrow().token();
    }

    private void report(String name, Report report) {
        run(new PlacementCommand.ReportInstance(name, NODE, tokenOf(name), report));
    }

    private Submission fenced(String name, Command command) {
        var fence = new Submission.Fence(Processes.FENCE, name, tokenOf(name));
        return new Submission(command, "", Optional.empty(), List.of(fence)).by(USER);
    }

    private void processes() {
        String name = "backup";
        run(new ProcessCommand.PutProcess(name, job("{}")));
        run(placing(name));
        long first = tokenOf(name);
        run(new WorkerCommand.BeginWorker(name, first, 0, "http://worker"));
        long lease = ((Outcome.LeaseGranted) prepare(new LeaseCommand.GrantLease(HOUR))).lease();
        run(new WorkerCommand.RecordWorkerLease(name, first, "http://worker", lease));
        Optional<Bytes> value = Optional.of(Bytes.wrap(new byte[4 << 10]));
        IntFunction<Submission> record =
                i -> fenced(name, new ProcessCommand.PutRecord(name, Key.of("r" + i), value, "", OptionalLong.empty()));
        for (int i = 2; i < Limits.RECORDS_PER_PROCESS_MAX; i++) {
            assertInstanceOf(Outcome.Stored.class, script.run(record.apply(i)));
        }
        measureDone(record.apply(0), false);
        run(new JobCommand.RequestRun(name));
        measureDone(fenced(name, new JobCommand.ClaimRequestedRun(name, Key.of("run"), JSON)), false);
        long claimed =
                Processes.record(script.map, name, Key.of("run")).orElseThrow().modRevision();
        measureDone(
                fenced(name, new JobCommand.FinishRun(name, Key.of("run"), JSON, claimed, 1, false, "exit 1")), false);

        report(name, new Report.Failed(5, "exit 1"));
        run(new PlacementCommand.RetryInstance(NODE, first, placing(name)));
        run(new WorkerCommand.RetireWorker(name, first));
        run(new WorkerCommand.ForgetWorker(name, first));
        report(name, new Report.Running(0));
        run(new PlacementCommand.ConfirmRecovery(epoch, name, NODE, tokenOf(name)));
        report(name, new Report.Finished(0));
        run(new PlacementCommand.ForgetInstance(epoch, name, NODE, tokenOf(name)));
        prepare(placing(name));
        run(new PlacementCommand.WithdrawInstance(epoch, name, NODE, tokenOf(name)));
        run(new ProcessCommand.UpdateProcess(name, job("{\"a\":1}")));
        run(new ProcessCommand.SteerProcess(name, ProcessCommand.SteerProcess.Wish.STOP, ""));
        bulk(new ProcessCommand.DeleteProcess(name));
    }

    private void access() {
        operate(new AccessCommand.Initialize("first", "first", JSON));
        run(TeamCluster.role("guests"));
        run(new AccessCommand.PutUser("guest", List.of("guests"), ""));
        IntFunction<Command> token = i -> new AccessCommand.PutToken("guest" + i, "guest", JSON, 0);
        for (int i = 1; i < CountedLimit.TOKENS.share(); i++) {
            prepare(token.apply(i));
        }
        run(token.apply(0));
        run(new AccessCommand.DeleteToken("guest0"));
        bulk(new AccessCommand.DeleteTokens("guest", "guest1"));
        run(new AccessCommand.DeleteUser("guest"));
        run(new RenewLogin(1, script.clockMillis + 1_000));

        var groups = List.of(new IssuerSettings.GroupRole("/guests", "guests"));
        var settings = new IssuerSettings("https://corp", "parley", "", "", groups, "groups", "", List.of(), "");
        var stored = (Outcome.AccessStored) operate(new IssuerCommand.PutIssuer("corp", settings, false, Bytes.EMPTY));
        operate(new IssuerCommand.StoreKeys("corp", stored.revision(), JSON));
        operate(new IssuerCommand.SignIn("corp", "7", "person", List.of("guests"), "session", JSON, Long.MAX_VALUE));
        operate(new AccessCommand.PutBoundUser(
                "robot", List.of(), "", new UserBinding.Workload("corp", Map.of("sub", "1"))));
        prepare(new AccessCommand.DeleteUser("robot"));
        operate(new IssuerCommand.DeleteIssuer("corp"));
        run(new AccessCommand.DeleteRole("guests"));
        prepare(new AccessCommand.SetMode(Access.Mode.OBSERVE.ordinal()));
        operate(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));

        for (int i = 0; i < 3_000; i++) {
            script.run(Submission.of(new LeaseCommand.GrantLease(HOUR)).by("eli"));
        }
        run(new AccessCommand.DeleteUser("eli"));
    }

    private void housekeeping() {
        for (long passed = 0; passed <= TokenSweep.INTERVAL.toMillis(); passed += 10_000) {
            script.clockMillis += 10_000;
            run(new LeaderCommand.Tick(epoch, script.clockMillis));
        }
        run(new Command.Compact(script.revision() - 1));
        run(new LeaderCommand.ForgetHistory(epoch, script.revision()));
        run(new MemberCommand.ReportDurable(NODE, StateScript.STORE, script.index));
        bulk(new LeaderCommand.Trim(epoch, script.index - Limits.ENTRIES_KEPT_MIN));
        // There is no level above the newest one.
        var raise = Submission.of(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.FORMAT_LEVEL));
        assertInstanceOf(Outcome.Superseded.class, measure(raise, false));
        prepare(new MemberCommand.RegisterMember("n2", StateScript.STORE, "http://n2", EntryCodec.FORMAT_LEVEL));
        prepare(new LivenessCommand.Enter("n2", new UUID(4, 4), "1", List.of(), 1, ORIGIN));
        run(new LivenessCommand.Expire(epoch, "n2", new UUID(4, 4), false, ORIGIN));
        run(new LivenessCommand.Resign(epoch, ORIGIN));
        run(new LivenessCommand.Leave(NODE, new UUID(3, 3), ORIGIN));
    }

    private Outcome prepare(Command command) {
        return assertDone(command, script.run(Submission.of(command).by(Submission.OPERATOR)));
    }

    private Outcome run(Command command) {
        return runAs(USER, command);
    }

    private Outcome operate(Command command) {
        return runAs(Submission.OPERATOR, command);
    }

    private Outcome runAs(String user, Command command) {
        return measureDone(Submission.of(command).by(user), false);
    }

    private Outcome bulk(Command command) {
        return measureDone(Submission.of(command).by(USER), true);
    }

    private Outcome measureDone(Submission submission, boolean isBulk) {
        return assertDone(submission.command(), measure(submission, isBulk));
    }

    private static Outcome assertDone(Command command, Outcome outcome) {
        return assertInstanceOf(Outcome.Done.class, outcome, () -> command.getClass() + " got " + outcome);
    }

    /** A put follows in the same entry, so that the step pays for whatever it has dropped from the cache. */
    private Outcome measure(Submission submission, boolean isBulk) {
        Submission probe = Submission.of(StateScript.put("probe", "x")).by(USER);
        var meter = new CostMeter(script.map);
        var entry = new LogEntry.Batch(script.writer, ++script.batches, script.clockMillis, List.of(submission, probe));
        Outcome outcome = ((StateMachine.Applied.Batch) script.applyTo(meter, entry))
                .answers()
                .getFirst()
                .outcome();
        steps.add(new Step(
                kindsOf(submission.command()).toList(),
                isBulk,
                meter,
                OutcomeCodec.encode(outcome).size()));
        return outcome;
    }

    private static Stream<Class<?>> kindsOf(Command command) {
        Stream<Class<?>> enclosed =
                switch (command) {
                    case Command.WhenMatches when -> kindsOf(when.command());
                    case EmergencyOverride override -> kindsOf(override.command());
                    case WithCensus counted -> kindsOf(counted.command());
                    case ComputedChange computed -> kindsOf(computed.command());
                    default -> Stream.empty();
                };
        return Stream.concat(Stream.of(command.getClass()), enclosed);
    }
}
