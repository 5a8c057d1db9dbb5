package dev.parley.coordination.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Effects.Area;
import dev.parley.coordination.process.Effects.Effect;
import dev.parley.coordination.process.Effects.Write;
import dev.parley.coordination.process.ProcessStatus.State;
import dev.parley.store.access.PermissionText;
import dev.parley.store.access.Permissions;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.PlacementCommand;
import dev.parley.store.command.PlacementCommand.ReportInstance;
import dev.parley.store.command.PlacementCommand.ReportInstance.Report;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Access;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class ProcessAgentTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Command REGISTER = new ProcessCommand.PutProcess(
            "p",
            new ProcessSpecification(
                    "k",
                    "{}",
                    RestartPolicy.PERMANENT,
                    5,
                    1_000,
                    1,
                    List.of(),
                    true,
                    1_000,
                    1_000,
                    List.of(),
                    Map.of()));

    private final SingleNode node = SingleNode.start();
    private final Set<String> halts = ConcurrentHashMap.newKeySet();
    private final ProcessAgent agent =
            new ProcessAgent("n1", node.replica(), () -> Duration.ofSeconds(1), System::nanoTime, halts::add);
    private final Placer placer = new Placer(node.replica(), members -> Set.of(), System::nanoTime);
    private final Host host = new Host();

    /** Runs nothing, and says that it does. */
    private final class Host implements ProcessHost {
        final Map<String, Effects> running = new ConcurrentHashMap<>();
        final Map<String, Long> tokens = new ConcurrentHashMap<>();
        final AtomicInteger stopsOfAll = new AtomicInteger();
        final AtomicInteger quiesceCalls = new AtomicInteger();
        volatile boolean inRun;
        volatile List<Duration> earlierRestarts = List.of();

        @Override
        public boolean quiesce(String name) {
            quiesceCalls.incrementAndGet();
            return !inRun;
        }

        @Override
        public void start(Assignment assignment, Effects effects, List<Duration> earlierRestarts) {
            this.earlierRestarts = earlierRestarts;
            tokens.put(assignment.name(), assignment.token());
            running.put(assignment.name(), effects);
            agent.changed(assignment.name(), assignment.token(), new Running(0));
        }

        @Override
        public void retry(Assignment assignment, Effects effects) {
            start(assignment, effects);
        }

        @Override
        public List<String> abilities() {
            return List.of("kind:k");
        }

        @Override
        public CompletionStage<Stop> stop(String name, long token, Duration atMost) {
            running.remove(name);
            return CompletableFuture.completedStage(new Stopped(Optional.of(new byte[] {7})));
        }

        @Override
        public List<Held> held() {
            return running.keySet().stream()
                    .map(name -> new Held(name, tokens.get(name)))
                    .toList();
        }

        @Override
        public AutoCloseable follow(String name, int newest, LogListener listener) {
            return () -> {};
        }

        @Override
        public List<Held> stopAll(Duration within) {
            stopsOfAll.incrementAndGet();
            running.clear();
            return List.of();
        }

        @Override
        public void close() {
            running.clear();
        }
    }

    @BeforeEach
    void begin() {
        node.replica().seekLeadership(true);
        await(() -> node.replica().status().leader());
        submit(new LivenessCommand.Enter("n1", new UUID(1, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        agent.start(host);
        placer.start();
        submit(REGISTER);
        await(() -> state() == State.RUNNING);
    }

    @AfterEach
    void end() {
        agent.close();
        placer.close();
        node.close();
        assertEquals(Set.of(), halts);
    }

    private static void await(BooleanSupplier condition) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(condition::getAsBoolean);
    }

    private void submit(Command command) {
        node.replica().submit(Submission.of(command), PATIENCE);
    }

    private State state() {
        try (StateView view = node.replica().view().orElseThrow()) {
            return ProcessStatus.of(view, Processes.find(view, "p").orElseThrow())
                    .state();
        }
    }

    private static Effect write(Effects effects) {
        return effects.write(Write.of(Area.KEYS, "k", new byte[] {1}));
    }

    @Test
    @DisplayName("a node that gets no answers stops what it runs, and runs it again when it gets some")
    void everythingStopsWhileTheClusterDoesNotAnswer() {
        node.disconnect();
        await(() -> host.stopsOfAll.get() > 0 && host.running.isEmpty());
        node.reconnect();
        await(() -> host.running.containsKey("p"));
    }

    @Test
    void aStoppedInstanceGivesItsStateAndIsListenedToNoMore() {
        await(() -> host.running.containsKey("p"));
        Effects effects = host.running.get("p");
        submit(new ProcessCommand.SteerProcess("p", Wish.STOP, ""));
        await(() -> state() == State.STOPPED);

        assertEquals(new Effect.Fenced(), write(effects));
        try (StateView view = node.replica().view().orElseThrow()) {
            assertEquals(Optional.of(Bytes.wrap(new byte[] {7})), Processes.handedOver(view, "p"));
        }
        submit(new ProcessCommand.SteerProcess("p", Wish.RESTART, ""));
        await(() -> state() == State.RUNNING);
        assertEquals(new Effect.Fenced(), write(effects));
        await(() -> host.running.containsKey("p") && write(host.running.get("p")) instanceof Effect.Done);
    }

    @Test
    void theNextPlacementStartsWithTheRestartsOfItsPredecessor() {
        node.useNewestFormat();
        long token = host.tokens.get("p");
        submit(new ReportInstance("p", "n1", token, new Report.Running(2)));
        submit(new ReportInstance("p", "n1", token, new Report.Released(Optional.empty())));

        await(() -> host.tokens.get("p") != token);
        assertEquals(2, host.earlierRestarts.size());
    }

    @Test
    void oneOfManyIdleProcessesCanBeStopped() {
        node.useNewestFormat();
        for (int i = 0; i < 20; i++) {
            submit(new ProcessCommand.PutProcess("idle-" + i, TestProcesses.retried("k", "{}")));
        }
        await(() -> host.running.size() == 21);
        submit(new ProcessCommand.SteerProcess("p", Wish.STOP, ""));
        await(() -> state() == State.STOPPED && host.running.size() == 20);
    }

    private void submitBy(String user, Command command) {
        node.replica().submit(Submission.of(command).by(user), PATIENCE);
    }

    private static String refusal(Effects effects) {
        return assertInstanceOf(Effect.Refused.class, write(effects)).reason();
    }

    /** Returns the effects of an instance of bob, who may write the key k but not read it. */
    private Effects runAsBob() {
        node.useNewestFormat();
        submit(role("worker", "write key k", "write process p"));
        submit(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        submit(new AccessCommand.PutUser("bob", List.of("worker"), ""));
        submit(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        submitBy("bob", REGISTER);
        await(() -> host.running.containsKey("p"));
        Effects effects = host.running.get("p");
        assertInstanceOf(Effect.Done.class, write(effects));
        return effects;
    }

    private static void assertReadIsRefused(String reason, Effects effects) {
        var refusal = assertThrows(Effects.Unavailable.class, () -> effects.read(Area.KEYS, "k"));
        assertTrue(refusal.getMessage().contains(reason), refusal::getMessage);
    }

    @Test
    void aRunKeepsItsUserAfterAnotherUsersUpdate() {
        Effects old = runAsBob();
        host.inRun = true;
        submitBy("ann", new ProcessCommand.UpdateProcess("p", TestProcesses.retried("k", "{}")));
        assertReadIsRefused("bob, who lacks", old);
        assertInstanceOf(Effect.Done.class, write(old));
        submitBy("ann", role("worker", "write process p"));
        assertInstanceOf(Effect.Refused.class, write(old));

        host.inRun = false;
        await(() -> !host.running.getOrDefault("p", old).equals(old));
        assertTrue(host.running.get("p").read(Area.KEYS, "k").isPresent());
        assertReadIsRefused("bob, who lacks", old);
    }

    @Test
    void aRemovedInstanceInheritsNothingFromANamesakeOfItsProcessOrUser() {
        Effects old = runAsBob();
        submitBy("ann", new ProcessCommand.DeleteProcess("p"));
        submitBy("ann", REGISTER);
        assertReadIsRefused("bob, who lacks", old);
        submitBy("ann", new AccessCommand.DeleteUser("bob"));
        submitBy("ann", new AccessCommand.PutUser("bob", List.of(Access.ROOT), ""));
        assertReadIsRefused("bob, who was deleted", old);
    }

    @Test
    void aProcessMayDoWhatTheUserMayWhoRegisteredIt() {
        node.useNewestFormat();
        submit(role("worker", "write key k", "write process p"));
        submit(role("idle", "write process p"));
        submit(new AccessCommand.PutUser("ann", List.of(Access.ROOT), ""));
        submit(new AccessCommand.PutUser("bob", List.of("worker"), ""));
        submit(new AccessCommand.SetMode(Access.Mode.ENFORCE.ordinal()));
        await(() -> host.running.containsKey("p"));
        Effects effects = host.running.get("p");
        assertTrue(refusal(effects).startsWith("the process has no owner"));

        submitBy("bob", REGISTER);
        assertInstanceOf(Effect.Done.class, write(effects));
        assertThrows(Effects.Unavailable.class, () -> effects.read(Area.KEYS, "k"));
        submitBy("ann", REGISTER);
        submitBy("ann", new AccessCommand.PutUser("bob", List.of("idle"), ""));
        assertEquals("the process acts as the user bob, who lacks the permission: write key k", refusal(effects));
        submitBy("ann", new AccessCommand.DeleteUser("bob"));
        assertTrue(refusal(effects).startsWith("the process acts as the user bob, who was deleted"));
        submitBy("ann", new AccessCommand.PutUser("bob", List.of("worker"), ""));
        assertTrue(refusal(effects).startsWith("the process acts as the user bob, who was deleted"), "another bob");
        submitBy("ann", REGISTER);
        assertInstanceOf(Effect.Done.class, write(effects));
    }

    private static Command role(String name, String... permissions) {
        return new AccessCommand.PutRole(
                name,
                new Permissions(Stream.of(permissions)
                        .map(text -> PermissionText.parse(text).orElseThrow())
                        .toList()));
    }

    @Test
    void aNodeThatStopsGivesItsPlacesBack() {
        agent.close();
        assertTrue(host.running.isEmpty());
    }

    /** Withdraws the instance as the leader does for a move, and returns its token once the agent is waiting for the run. */
    private long moveDuringARun() {
        host.inRun = true;
        long token = host.tokens.get("p");
        submit(new PlacementCommand.WithdrawInstance(node.replica().status().epoch(), "p", "n1", token));
        // On a starved machine, the watchdog may stop the instance first.
        await(() -> host.quiesceCalls.get() >= 3 || host.stopsOfAll.get() > 0);
        return token;
    }

    @Test
    void aMoveWaitsForTheEndOfTheRun() {
        long token = moveDuringARun();
        host.inRun = false;
        await(() -> host.tokens.get("p") > token);
    }

    @Test
    void aUsersRestartDoesNotWaitForTheEndOfTheRun() {
        long token = moveDuringARun();
        submit(new ProcessCommand.SteerProcess("p", ProcessCommand.SteerProcess.Wish.RESTART, ""));
        await(() -> host.tokens.get("p") > token);
    }
}
