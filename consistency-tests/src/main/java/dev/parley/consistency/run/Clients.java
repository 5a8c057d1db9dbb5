package dev.parley.consistency.run;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Polling;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The clients of a run. Each uses one node and has one operation at a time. A client that does not know how an operation ended continues as a new process of
 * the history, because the old one may still be active.
 */
public final class Clients {
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMillis(50);
    private static final Duration RECOVERY = Duration.ofSeconds(30);
    private static final int READ_ATTEMPTS = 10;

    /** A long run ends with thousands of reads, and a node that hangs would use up the timeout of each. */
    private static final int FAILED_LAST_READS_MAX = 20;

    private final Workload workload;
    private final List<NodeClient> nodes;
    private final Recorder recorder;
    private final Plan plan;
    private final AtomicLong processes = new AtomicLong();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong acknowledged = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();
    private final MissingEvidence evidence = new MissingEvidence();
    private volatile SuccessQuota quota = new SuccessQuota("", List.of());
    private int starts;
    private volatile boolean stopped;
    private volatile boolean isEndingEarly;

    Clients(Workload workload, List<NodeClient> nodes, Recorder recorder, Plan plan) {
        this.workload = workload;
        this.nodes = nodes;
        this.recorder = recorder;
        this.plan = plan;
    }

    /**
     * Works until the time of the plan is over, and every operation has ended.
     *
     * @param pending whether the run still needs the clients, which then work past the plan's time. It must become false eventually.
     */
    public void work(BooleanSupplier pending) throws InterruptedException {
        var end = new AtomicLong(System.nanoTime() + plan.time().toNanos());
        start(() -> {
            long now = System.nanoTime();
            if (pending.getAsBoolean()) {
                end.updateAndGet(planned -> now - planned > 0 ? now : planned);
                return true;
            }
            long overtime = now - end.get();
            return overtime < 0 || lacksEvidence(end.get()) && overtime < TestContext.READY_WITHIN.toNanos();
        });
        join();
    }

    /** Starts to count the successes of the operations that begin from now on. */
    void beginQuota(String period) {
        quota = new SuccessQuota(period, workload.requiredOperations());
    }

    SuccessQuota quota() {
        return quota;
    }

    /** On a busy machine, faults can keep the majority down for all of a short run, which would then have no verdict. */
    private boolean lacksEvidence(long endNanos) {
        return !plan.faults().isEmpty() && evidence.isUntriedSince(endNanos + RECOVERY.toNanos());
    }

    /** Forgets which kinds of operations have succeeded, because a success before the first fault shows nothing about the faults. */
    void resetEvidence() {
        evidence.reset();
    }

    /** Works in the background until {@link #stop}. */
    public void start() {
        start(() -> true);
    }

    private void start(BooleanSupplier active) {
        stopped = false;
        long seed = plan.seed() * 1_000_003 + 1_000L * starts++;
        for (int i = 0; i < plan.clients(); i++) {
            int client = i;
            threads.add(Thread.ofVirtual()
                    .name("client-" + i)
                    .start(() -> work(client, new Random(seed + client), active)));
        }
    }

    /** Ends the work in the background, and returns when every operation has ended. */
    public void stop() throws InterruptedException {
        stopped = true;
        join();
    }

    /** Lets the clients finish their current operations and begin no others, even if they have not started yet. Any thread may call it. */
    public void endEarly() {
        isEndingEarly = true;
    }

    private void join() throws InterruptedException {
        for (Thread thread : threads) {
            thread.join();
        }
        threads.clear();
    }

    private void work(int client, Random random, BooleanSupplier active) {
        NodeClient node = nodes.get(client % nodes.size());
        long intervalNanos = 1_000_000_000L * plan.clients() / plan.rate();
        long process = processes.getAndIncrement();
        while (!stopped && !isEndingEarly && active.getAsBoolean() && begun.incrementAndGet() <= plan.operationsMax()) {
            long begunNanos = System.nanoTime();
            Completion completion = perform(process, workload.next(client, random), node);
            if (completion.type() == Type.INFO) {
                process = processes.getAndIncrement();
                awaitListener(node, completion);
            }
            long pause = (long) (intervalNanos * (0.5 + random.nextDouble())) - (System.nanoTime() - begunNanos);
            LockSupport.parkNanos(
                    completion.type() == Type.OK ? pause : Math.max(pause, PAUSE_AFTER_REFUSAL.toNanos()));
        }
    }

    /**
     * Docker's port accepts and closes connections while a node starts. Each write to it would have an unknown outcome, and many such
     * writes can explain any stale read. A paused node keeps its connections, so clients go on sending to it.
     */
    private void awaitListener(NodeClient node, Completion unanswered) {
        if (isConnectionLost(unanswered.fields().getOrDefault("err", Json.NULL).asText())) {
            Polling.await(
                    () -> stopped
                            || isEndingEarly
                            || !isConnectionLost(node.send("GET", "/livez").describe()),
                    plan.timeout());
        }
    }

    private static boolean isConnectionLost(String error) {
        return error.startsWith(NodeClient.CONNECTION_LOST);
    }

    /**
     * Makes the last reads of the workload through every node. A read that fails is tried again, because no fault is active any more. When a node refuses one of
     * them to the end, it is asked for each of the others once, until too many in a row have failed.
     */
    void lastReads() {
        for (NodeClient node : nodes) {
            int failedInARow = 0;
            for (Call call : workload.lastReads()) {
                boolean answered = Polling.attempt(
                        failedInARow == 0 ? READ_ATTEMPTS : 1,
                        () -> perform(call, node).type() == Type.OK);
                failedInARow = answered ? 0 : failedInARow + 1;
                if (failedInARow == FAILED_LAST_READS_MAX) {
                    break;
                }
            }
        }
    }

    /** Performs one operation as a process of its own, and records it. */
    Completion perform(Call call, NodeClient node) {
        return perform(processes.getAndIncrement(), call, node);
    }

    private Completion perform(long process, Call call, NodeClient node) {
        String name = Long.toString(process);
        Map<String, Json> where =
                Map.of("node", Json.of(node.name()), "api", Json.of(node.api().toString()));
        SuccessQuota quotaAtInvocation = quota;
        recorder.record(name, Type.INVOKE, call.f(), call.key(), call.value(), where);
        long begunNanos = System.nanoTime();
        Completion completion = call.perform().apply(node).with("node", Json.of(node.name()));
        recorder.record(name, completion.type(), call.f(), call.key(), completion.value(), completion.fields());
        quotaAtInvocation.record(call, completion);
        evidence.record(call.f(), begunNanos, completion.type() == Type.OK);
        if (completion.type() == Type.OK) {
            acknowledged.incrementAndGet();
        }
        return completion;
    }

    /** How many operations have succeeded so far. */
    public long acknowledged() {
        return acknowledged.get();
    }
}
