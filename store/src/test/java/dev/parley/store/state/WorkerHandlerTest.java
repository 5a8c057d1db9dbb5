package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.access.AccessKind;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LeaderCommand;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.LockCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.command.WorkerCommand;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Limits;
import dev.parley.store.data.LockName;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.proof.RevisionGap;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.InstanceUsers;
import dev.parley.store.view.Leadership;
import dev.parley.store.view.Leases;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Workers, retries and changed specifications, as the state machine applies them. */
final class WorkerHandlerTest {
    private static final String NODE = StateScript.NODE;
    private static final String URL = "http://service/";
    private static final ProcessSpecification SINGLETON = ProcessHandlerTest.specification(1);

    private StateScript script;
    private long epoch;

    @BeforeEach
    void startCluster() {
        startCluster(EntryCodec.LEVEL_OF_WORKERS);
    }

    private void startCluster(int level) {
        script = new StateScript();
        script.leadUpgraded();
        restartNode();
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, level));
        register("p", "");
    }

    private void restartNode() {
        script.run(new LivenessCommand.Enter(
                NODE, new UUID(5, script.index), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        script.run(new MemberCommand.ClaimLeadership(NODE, new UUID(8, script.index)));
        epoch = Leadership.in(script.map).orElseThrow().epoch();
        for (Placement lost : Processes.placements(script.map)) {
            script.run(new PlacementCommand.ForgetInstance(epoch, lost.name(), NODE, lost.token()));
            script.run(place(lost.name()));
        }
    }

    private void register(String name, String user) {
        script.run(Submission.of(new ProcessCommand.PutProcess(name, SINGLETON)).by(user));
        script.run(place(name));
    }

    private PlacementCommand.PlaceInstance place(String name) {
        long revision = Processes.find(script.map, name).orElseThrow().revision();
        long memberEpoch = LiveMembers.find(script.map, NODE).orElseThrow().memberEpoch();
        return new PlacementCommand.PlaceInstance(epoch, name, revision, NODE, memberEpoch, NODE);
    }

    private Placement placement(String name) {
        return Processes.placement(script.map, name, NODE).orElseThrow();
    }

    private void report(Report report) {
        script.run(new PlacementCommand.ReportInstance("p", NODE, placement("p").token(), report));
    }

    private Outcome retry() {
        return script.run(
                new PlacementCommand.RetryInstance(NODE, placement("p").token(), place("p")));
    }

    private long grant(String user) {
        script.run(Submission.of(new LeaseCommand.GrantLease(Duration.ofMinutes(1)))
                .by(user));
        assertTrue(lives(script.revision()));
        return script.revision();
    }

    private boolean lives(long lease) {
        return Leases.find(script.map, lease).isPresent();
    }

    private long begin(String name) {
        Placement placement = placement(name);
        var begin = new WorkerCommand.BeginWorker(name, placement.token(), placement.workerToken(), URL);
        script.run(begin);
        long token = placement(name).fencingToken();
        script.run(begin);
        assertEquals(token, placement(name).fencingToken(), "a repeated command changes nothing");
        return token;
    }

    private long start(String name, long lease) {
        long token = begin(name);
        script.run(new WorkerCommand.RecordWorkerLease(name, token, URL, lease));
        return token;
    }

    private boolean mayWrite(long token) {
        var fence = new Submission.Fence(Processes.FENCE, "p", token);
        return script.run(new Submission(StateScript.put("k", "v"), "", Optional.empty(), List.of(fence)))
                instanceof Outcome.Stored;
    }

    private long events(String name) {
        return ClusterEvents.from(script.map, 0).stream()
                .filter(event -> event.name().equals(name))
                .count();
    }

    @Test
    void everyReplacedWorkerIsFencedAndEitherLosesItsLeaseOrStaysOnRecord() {
        for (int seed = 0; seed < 100; seed++) {
            startCluster();
            var random = new SplittableRandom(seed);
            Map<Long, Long> leases = new HashMap<>();
            Set<Long> spared = new HashSet<>();
            for (int step = 0; step < 12; step++) {
                disrupt(random);
                long lease = grant("");
                boolean recorded = random.nextInt(4) > 0;
                long token = recorded ? start("p", lease) : begin("p");
                assertTrue(mayWrite(token), "seed " + seed);
                for (long earlier : leases.keySet()) {
                    assertTrue(earlier < token && !mayWrite(earlier), "seed " + seed);
                    boolean lives = lives(leases.get(earlier));
                    assertEquals(lives, Workers.find(script.map, "p", earlier).isPresent(), "seed " + seed);
                    assertTrue(!recorded || lives == spared.contains(earlier), "seed " + seed);
                }
                leases.put(token, lease);
                if (!recorded) {
                    spared.add(token);
                } else if (random.nextInt(4) == 0) {
                    script.run(StateScript.put("held" + step, "v", new Command.LeaseChoice.Existing(lease)));
                    spared.add(token);
                }
            }
        }
    }

    private void disrupt(SplittableRandom random) {
        switch (random.nextInt(4)) {
            case 0 -> restartNode();
            case 1 -> {
                report(new Report.Failed(5, "down"));
                retry();
            }
            case 2 -> {
                script.run(new ProcessCommand.DeleteProcess("p"));
                report(new Report.Released(Optional.empty()));
                register("p", "");
            }
            default -> report(new Report.Ended(1, "timeout"));
        }
    }

    @Test
    void aLeaseThatACurrentWorkerUsesIsKept() {
        long shared = grant("");
        start("p", shared);
        script.run(new WorkerCommand.RetireWorker("p", start("p", shared)));
        assertEquals(List.of(), Workers.unconfirmed(script.map, "p"));
        register("q", "");
        start("q", shared);
        start("p", grant(""));
        assertTrue(lives(shared));
        start("q", grant(""));
        assertFalse(lives(shared));
    }

    @Test
    void aLeaseThatHoldsALockIsKeptUntilTheLockIsReleased() {
        long lease = grant("");
        long replaced = start("p", lease);
        var lock = new LockName(LockName.Kind.LOCK, "printer");
        var acquire =
                new LockCommand.Acquire(lock, "me", new Command.LeaseChoice.Existing(lease), 1, 1, Bytes.EMPTY, false);
        var granted = assertInstanceOf(Outcome.LockGranted.class, script.run(acquire));

        start("p", grant(""));
        assertTrue(lives(lease));

        script.run(new LockCommand.Release(lock, granted.holder().token()));
        script.run(new WorkerCommand.RetireWorker("p", replaced));
        assertFalse(lives(lease));
    }

    @Test
    void aLeaseEndsOnlyWithTheRegistrantsPermissions() {
        var permissions = Stream.of("write key k", "write process q")
                .map(text -> PermissionText.parse(text).orElseThrow())
                .toList();
        script.run(new AccessCommand.PutRole("service", new Permissions(permissions)));
        script.run(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        script.run(new AccessCommand.PutUser("bob", List.of("service"), ""));
        script.run(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        register("q", "bob");
        long foreign = grant("ann");
        long own = grant("bob");
        long token = start("q", foreign);
        start("q", own);
        start("q", grant("bob"));
        assertFalse(lives(own));

        script.run(Submission.of(new AccessCommand.DeleteUser("bob")).by("ann"));
        script.run(Submission.of(new AccessCommand.PutUser("bob", List.of(Access.ROOT), ""))
                .by("ann"));
        script.run(new WorkerCommand.RetireWorker("q", token));
        assertTrue(lives(foreign));
    }

    @Test
    void startsWithoutAResponseLeaveBoundedRecordsAndOneEvent() {
        long first = start("p", grant(""));
        long previous = begin("p");
        for (int i = 0; i < 50; i++) {
            long token = begin("p");
            script.run(new WorkerCommand.RetireWorker("p", previous));
            previous = token;
        }
        assertEquals(
                Limits.REPLACED_WORKERS_MAX + 1, Workers.of(script.map, "p").size());
        assertTrue(Workers.find(script.map, "p", first).isPresent());
        assertEquals(1, events("process_worker_unconfirmed"));
    }

    @Test
    void aWorkerFromBeforeTheUpgradeKeepsItsTokenAndIsRecorded() {
        report(new Report.Running(0));
        long lease = grant("");
        long token = placement("p").token();
        script.run(new WorkerCommand.RecordWorkerLease("p", token, URL, lease));
        assertTrue(mayWrite(token));
        restartNode();
        start("p", grant(""));
        assertFalse(lives(lease));
    }

    @Test
    void aCrashLoopMakesOneEventAndItsRecoveryAnother() {
        for (int failures = 1; failures <= 5; failures++) {
            report(new Report.Failed(0, "down"));
            report(new Report.Failed(0, "down"));
            retry();
            report(new Report.Running(0));
            assertEquals(failures, placement("p").failures());
        }
        script.run(new PlacementCommand.ConfirmRecovery(
                epoch, "p", NODE, placement("p").token()));
        assertEquals(0, placement("p").failures());
        assertEquals(1, events("process_failed"));
        assertEquals(1, events("process_started"));
    }

    @Test
    void aFailureBeforeTheUpgradeIsFinal() {
        startCluster(EntryCodec.LEVEL_OF_INTEGRATIONS);
        report(new Report.Failed(5, "down"));
        assertEquals(1, RecordTail.level(placement("p")));
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_WORKERS));
        assertInstanceOf(Outcome.Superseded.class, retry());
    }

    @Test
    void aChangedSpecificationRestartsInstancesUnlessOnlyTagsDiffer() {
        script.run(new ProcessCommand.UpdateProcess("p", SINGLETON.withTags(List.of("new"))));
        assertFalse(placement("p").withdrawn());
        ProcessSpecification twice = ProcessHandlerTest.specification(2);
        script.run(Submission.of(new ProcessCommand.UpdateProcess("p", twice)).by("bob"));
        assertTrue(placement("p").withdrawn());
        assertEquals(twice, Processes.find(script.map, "p").orElseThrow().specification());
        assertEquals(Optional.of("bob"), Access.ownerOf(script.map, AccessKind.PROCESS, "p"));
        assertEquals(new Outcome.ProcessUnknown("q"), script.run(new ProcessCommand.UpdateProcess("q", twice)));
    }

    private void startClusterWithUsers(int level) {
        startCluster(level);
        Stream.of("ann", "bob", "eve").forEach(user -> script.run(new AccessCommand.PutUser(user, List.of(), "")));
    }

    private void takeOver(String user) {
        var current = Processes.find(script.map, "p").orElseThrow().specification();
        script.run(Submission.of(new ProcessCommand.PutProcess("p", current)).by(user));
    }

    private void update(String user, int instances) {
        var update = new ProcessCommand.UpdateProcess("p", ProcessHandlerTest.specification(instances));
        assertInstanceOf(
                Outcome.ProcessStored.class, script.run(Submission.of(update).by(user)));
    }

    private Optional<String> user() {
        return InstanceUsers.of(script.map, placement("p"));
    }

    private List<String> pins() {
        List<String> pins = new ArrayList<>();
        script.map.cells(SystemKeys.PLACEMENT_OWNERS, (cell, user) -> pins.add(user.utf8()));
        return pins;
    }

    @Test
    void anInstanceAndItsWorkersKeepTheirUserThroughUpdates() {
        startClusterWithUsers(EntryCodec.LEVEL_OF_INSTANCE_USERS);
        takeOver("bob");
        assertEquals(Optional.of("bob"), user());
        update("ann", 2);
        update("eve", 3);
        assertEquals(Optional.of("bob"), user());
        long worker = begin("p");
        assertTrue(
                Workers.find(script.map, "p", worker).orElseThrow().registrant().startsWith("bob#"));

        report(new Report.Released(Optional.empty()));
        script.run(place("p"));
        assertEquals(Optional.of("eve"), user());
        assertEquals(List.of(), pins());
    }

    @Test
    void anOutdatedInstanceWithoutAUserGetsNone() {
        startClusterWithUsers(EntryCodec.LEVEL_OF_INSTANCE_USERS);
        update("ann", 2);
        assertEquals(Optional.empty(), user());
        script.run(new AccessCommand.DeleteUser("ann"));
        takeOver("eve");
        assertEquals(Optional.empty(), user());
    }

    @Test
    void anOutdatedInstanceDoesNotPassToANamesakeOfItsUser() {
        startClusterWithUsers(EntryCodec.LEVEL_OF_INSTANCE_USERS);
        takeOver("bob");
        update("ann", 2);
        script.run(new AccessCommand.DeleteUser("bob"));
        script.run(new AccessCommand.PutUser("bob", List.of(Access.ROOT), ""));
        assertEquals(Optional.of("bob (deleted)"), user());
    }

    @Test
    void anUpdateBeforeTheUpgradeWritesNoPin() {
        startClusterWithUsers(EntryCodec.LEVEL_OF_GRACEFUL_UPDATES);
        takeOver("bob");
        update("ann", 2);
        assertEquals(List.of(), pins());
    }

    @Test
    void anInstanceFromBeforeTheUpgradeKeepsItsUserUntilARestore() {
        startClusterWithUsers(EntryCodec.LEVEL_OF_GRACEFUL_UPDATES);
        takeOver("bob");
        script.run(new LeaderCommand.RaiseFormatLevel(epoch, EntryCodec.LEVEL_OF_INSTANCE_USERS));
        update("ann", 2);
        assertEquals(Optional.of("bob"), user());
        RestoreCleanup.begin(script.map);
        assertEquals(List.of(), pins());
    }

    @Test
    void aRestoredClusterTakesOverTheWorkersButACopyDoesNot() {
        start("p", grant(""));
        RestoreCleanup.begin(script.map);
        assertTrue(Workers.all(script.map).getFirst().isReplaced(script.map));
        RestoreCleanup.begin(script.map, script.revision() + RevisionGap.SIZE, true);
        assertEquals(List.of(), Workers.all(script.map));
    }

    @Test
    void aWorkerCannotBeginUnderAnEarlierPlacement() {
        long earlier = placement("p").token();
        restartNode();
        assertInstanceOf(Outcome.Superseded.class, script.run(new WorkerCommand.BeginWorker("p", earlier, 0, URL)));
    }

    @Test
    void aLateLeaseReportDoesNotMakeAReplacedTokenValidAgain() {
        long replaced = begin("p");
        long current = begin("p");
        script.run(new WorkerCommand.RecordWorkerLease("p", replaced, URL, grant("")));
        assertFalse(mayWrite(replaced));
        assertTrue(mayWrite(current));
    }

    @Test
    void aWorkerKeepsItsFirstLeaseUntilItIsForgotten() {
        long lease = grant("");
        long token = start("p", lease);
        script.run(new WorkerCommand.RecordWorkerLease("p", token, URL, grant("")));
        assertEquals(lease, Workers.find(script.map, "p", token).orElseThrow().lease());
        script.run(new WorkerCommand.ForgetWorker("p", token));
        assertEquals(List.of(), Workers.of(script.map, "p"));
    }

    @Test
    void aSuccessorWithTheSameLeaseReplacesTheRecordAndKeepsTheLease() {
        long lease = grant("");
        long predecessor = start("p", lease);
        start("p", lease);
        assertEquals(Optional.empty(), Workers.find(script.map, "p", predecessor));
        assertTrue(lives(lease));
    }
}
