package dev.parley.coordination.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.coordination.process.callback.CallbackKind;
import dev.parley.coordination.process.callback.Calls;
import dev.parley.coordination.process.callback.Hosts;
import dev.parley.coordination.process.callback.ReplicaWorkerLog;
import dev.parley.coordination.process.callback.WorkerLog;
import dev.parley.coordination.process.callback.WorkerReaper;
import dev.parley.coordination.process.host.OutputConfig;
import dev.parley.coordination.process.host.Supervisor;
import dev.parley.store.command.Command;
import dev.parley.store.command.LeaseCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Stage;
import dev.parley.store.view.Workers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A callback singleton with the real agent, supervisor, placer and reaper, on a replica in memory. */
@Tag("slow")
final class ServiceSingletonTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final SingleNode node = SingleNode.start();
    private final ProcessAgent agent =
            new ProcessAgent("n1", node.replica(), () -> PATIENCE, System::nanoTime, why -> {});
    private final Placer placer = new Placer(node.replica(), members -> Set.of(), System::nanoTime);
    private final WorkerLog log = new ReplicaWorkerLog(node.replica());
    private final List<Long> leases = new CopyOnWriteArrayList<>();
    private final AtomicInteger failedStarts = new AtomicInteger();
    private final AtomicInteger failedStops = new AtomicInteger();
    private final TestService service = new TestService(this::respond);
    private final CallbackKind kind = new CallbackKind(
            new Hosts(List.of(service.host())), new Calls(TestProcesses.OUTGOING), log, System::nanoTime);
    private final WorkerReaper reaper = new WorkerReaper("n1", node.replica(), kind, System::nanoTime);

    @BeforeEach
    void begin(@TempDir Path directory) {
        node.useNewestFormat();
        submit(new LivenessCommand.Enter("n1", new UUID(1, 1), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        agent.start(new Supervisor(new Supervisor.Parts(
                TestProcesses.only(kind),
                agent,
                new OutputConfig(directory, 1 << 20, 2),
                System::nanoTime,
                System::currentTimeMillis,
                PATIENCE,
                agent::hangs)));
        placer.start();
        reaper.start();
    }

    @AfterEach
    void end() {
        agent.close();
        reaper.close();
        placer.close();
        service.close();
        node.close();
    }

    private TestService.Answer respond(String request) {
        if (request.contains("stop")) {
            return TestService.Answer.of(failedStops.getAndDecrement() > 0 ? 503 : 200, "{\"state_base64\":\"NDI=\"}");
        }
        leases.add(submit(new LeaseCommand.GrantLease(Duration.ofHours(1))));
        return TestService.Answer.of(
                failedStarts.getAndDecrement() > 0 ? 504 : 200, "{\"lease\":" + leases.getLast() + "}");
    }

    private long submit(Command command) {
        return assertInstanceOf(Replica.Result.Decided.class, node.replica().submit(Submission.of(command), PATIENCE))
                .revision();
    }

    private <T> T read(Function<StateView, T> query) {
        try (StateView view = node.replica().view().orElseThrow()) {
            return query.apply(view);
        }
    }

    private void register() {
        String arguments = "{\"timeout_ms\":60000,\"url\":\"" + service.url() + "\"}";
        submit(new ProcessCommand.PutProcess("p", TestProcesses.retried("callback", arguments)));
        await().atMost(PATIENCE).until(() -> read(view -> Processes.placements(view, "p")).stream()
                .anyMatch(placement -> placement.stage() == Stage.RUNNING));
    }

    @Test
    void aStartWithALostResponseIsRetriedAndItsWorkerIsAskedToStopRepeatedly() {
        failedStarts.set(1);
        register();
        String stop = service.told().getFirst().replace("start", "stop");
        await().atMost(PATIENCE).until(() -> Collections.frequency(service.told(), stop) >= 2);
        assertEquals(1, read(view -> Workers.unconfirmed(view, "p")).size());
    }

    @Test
    void theLeaseOfARemovedProcessEndsAlthoughAnotherWorkerConfirmedTheStop() {
        register();
        submit(new ProcessCommand.DeleteProcess("p"));
        await().atMost(PATIENCE).until(() -> !log.isLeaseLive(leases.getFirst()));
        assertEquals(List.of(), read(Workers::all));
    }

    @Test
    void aShutdownWaitsForASlowStopAndHandsTheStateOver() {
        register();
        failedStops.set(12);
        agent.shutDown(PATIENCE);
        assertEquals(Optional.of(Bytes.utf8("42")), read(view -> Processes.handedOver(view, "p")));
    }
}
