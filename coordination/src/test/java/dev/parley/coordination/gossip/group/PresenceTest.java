package dev.parley.coordination.gossip.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.coordination.gossip.group.GroupEntry.Kind;
import dev.parley.store.data.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One member uses three nodes, whose links deliver in order but at different speeds. */
class PresenceTest {
    private static final int NODES = 3;

    private record Letter(int from, int to, Bytes content) {}

    private final Random random = new Random();
    private final GroupState[] states = new GroupState[NODES];
    private final UUID[] lives = new UUID[NODES];
    private final int[] connections = new int[NODES];
    private final List<Letter> inFlight = new ArrayList<>();
    private boolean isRenewing;

    /** Plays version 1.3, which treats a connection as a renewal and its end as a removal, and knows no kinds or successors. */
    private int oldNode = -1;

    private boolean isPresent() {
        return isRenewing || Arrays.stream(connections).sum() > 0;
    }

    private IntStream others(int node) {
        return IntStream.range(0, NODES).filter(other -> other != node && states[other] != null);
    }

    private void apply(int node, GroupState.Outcome outcome) {
        assertFalse(outcome.ask());
        if (node != oldNode) {
            for (GroupEvent event : outcome.events().getOrDefault("g", List.of())) {
                assertFalse(event instanceof GroupEvent.Left && isPresent(), "n" + node + " reports a false departure");
            }
        }
        outcome.toPeers().ifPresent(message -> others(node).forEach(to -> send(node, to, message)));
    }

    private void send(int from, int to, GroupMessage message) {
        inFlight.add(new Letter(from, to, (from == oldNode || to == oldNode ? released(message) : message).encode()));
    }

    private static GroupMessage released(GroupMessage message) {
        return switch (message) {
            case GroupMessage.Change change ->
                new GroupMessage.Change(change.version(), released(change.entries()), change.gone(), List.of());
            case GroupMessage.Whole whole ->
                new GroupMessage.Whole(whole.version(), true, true, released(whole.entries()));
            default -> message;
        };
    }

    private static List<GroupEntry> released(List<GroupEntry> entries) {
        return entries.stream()
                .map(entry -> entry.with(entry.term(), entry.left() ? Kind.FAREWELL : Kind.RENEWED))
                .toList();
    }

    private void deliver(Predicate<Letter> awaited) {
        while (inFlight.stream().anyMatch(awaited)) {
            Letter any = inFlight.get(random.nextInt(inFlight.size()));
            Letter first = inFlight.stream()
                    .filter(letter -> letter.from() == any.from() && letter.to() == any.to())
                    .findFirst()
                    .orElseThrow();
            inFlight.remove(first);
            apply(
                    first.to(),
                    states[first.to()].received(
                            "n" + first.from(), lives[first.from()], GroupMessage.decode(first.content())));
        }
    }

    private void restart(int node) {
        deliver(letter -> true);
        connections[node] = 0;
        states[node] = null;
        others(node).forEach(other -> apply(other, states[other].reachable("n" + node, false)));
        assertSettlesOnTheTruth();
        states[node] = new GroupState("n" + node);
        lives[node] = new UUID(random.nextLong(), 1);
        others(node).forEach(other -> {
            connect(node, other);
            connect(other, node);
        });
        assertSettlesOnTheTruth();
    }

    private void connect(int from, int to) {
        send(from, to, new GroupMessage.Whole(states[from].version(), true, true, states[from].everything()));
        apply(from, states[from].connected("n" + to, lives[to]));
        assertEquals(Map.of(), states[from].reachable("n" + to, true).events(), "a dead process's members came back");
    }

    private void assertSettlesOnTheTruth() {
        deliver(letter -> true);
        others(-1).forEach(node -> {
            assertEquals(isPresent(), states[node].find("g", "ann").isPresent(), "at n" + node);
            assertEquals(isPresent() ? Map.of("g", 1) : Map.of(), states[node].sizes());
        });
    }

    private void join(int node, boolean isRenewal) {
        apply(
                node,
                states[node].join(
                        "g", "ann", "", Bytes.EMPTY, isRenewal ? OptionalLong.of(1) : OptionalLong.empty(), 0, 0));
    }

    /** Other nodes may lag, but this one has heard of the member's newer connections. */
    private void close(int node) {
        deliver(letter -> letter.to() == node || oldNode >= 0);
        connections[node]--;
        if (node != oldNode) {
            apply(node, states[node].leaveOnce("g", "ann"));
        } else if (connections[node] == 0) {
            apply(node, states[node].leave("g", "ann"));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, -1", "2, -1", "3, -1", "4, 0", "5, 1", "6, 2"})
    void aUserIsPresentExactlyWhileAConnectionLasts(long seed, int old) {
        random.setSeed(seed);
        oldNode = old;
        IntStream.range(0, NODES).forEach(this::restart);
        for (int step = 0; step < 3_000; step++) {
            int node = random.nextInt(NODES);
            int choice = random.nextInt(30);
            if (choice == 0) {
                restart(node);
            } else if (choice < 9) {
                connections[node]++;
                join(node, node == oldNode);
            } else if (connections[node] > 0) {
                close(node);
            }
            if (!isPresent() || oldNode >= 0 || random.nextInt(10) == 0) {
                assertSettlesOnTheTruth();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aMemberThatRenewsThroughAnyNodeLeavesOnlyWhenItEnds(long seed) {
        random.setSeed(seed);
        IntStream.range(0, NODES).forEach(this::restart);
        for (int round = 0; round < 100; round++) {
            int last = 0;
            isRenewing = true;
            for (int renewal = 0; renewal < 10; renewal++) {
                int node = random.nextInt(NODES);
                deliver(letter -> letter.to() == node);
                join(node, true);
                last = node;
            }
            assertSettlesOnTheTruth();
            isRenewing = false;
            switch (round % 3) {
                case 0 -> restart(last);
                case 1 -> apply(last, states[last].expire(1));
                default -> apply(0, states[0].leave("g", "ann"));
            }
            assertSettlesOnTheTruth();
        }
    }
}
