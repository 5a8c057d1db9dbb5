package dev.parley.coordination.hook;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.coordination.event.Event;
import dev.parley.coordination.event.EventLog;
import dev.parley.coordination.health.NodeReports;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.health.Subsystems;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.MemberCommand;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@SuppressWarnings("try") // what is opened works by itself
final class ListenersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final EventLog events = new EventLog("n3", new UUID(3, 3).toString(), () -> 0);

    private static EventListener noting(List<String> names) {
        return event -> names.add(event.name());
    }

    @Test
    @DisplayName("a listener is told of every event in order, also of those before it began")
    void aListenerIsToldOfEveryEventInOrder() {
        List<String> names = new CopyOnWriteArrayList<>();
        events.add(Event.SYSTEM, "before", "");
        try (Listeners listeners = Listeners.start(events, List.of(noting(names)))) {
            events.add(Event.SYSTEM, "first", "");
            events.add(Event.CLUSTER, "second", "");
            await().atMost(PATIENCE).until(() -> names.size() == 3);
        }
        assertEquals(List.of("before", "first", "second"), names);
    }

    @Test
    void aListenerIsToldOfTheClusterFromWhenTheNodeJoined() {
        List<String> nodes = new CopyOnWriteArrayList<>();
        var board = new StatusBoard(events, new NodeReports(System::nanoTime), Subsystems.starting(List.of()));
        try (SingleNode cluster = SingleNode.start();
                Listeners listeners = Listeners.start(events, List.of(event -> nodes.add(event.node())))) {
            join(cluster, "n2", new UUID(2, 2), board);
            join(cluster, "n3", new UUID(3, 3), board);
            join(cluster, "n4", new UUID(4, 4), board);
            await().atMost(PATIENCE).until(() -> nodes.contains("n4"));
        }
        assertFalse(nodes.contains("n2"), nodes.toString());
        assertEquals("n3", nodes.getFirst());
    }

    private static void join(SingleNode cluster, String node, UUID incarnation, StatusBoard board) {
        var enter = new LivenessCommand.Enter(node, incarnation, "1", List.of(), 1, LivenessCommand.Origin.NONE);
        var register =
                new MemberCommand.RegisterMember(node, new UUID(2, 2), "http://" + node, EntryCodec.FORMAT_LEVEL);
        cluster.replica().submit(Submission.of(register), PATIENCE);
        cluster.replica().submit(Submission.of(enter), PATIENCE);
        try (StateView view = cluster.replica().view().orElseThrow()) {
            board.follow(view);
        }
    }

    @Test
    void oneThatThrowsIsToldOfTheNextEventAndOneThatHangsDelaysNobody() {
        List<String> others = new CopyOnWriteArrayList<>();
        List<String> thrown = new CopyOnWriteArrayList<>();
        EventListener throwing = event -> {
            thrown.add(event.name());
            throw new IllegalStateException("on purpose");
        };
        EventListener hanging = event -> {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        };
        try (Listeners listeners = Listeners.start(events, List.of(hanging, throwing, noting(others)))) {
            events.add(Event.SYSTEM, "a", "");
            events.add(Event.SYSTEM, "b", "");
            await().atMost(PATIENCE).until(() -> others.size() == 2 && thrown.size() == 2);
        }
        assertEquals(others, thrown);
    }

    @Test
    void aListenerIsToldOnlyOfWhatItWants() {
        List<String> names = new CopyOnWriteArrayList<>();
        EventListener picky = new EventListener() {
            @Override
            public boolean wants(Event event) {
                return event.category().equals(Event.CLUSTER);
            }

            @Override
            public void happened(Event event) {
                names.add(event.name());
            }
        };
        try (Listeners listeners = Listeners.start(events, List.of(picky))) {
            events.add(Event.SYSTEM, "not", "");
            events.add(Event.CLUSTER, "this", "");
            await().atMost(PATIENCE).until(() -> !names.isEmpty());
        }
        assertEquals(List.of("this"), names);
    }
}
