package dev.parley.consistency.scenario;

import dev.parley.consistency.checker.ProgramInstance;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.cluster.ClusterException;
import dev.parley.consistency.cluster.Directories;
import dev.parley.consistency.cluster.Machine;
import dev.parley.consistency.fault.Signal;
import dev.parley.consistency.run.TestBed;
import dev.parley.consistency.run.TestContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
        String command = ClockProgram.definition(Directories.create(clocks).toString());
        return Map.of(
                "PARLEY_ZOOKEEPER_SESSION_TIMEOUT", SESSION.toSeconds() + "s", "PARLEY_PROCESSES_COMMANDS", command);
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
            context.await(() -> ClockProgram.start(any, name), SingletonGroup.SETTLED_WITHIN, name + " did not run");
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
        List<ProgramInstance> lives = lives(program);
        long gap = lives.getLast().firstMillis() - lives.get(lives.size() - 2).lastMillis();
        return target.name() + (signal == Signal.STOP ? " paused" : " killed") + " with " + singletons
                + " singletons; the new instance of " + program + " started " + gap
                + " ms after the last heartbeat of the previous one";
    }

    private List<ProgramInstance> lives(String program) {
        return ClockProgram.instances(List.of(clocks.resolve(program)));
    }

    @Override
    public void verify(TestContext context) {
        group.verify(context);
        for (int i = 0; i < PROGRAMS; i++) {
            ProgramInstance.overlaps(program(i), lives(program(i)))
                    .forEach(finding -> context.reportViolation(finding.kind(), finding.sentence()));
        }
    }
}
