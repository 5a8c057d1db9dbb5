package dev.parley.consistency.scenario;

import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A node with singletons and programs is paused for three session timeouts, or killed, in turn. Nothing that its instances do afterwards may be accepted, and its
 * programs must have been killed before the next ones began: each program writes the uptime of the machine to a file again and again.
 */
final class SingletonPauseRound implements Round {
    private static final Duration SESSION = Duration.ofSeconds(6);
    private static final int PROGRAMS = 6;

    private final SingletonGroup group;
    private final Path clocks;

    /** @param clocks the directory of {@link #settings} */
    SingletonPauseRound(SingletonGroup group, Path clocks) {
        this.group = group;
        this.clocks = clocks;
    }

    static Soak.Start start(TestBed bed) {
        Path clocks = bed.directory().resolve("clocks").toAbsolutePath();
        SingletonGroup group = new SingletonGroup(30, Duration.ofMillis(50));
        return new Soak.Start(bed.nodes(3, settings(clocks)), new SingletonPauseRound(group, clocks));
    }

    /**
     * What the nodes must be told.
     *
     * @param clocks absolute; a directory that is made, for the files of the programs
     */
    static Map<String, String> settings(Path clocks) {
        // Waits by reading from a pipe that stays empty: to start sleep so often would take most of a processor.
        String script = "exec 9<> <(:); while :; do read up rest </proc/uptime; echo \"$PARLEY_TOKEN $up\" >>\""
                + Directories.create(clocks) + "/$PARLEY_PROCESS\"; read -t 0.05 -u 9; done";
        String command = "clock="
                + Json.array(Json.of("/bin/bash"), Json.of("-c"), Json.of(script))
                        .text();
        return Map.of(
                "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", SESSION.toSeconds() + "s", "PARLEY_PROCESSES_COMMANDS", command);
    }

    /** When the program of one token wrote first and last, by the uptime of the machine. */
    private record Life(long firstMillis, long lastMillis) {
        Life and(Life other) {
            return new Life(Math.min(firstMillis, other.firstMillis), Math.max(lastMillis, other.lastMillis));
        }
    }

    private static String program(int number) {
        return "clock-" + number % PROGRAMS;
    }

    @Override
    public String perform(TestContext context, int number) {
        group.register(context);
        NodeClient any = context.nodes().getFirst();
        for (int i = 0; i < PROGRAMS; i++) {
            String name = program(i);
            context.await(() -> start(any, name), SingletonGroup.SETTLED_WITHIN, name + " did not run");
        }
        String program = program(number);
        String owner =
                any.send("GET", "/v1/singletons/" + program).member("node").asText();
        Machine target = context.cluster().machines().stream()
                .filter(machine -> machine.name().equals(owner))
                .findFirst()
                .orElseThrow(() -> new ClusterException(program + " is not running on any node"));
        NodeClient survivor = context.survivorOf(target);
        long singletons = SingletonGroup.countOn(target.name(), group.running(survivor));
        int programs = lives(program).size();
        Signal signal = number % 2 == 1 ? Signal.STOP : Signal.KILL;
        long begun = System.nanoTime();
        signal.sendTo(target);
        try {
            context.await(
                    () -> group.runsWithout(target.name(), survivor)
                            && lives(program).size() > programs,
                    SingletonGroup.SETTLED_WITHIN,
                    "not all processes of " + target.name() + " moved to other nodes");
            if (signal == Signal.STOP) {
                LockSupport.parkNanos(Math.max(0, SESSION.multipliedBy(3).toNanos() - (System.nanoTime() - begun)));
            }
        } finally {
            context.healed();
            Signal.undo(target);
        }
        List<Life> lives = List.copyOf(lives(program).values());
        long gap = lives.getLast().firstMillis() - lives.get(lives.size() - 2).lastMillis();
        return target.name() + (signal == Signal.STOP ? " paused" : " killed") + " with " + singletons
                + " singletons; the new instance of " + program + " started " + gap
                + " ms after the last heartbeat of the previous one";
    }

    private static boolean start(NodeClient node, String name) {
        String body = "{\"name\":\"" + name + "\",\"kind\":\"command\",\"arguments\":{\"command\":\"clock\"}}";
        Reply reply = node.send("POST", "/v1/singletons", Map.of("Content-Type", "application/json"), body);
        return reply.success() && reply.member("state").asText().equals("running");
    }

    /** Returns the lives of a program by token. Half-written lines are left out. */
    private Map<Long, Life> lives(String program) {
        Map<Long, Life> lives = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(clocks.resolve(program))) {
                if (line.matches("\\d+ \\d+\\.\\d\\d")) {
                    String[] words = line.split(" ");
                    long millis = Math.round(Double.parseDouble(words[1]) * 1_000);
                    lives.merge(Long.parseLong(words[0]), new Life(millis, millis), Life::and);
                }
            }
        } catch (IOException notStarted) {
            return lives;
        }
        return lives;
    }

    @Override
    public void verify(TestContext context) {
        group.verify(context);
        for (int i = 0; i < PROGRAMS; i++) {
            List<Life> lives = List.copyOf(lives(program(i)).values());
            for (int next = 1; next < lives.size(); next++) {
                long overlap =
                        lives.get(next - 1).lastMillis() - lives.get(next).firstMillis();
                if (overlap > 0) {
                    context.reportViolation(
                            "two-instances",
                            "Two instances of " + program(i) + " ran at the same time for " + overlap + " ms.");
                }
            }
        }
    }
}
