package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.Docker;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A rolling restart beside a busy processor, while every node runs programs that take eight seconds to stop. Each node must exit by itself
 * within the grace period of its container, and every program must finish saving, also when it moves back to a restarted node.
 */
final class SlowProgramsRound implements Round {

    private static final Duration RUNNING_WITHIN = Duration.ofMinutes(2);
    private static final Set<Integer> ORDERLY_EXITS = Set.of(0, 143);
    private static final String ON_EVERY_NODE = "saver-everywhere";
    private static final List<String> SINGLETONS = List.of("saver-1", "saver-2", "saver-3");

    /** Each run has a file in its node's data directory, which it renames when it has saved. */
    private static final String PROGRAM = "run=" + Docker.DATA_DIRECTORY + "/$PARLEY_PROCESS.$PARLEY_TOKEN.$$;"
            + " trap 'trap \"\" TERM; sleep 8; mv $run.unsaved $run.saved; exit 0' TERM;"
            + " : >$run.unsaved; while :; do sleep 60 & wait; done";

    private static final String LIST_KILLED = "cd " + Docker.DATA_DIRECTORY + "; for file in *.unsaved; do"
            + " run=${file%.*}; [ -d /proc/${run##*.} ] || [ ! -e $file ] || echo $file; done";

    static Soak.Start start(TestBed bed) {
        Json command = Json.array(Json.of("/bin/bash"), Json.of("-c"), Json.of(PROGRAM));
        Map<String, String> settings = Map.of(
                "PARLEY_PROCESSES_COMMANDS", "saver=" + command.text(), "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", "6s");
        return new Soak.Start(bed.containers(3, settings), new SlowProgramsRound());
    }

    @Override
    public String perform(TestContext context, int number) {
        register(context, ON_EVERY_NODE, Json.of("every-node"));
        SINGLETONS.forEach(name -> register(context, name, Json.of(1)));
        Thread busy = Thread.ofPlatform().daemon().name("busy").start(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        });
        try {
            List<String> restarts = new ArrayList<>();
            context.cluster().machines().forEach(node -> restarts.add(restart(context, node)));
            return String.join(", ", restarts);
        } finally {
            busy.interrupt();
        }
    }

    private static void register(TestContext context, String name, Json redundancy) {
        String specification = """
                {"kind":"command","arguments":{"command":"saver"},"stop_timeout":"30s","redundancy":%s}""".formatted(redundancy.text());
        NodeClient node = context.nodes().getFirst();
        context.await(
                () -> node.send("PUT", "/v1/processes/" + name, Map.of(), specification)
                        .success(),
                RUNNING_WITHIN,
                name + " was not registered");
    }

    private static String restart(TestContext context, Machine node) {
        context.await(() -> !runs(node, "unsaved").isEmpty(), RUNNING_WITHIN, node.name() + " ran no program");
        long begun = System.nanoTime();
        if (node.state() == Machine.State.RUNNING) {
            context.step("stop " + node.name(), node::stop);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        int exitCode = node.exitCodes().getLast();
        if (!ORDERLY_EXITS.contains(exitCode)) {
            context.reportViolation("halted", "Node " + node.name() + " ended with exit code " + exitCode + ".");
        }
        runs(node, "unsaved").forEach(run -> reportUnsaved(context, node, run));
        int saved = runs(node, "saved").size();
        node.onDisk("rm -f saver-*saved");
        context.healed();
        node.start();
        context.awaitReady(node);
        return node.name() + " stopped in " + took.toMillis() + " ms (" + saved + " saved)";
    }

    /** A node that has already been restarted can lose its programs while another node stops. */
    @Override
    public void verify(TestContext context) {
        for (Machine node : context.cluster().machines()) {
            node.shell(LIST_KILLED).lines().forEach(run -> reportUnsaved(context, node, run));
        }
    }

    private static void reportUnsaved(TestContext context, Machine node, String run) {
        context.reportViolation("unsaved", "The program " + run + " on " + node.name() + " was killed too early.");
    }

    private static List<String> runs(Machine node, String state) {
        return node.onDisk("ls")
                .lines()
                .filter(file -> file.endsWith("." + state))
                .toList();
    }
}
