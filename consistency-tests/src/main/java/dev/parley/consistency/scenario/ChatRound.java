package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.ChatRoom;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.DiskDamage;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.ProcessFault;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.ChatWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * While clients post messages through every node, all nodes are killed at once, one loses its whole disk, or one has its journal of chat damaged, in turn. The
 * messages of this round and of all earlier ones must be there afterwards.
 */
final class ChatRound implements Round {
    private static final Duration COMPLETE_WITHIN = Duration.ofSeconds(10);
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final Duration POSTED_WITHIN = Duration.ofMinutes(1);
    private static final int CLIENTS = 6;
    private static final int POSTS_BEFORE = 100;

    private final Path directory;
    private final Map<ChatRoom, ChatRoom.Shown> earlier = new LinkedHashMap<>();

    /** @param directory for reports of rounds that are not valid */
    ChatRound(Path directory) {
        this.directory = directory;
    }

    @Override
    public String perform(TestContext context, int number) throws InterruptedException {
        Machine target = context.anyMachine();
        Fault fault =
                switch (number % 3) {
                    case 1 -> new ProcessFault(Signal.KILL, ProcessFault.Targets.ALL);
                    case 2 -> new DiskDamage(DiskDamage.Damage.WIPE_ALL, target);
                    default -> new DiskDamage(DiskDamage.Damage.FLIP_CHAT, target);
                };
        Set<String> disksAtRisk = number % 3 == 1 ? Set.of() : Set.of(target.name());
        List<ChatRoom> rooms = new ArrayList<>();
        List<String> evidence = new ArrayList<>();
        new SideRun(context, directory.resolve("round-" + number))
                .run(
                        "chat",
                        List.of(),
                        Duration.ZERO,
                        CLIENTS,
                        context.rate(),
                        prefix -> {
                            ChatWorkload workload = new ChatWorkload(prefix, QUIET, disksAtRisk);
                            rooms.addAll(workload.rooms());
                            return workload;
                        },
                        chat -> {
                            chat.prepare();
                            chat.clients().start();
                            chat.await(
                                    () -> chat.clients().acknowledged() >= POSTS_BEFORE,
                                    POSTED_WITHIN,
                                    POSTS_BEFORE + " messages were not acknowledged");
                            chat.pause(Duration.ZERO, Duration.ofSeconds(2));
                            evidence.add(fault.begin(context.cluster(), context.random()));
                            evidence.add(fault.evidence(context.cluster()));
                            context.healed();
                            fault.end(context.cluster());
                            chat.awaitReady();
                            chat.clients().stop();
                            chat.readEveryNode(Verdict.valid());
                        });
        if (evidence.contains("")) {
            throw new ClusterException("the fault did not take effect");
        }
        for (ChatRoom room : rooms) {
            context.await(
                    () -> earlier.merge(room, room.read(context.nodes().getFirst()), (old, now) -> now)
                            instanceof ChatRoom.Shown.History,
                    COMPLETE_WITHIN,
                    "the chat room " + room.name() + " could not be read");
        }
        return String.join(": ", evidence);
    }

    /** Every room of every round must still show the same messages in the same order, through every node. */
    @Override
    public void verify(TestContext context) {
        earlier.forEach((room, messages) -> context.nodes().forEach(node -> {
            if (!Polling.await(() -> room.read(node).equals(messages), COMPLETE_WITHIN)) {
                context.reportViolation(
                        "diverged",
                        "Node " + node.name() + " no longer returns the same messages for the room " + room.name()
                                + " as at the end of an earlier round.");
            }
        }));
    }
}
