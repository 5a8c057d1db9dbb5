package dev.parley.consistency.scenario;

import dev.parley.consistency.client.MachineProbe;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Link;
import dev.parley.consistency.cluster.Linked;
import dev.parley.consistency.cluster.LocalProcesses;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.fault.KillInFlush;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.Scenario.Setup;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Clusters with steps in a fixed order, for mistakes that show only then. */
final class ScriptedSetups {
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);
    private static final Duration NOTIFIED_WITHIN = Duration.ofSeconds(15);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(15);
    private static final Map<String, String> NO_FLUSH = Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "1h");
    private static final Map<String, String> LARGE_FLUSHES =
            Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "1h", "PARLEY_STORAGE_MEMTABLE_BYTES", "32MiB");
    private static final int LARGE_VALUE_BYTES = 500_000;

    private ScriptedSetups() {}

    /** A node is killed after its log was trimmed. Its disk is as it was, so that a node that does not become ready has lost something. */
    static Setup trimmedAndKilled(TestBed bed) {
        return new Setup(bed.nodes(1, NO_FLUSH), context -> {
            Machine node = context.cluster().machines().getFirst();
            context.awaitReady(node);
            context.step("many writes", () -> context.perform("add", 500, node));
            long before = number(context, node, "log_bytes", Long.MAX_VALUE);
            context.step(
                    "wait for a possible trim of the log",
                    () -> Polling.await(
                            () -> number(context, node, "log_bytes", Long.MAX_VALUE) < before, Duration.ofSeconds(10)));
            long acknowledged = number(context, node, "revision", 0);
            context.step("kill and start", () -> {
                node.kill();
                node.start();
            });
            boolean stuck = awaitReadyOrStuck(context, node);
            String after = "After a SIGKILL that left its disk intact, " + node.name();
            Json problem = context.status(node).get("problem");
            long revision = number(context, node, "revision", acknowledged);
            if (!problem.isNull()) {
                context.reportViolation("lost", after + " reports the problem " + problem.text() + ".");
            } else if (stuck && revision < acknowledged) {
                context.reportViolation(
                        "lost",
                        after + " remains at revision " + revision + ", although it had acknowledged revision "
                                + acknowledged + ".");
            } else if (!context.read(node)) {
                throw new ClusterException(node.name() + " neither serves nor reports a problem");
            }
        });
    }

    private static long number(TestContext context, Machine node, String member, long otherwise) {
        return context.status(node).get(member).asLong(otherwise);
    }

    /** Waits until the node is ready or reports a problem. Returns true when it was connected to ZooKeeper for 15 s and applied nothing. */
    private static boolean awaitReadyOrStuck(TestContext context, Machine node) {
        AtomicLong applied = new AtomicLong(-1);
        AtomicLong since = new AtomicLong(System.nanoTime());
        AtomicBoolean stuck = new AtomicBoolean();
        Polling.await(
                () -> {
                    long now = number(context, node, "applied_index", -1);
                    if (now < 0 || applied.getAndSet(now) != now || !context.isConnected(node)) {
                        since.set(System.nanoTime());
                    }
                    stuck.set(System.nanoTime() - since.get() > STUCK_AFTER.toNanos());
                    return stuck.get()
                            || context.isReady(node)
                            || !context.status(node).get("problem").isNull();
                },
                READY_WITHIN);
        return stuck.get();
    }

    /**
     * A node is killed while it writes a table. Large values make that take long enough, and since nothing was flushed before, no merge is taken for it.
     */
    static Setup killedWhileFlushing(TestBed bed) {
        return new Setup(bed.nodes(1, LARGE_FLUSHES), context -> {
            Machine node = context.cluster().machines().getFirst();
            context.awaitReady(node);
            context.step("writes", () -> context.perform("add", 100, node));
            context.read(node);
            KillInFlush fault = new KillInFlush();
            AtomicBoolean killed = new AtomicBoolean();
            context.step("kill while a table is written", () -> {
                CompletableFuture<Void> large = CompletableFuture.runAsync(() -> putLargeValues(node, killed));
                try {
                    fault.begin(context.cluster(), context.random());
                } finally {
                    killed.set(true);
                    large.join();
                }
            });
            if (fault.evidence(context.cluster()).isEmpty()) {
                throw new ClusterException(node.name() + " was never killed while it wrote a table");
            }
            context.step("start", node::start);
            context.awaitReady(node);
            context.read(node);
        });
    }

    private static void putLargeValues(Machine node, AtomicBoolean killed) {
        String value = "x".repeat(LARGE_VALUE_BYTES);
        try (NodeClient client = new NodeClient(node, Duration.ofSeconds(10))) {
            while (!killed.get()) {
                client.send("PUT", "/v1/kv/large", Map.of(), value);
            }
        }
    }

    /** While one member lags and another one is wiped, only the third one knows the last writes, so that the two must refuse. */
    static Setup wipedBesideLagging(TestBed bed) {
        return new Setup(bed.nodes(3, Map.of()), context -> {
            List<Machine> nodes = context.cluster().machines();
            Machine wiped = nodes.get(0);
            Machine away = nodes.get(1);
            Machine lagging = nodes.get(2);
            context.awaitReady();
            context.step("all three agree", () -> context.perform("add", 30, wiped));
            context.step(lagging.name() + " lags", lagging::kill);
            context.step("the other nodes continue", () -> context.perform("add", 40, wiped));
            context.step(away.name() + " is down, " + wiped.name() + " loses its ZooKeeper data", () -> {
                away.kill();
                wiped.kill();
                wiped.onDisk("rm -rf zookeeper");
                wiped.start();
                lagging.start();
            });
            List<Machine> two = List.of(lagging, wiped);
            Polling.await(() -> two.stream().allMatch(MachineProbe::isAlive), READY_WITHIN);
            Polling.await(() -> two.stream().anyMatch(context::isReady), Duration.ofSeconds(20));
            boolean answered = context.read(lagging) | context.read(wiped);
            if (!answered) {
                context.step(away.name() + " is back", away::start);
                context.awaitReady();
                nodes.forEach(context::read);
            }
        });
    }

    /** A member restarts with a list of peers that names only itself. What it acknowledges afterwards must reach the others, and vice versa. */
    static Setup editedPeers(TestBed bed) {
        LocalProcesses cluster = new LocalProcesses(bed.build(), 3, bed.directory(), TestBed.withDefaults(Map.of()));
        Machine unchanged = cluster.machines().getFirst();
        Machine edited = cluster.machines().getLast();
        return new Setup(cluster, context -> {
            context.awaitReady();
            context.step("all three agree", () -> context.perform("add", 10, edited));
            context.step(edited.name() + " restarts with a different list of peers", () -> {
                edited.stop();
                cluster.dropOtherPeers(edited);
                edited.start();
            });
            context.awaitReady();
            context.step("writes through both", () -> {
                context.perform("add", 10, edited);
                context.perform("add", 10, unchanged);
            });
            cluster.machines().forEach(context::read);
        });
    }

    /** A node whose tables come from a log that is gone must not serve beside a node that begins a new log. */
    static Setup forgottenLog(TestBed bed) {
        Linked cluster = bed.linked(1);
        cluster.node(0, Link.Delay.NONE, Map.of());
        cluster.node(0, Link.Delay.NONE, Map.of("PARLEY_CLUSTER_MAY_BEGIN", "false"));
        Machine old = cluster.machines().get(0);
        Machine fresh = cluster.machines().get(1);
        Machine zookeeper = cluster.servers().getFirst();
        return new Setup(cluster, context -> {
            old.start();
            context.awaitReady(old);
            context.step("writes", () -> context.perform("add", 40, old));
            context.step("ZooKeeper loses all data", () -> {
                old.kill();
                zookeeper.kill();
                zookeeper.onDisk("rm -rf data/version-2");
                zookeeper.start();
                cluster.awaitServing();
            });
            context.step(old.name() + " and a new node start", () -> {
                startAndAwaitAnswer(old);
                Polling.await(
                        () -> context.isReady(old)
                                || !context.status(old).get("problem").isNull(),
                        Duration.ofSeconds(30));
                startAndAwaitAnswer(fresh);
            });
            Polling.await(() -> context.isReady(fresh), Duration.ofSeconds(context.isReady(old) ? 30 : 8));
            context.read(old);
            context.read(fresh);
        });
    }

    /** How long a node takes to start depends on the machine, so the times that matter begin when it answers. */
    private static void startAndAwaitAnswer(Machine node) {
        node.start();
        Polling.await(() -> MachineProbe.isAlive(node), READY_WITHIN);
    }

    /** ZooKeeper does not repeat notifications that a node missed while it was cut off. A client that waits there for a change must get it all the same. */
    static Setup missedNotification(TestBed bed) {
        Map<String, String> quiet =
                Map.of("PARLEY_STORAGE_FLUSH_INTERVAL", "1h", "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "60s");
        Linked cluster = bed.linked(1);
        Link writersLink = cluster.node(0, Link.Delay.NONE, quiet);
        Link link = cluster.node(0, Link.Delay.NONE, quiet);
        Machine writer = cluster.machines().get(0);
        Machine waiter = cluster.machines().get(1);
        return new Setup(cluster, context -> {
            writer.start();
            context.awaitReady(writer);
            context.await(
                    () -> context.status(writer).get("role").equals(Json.of("leader")),
                    Duration.ofSeconds(20),
                    writer.name() + " did not become the leader");
            waiter.start();
            context.awaitReady(waiter);
            context.perform("add", 5, writer);
            context.read(waiter);
            CompletableFuture<Reply> change = awaitChange(waiter, put(context, writer, "1"));
            context.step("the cluster is idle", () -> Polling.await(change::isDone, Duration.ofSeconds(4)));
            context.step(waiter.name() + " is cut off", () -> {
                link.cut(Link.Side.RESET, Link.Side.RESET);
                Polling.await(() -> !context.isConnected(waiter), Duration.ofSeconds(10));
            });
            context.step("the last write", () -> {
                put(context, writer, "2");
                // It is not killed, because the log would carry the news of its death, which the waiting node reads as
                // well.
                writersLink.cut(Link.Side.SILENT, Link.Side.SILENT);
            });
            context.step(waiter.name() + " is connected again", () -> {
                // The link shows it, because a request to the node could make it read the log.
                long made = link.made();
                link.mend();
                context.await(() -> link.made() > made, Duration.ofSeconds(30), waiter.name() + " did not reconnect");
            });
            requireChange(context, change);
        });
    }

    /** Writes a key and returns its entity tag. */
    private static String put(TestContext context, Machine node, String value) {
        Reply reply = context.client(node).send("PUT", "/v1/kv/word", Map.of(), value);
        return Optional.of(reply)
                .filter(Reply::success)
                .flatMap(answer -> answer.header("etag"))
                .orElseThrow(() -> new ClusterException("the value " + value + " was not acknowledged"));
    }

    private static CompletableFuture<Reply> awaitChange(Machine node, String etag) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (NodeClient client = new NodeClient(node, Duration.ofSeconds(100))) {
                        return client.send(
                                "GET", "/v1/kv/word", Map.of("If-None-Match", etag, "Prefer", "wait=90"), "");
                    }
                },
                Executors.newVirtualThreadPerTaskExecutor());
    }

    private static void requireChange(TestContext context, CompletableFuture<Reply> change)
            throws InterruptedException {
        try {
            Reply reply = change.get(NOTIFIED_WITHIN.toSeconds(), TimeUnit.SECONDS);
            if (!reply.text().equals("2")) {
                throw new ClusterException("the waiting client got " + reply.describe());
            }
        } catch (TimeoutException notNotified) {
            context.reportViolation(
                    "not-notified",
                    "A waiting client did not receive a change within " + NOTIFIED_WITHIN.toSeconds()
                            + " s after its node reconnected, although the write had already been acknowledged.");
        } catch (ExecutionException failed) {
            throw new ClusterException("the waiting client failed", failed);
        }
    }
}
