package dev.parley.http.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.failure.ConnectionFailures;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.MeshConfig;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.Transport;
import dev.parley.coordination.health.LivenessReconciler;
import dev.parley.coordination.health.LoopSupervisor;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.http.api.cluster.TestFacts;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.command.Command;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.replica.SingleNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class NodeMonitorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final PeerIdentity self = new PeerIdentity("n1", new UUID(1, 1));
    private final EventLog events = new EventLog("n1", self.incarnation().toString(), () -> 0);
    private final SingleNode node = SingleNode.start();
    private final Mesh alone =
            new Mesh(MeshConfig.of("test", self, System::nanoTime, new SplittableRandom(7)), (peer, lane, receiver) -> {
                throw new Transport.LinkFailure("there is nobody else");
            });

    @AfterEach
    void close() {
        alone.close();
        node.close();
    }

    private NodeMonitor plane(String... parts) {
        var replica = new SwitchableReplica(System::nanoTime);
        replica.open(node.replica());
        return new NodeMonitor(new NodeMonitor.Parts(
                self,
                new LivenessReconciler(self, "1", List.of(), 1),
                replica,
                alone,
                new TestFacts(),
                new Presence(),
                new StatusBoard(events, new NodeReports(System::nanoTime), Subsystems.starting(List.of(parts))),
                Map.of(),
                new LoopSupervisor(System::nanoTime),
                new ConnectionFailures(System::nanoTime),
                new FormatLevelLog(),
                NodeEnvironment.real()));
    }

    private void submit(Command command) {
        assertInstanceOf(Result.Decided.class, node.replica().submit(Submission.of(command), PATIENCE));
    }

    private List<Event> named(String name) {
        return events.after(0, "", 1_000).events().stream()
                .filter(event -> event.name().equals(name))
                .toList();
    }

    @Test
    void whatHappenedToTheClusterBeforeTheNodeCameIsListedAndNoNews() {
        submit(new MemberCommand.RegisterMember("n2", new UUID(3, 3), "http://n2", EntryCodec.FORMAT_LEVEL));
        submit(new LivenessCommand.Enter("n2", new UUID(2, 2), "1", List.of(), 1, LivenessCommand.Origin.NONE));
        try (NodeMonitor plane = plane()) {
            plane.start();
            await().atMost(PATIENCE).until(() -> named("node_joined").size() == 2);
        }
        assertEquals(
                List.of(false, true),
                named("node_joined").stream().map(events::isNews).toList());
    }

    @Test
    @DisplayName("each part that began is told to have stopped")
    void whoListensIsToldThatThePartsStop() {
        try (NodeMonitor plane = plane("persistence", "store")) {
            plane.start();
        }
        for (String name : List.of("subsystem_starting", "subsystem_stopped")) {
            assertEquals(
                    List.of("persistence", "store"),
                    named(name).stream().map(event -> event.field("subsystem")).toList(),
                    name);
        }
    }
}
