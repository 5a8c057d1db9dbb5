package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.fault.Fault;
import dev.parley.consistency.fault.Faults;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestContext;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.ChatWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * One node is alone for at least 30 s, without the others and without a quorum of ZooKeeper, while clients post messages on both sides, on the larger one far more.
 * Afterwards all nodes must show everything acknowledged. In every other round a node is killed while they catch up.
 */
record ChatPartitionRound(Path directory) implements Round {
    private static final Duration APART = Duration.ofSeconds(30);
    private static final Duration APART_LONGER_MAX = Duration.ofMinutes(2);
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final int CLIENTS = 6;
    /** The larger side must post at least so many times as much. */
    private static final int RATIO_MIN = 20;
    /** Calls of the larger side for each one of the other, however fast the machine is. */
    private static final int CALLS_ELSEWHERE = 30;

    @Override
    public String perform(TestContext context, int number) throws InterruptedException {
        List<String> names = context.nodes().stream().map(NodeClient::name).toList();
        AtomicReference<String> alone = new AtomicReference<>("");
        List<String> evidence = new ArrayList<>();
        AtomicLong elsewhere = new AtomicLong();
        AtomicLong due = new AtomicLong();
        new SideRun(context, directory.resolve("round-" + number))
                .run(
                        "chat",
                        List.of(),
                        Duration.ZERO,
                        CLIENTS,
                        context.rate(),
                        prefix -> new ChatWorkload(prefix, QUIET, Set.of()) {
                            @Override
                            public Call next(int client, Random random) {
                                String node = names.get(client % names.size());
                                if (node.equals(alone.get())) {
                                    long turn = due.addAndGet(CALLS_ELSEWHERE);
                                    while (node.equals(alone.get()) && elsewhere.get() < turn) {
                                        LockSupport.parkNanos(LOOK_EVERY.toNanos());
                                    }
                                } else if (!"".equals(alone.get())) {
                                    elsewhere.incrementAndGet();
                                }
                                return super.next(client, random);
                            }
                        },
                        chat -> {
                            chat.prepare();
                            chat.clients().start();
                            chat.pause(Duration.ofSeconds(1), Duration.ofSeconds(2));
                            evidence.add(partition(context, chat, alone));
                            if (number % 2 == 0) {
                                Machine machine = context.anyMachine();
                                context.pause(Duration.ZERO, Duration.ofSeconds(1));
                                machine.kill();
                                machine.start();
                                evidence.add(machine.name() + " killed during the partition");
                            }
                            chat.awaitReady();
                            chat.clients().stop();
                            chat.readEveryNode(Verdict.valid());
                        });
        return String.join(", ", evidence);
    }

    /** @param slow the node that is alone, until the partition ends */
    private static String partition(TestContext context, TestContext chat, AtomicReference<String> slow) {
        Fault partition = Faults.named("partition-one").orElseThrow();
        String target = partition.begin(context.cluster(), context.random());
        String alone = target.substring(target.lastIndexOf(' ') + 1);
        slow.set(alone);
        int begun = chat.history().events().size();
        context.pause(APART, APART);
        // Posts that were under way at the cut weigh much on a busy machine, where few follow in 30 s.
        long last = System.nanoTime() + APART_LONGER_MAX.toNanos();
        Posts posts = Posts.of(chat.history(), begun, alone);
        while (!posts.areFarApart() && System.nanoTime() - last < 0) {
            context.pause(QUIET, QUIET);
            posts = Posts.of(chat.history(), begun, alone);
        }
        slow.set("");
        String proof = partition.evidence(context.cluster());
        partition.end(context.cluster());
        context.healed();
        String result = alone + " accepted " + posts.there() + " messages while isolated, and the other nodes accepted "
                + posts.elsewhere();
        if (proof.isEmpty() || !posts.areFarApart()) {
            throw new ClusterException(result + ": " + (proof.isEmpty() ? "no packets dropped" : proof));
        }
        return result;
    }

    /** How many posts were acknowledged during the partition, by the node that is alone and by the others. */
    private record Posts(long there, long elsewhere) {
        static Posts of(History history, int eventsBefore, String alone) {
            List<HistoryEvent> posts = history.events().stream()
                    .skip(eventsBefore)
                    .filter(event -> event.f().equals("post") && event.type() == HistoryEvent.Type.OK)
                    .toList();
            long there = posts.stream()
                    .filter(event -> event.fields().get("node").equals(Json.of(alone)))
                    .count();
            return new Posts(there, posts.size() - there);
        }

        boolean areFarApart() {
            return there > 0 && elsewhere >= RATIO_MIN * there;
        }
    }
}
