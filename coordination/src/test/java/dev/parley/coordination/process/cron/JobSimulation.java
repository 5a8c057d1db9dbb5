package dev.parley.coordination.process.cron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Effects;
import dev.parley.coordination.process.ProcessStatus;
import dev.parley.coordination.process.ReplicaJobLog;
import dev.parley.coordination.process.SteppedCluster;
import dev.parley.coordination.process.SteppedCluster.Order;
import dev.parley.coordination.process.kind.ProcessFactory;
import dev.parley.store.command.AccessCommand;
import dev.parley.store.command.Command;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.ProcessCommand;
import dev.parley.store.command.ProcessCommand.SteerProcess.Wish;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.RestartPolicy;
import dev.parley.store.command.Submission;
import dev.parley.store.view.Access;
import dev.parley.store.view.ClusterEvents;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** One job on a {@link SteppedCluster}, with a clock that the test moves. It checks the user and the attempt of every run. */
final class JobSimulation {
    static final String NAME = "job";
    static final Instant START = Instant.parse("2026-03-01T12:20:00.500Z");

    /** The last version of every record that was ever written, including those that the job has forgotten. */
    final NavigableMap<Instant, Tick> records = new TreeMap<>();

    final SteppedCluster cluster;
    Instant now = START;
    Duration clockError = Duration.ZERO;

    /** Does what happens during a run, and returns whether the run succeeds. */
    BooleanSupplier work = () -> true;

    private final TickPlan plan;
    private final Map<Instant, Integer> attempts = new HashMap<>();
    private Optional<Life> life = Optional.empty();
    private String lastWriter = "";
    private long sequence;

    JobSimulation(TickPlan plan, int formatLevel) {
        this.plan = plan;
        cluster = new SteppedCluster(formatLevel, this::clock, this::observe);
        List.of("ann", "bob")
                .forEach(user -> cluster.submit(new AccessCommand.PutUser(user, List.of(Access.ROOT), "")));
        cluster.submit(
                Submission.of(new ProcessCommand.PutProcess(NAME, specification("ann")))
                        .by("ann"),
                Duration.ZERO);
    }

    private long clock() {
        return now.plus(clockError).toEpochMilli();
    }

    private ProcessSpecification specification(String user) {
        return new ProcessSpecification(
                "cron",
                "{\"version\":" + ++sequence + "}",
                RestartPolicy.PERMANENT,
                5,
                10_000,
                1,
                List.of(),
                false,
                1,
                1,
                List.of(),
                Map.of("author", user));
    }

    private void observe(Submission submission) {
        lastWriter = submission.user();
        Command command = submission.command() instanceof JobCommand.RunRecord run ? run.put() : submission.command();
        if (command instanceof ProcessCommand.PutRecord put) {
            Tick tick = Tick.decode(put.value().orElseThrow().toArray()).orElseThrow();
            records.put(tick.at(), tick);
            assertFalse(
                    tick.isMissed()
                            && clock() - tick.at().toEpochMilli()
                                    < plan.catchUp().toMillis(),
                    () -> "could still run: " + tick);
        }
    }

    void pass(Duration time) {
        now = now.plus(time);
        cluster.tick();
    }

    void update(String user) {
        cluster.submit(
                Submission.of(new ProcessCommand.UpdateProcess(NAME, specification(user)))
                        .by(user),
                Duration.ZERO);
    }

    void steer(Wish wish) {
        cluster.submit(new ProcessCommand.SteerProcess(NAME, wish, ""));
    }

    void crash() {
        life.ifPresent(running -> cluster.restart(running.assignment.node()));
    }

    /** Lets the job take one step, and returns whether it has more to do. */
    boolean step() {
        now = now.plusMillis(2);
        life = life.filter(running -> cluster.orderFor(running.assignment) == Order.CONTINUE);
        if (life.isPresent()) {
            return life.get().runner.step().isEmpty();
        }
        life = cluster.place().map(Life::new);
        life.ifPresent(started -> started.runner.begin());
        return life.isPresent();
    }

    void catchUp() {
        for (int steps = 0; step(); steps++) {
            assertTrue(steps < 1_000, "the job never becomes idle");
        }
    }

    ProcessStatus status() {
        return ProcessStatus.of(
                cluster.state(), Processes.find(cluster.state(), NAME).orElseThrow());
    }

    List<String> events() {
        return ClusterEvents.from(cluster.state(), 0).stream()
                .map(ClusterEvents.ClusterEvent::name)
                .filter(name -> name.startsWith("process_run_"))
                .toList();
    }

    private final class Life implements ProcessFactory.Instance {
        private final Assignment assignment;
        private final Effects effects;
        private final JobRunner runner;

        Life(Assignment assignment) {
            this.assignment = assignment;
            effects = cluster.effectsOf(assignment);
            var jobs = new ReplicaJobLog(cluster);
            var shared = new JobRunner.Shared(
                    jobs,
                    JobSimulation.this::clock,
                    () -> new UUID(0, ++sequence),
                    new JobTimer(jobs, JobSimulation.this::clock, System::nanoTime));
            runner = new JobRunner(this, plan, (tick, instance) -> run(tick), shared);
        }

        private Action.Result run(Tick tick) {
            assertEquals(attempts.merge(tick.at(), 1, Integer::sum), tick.attempt(), () -> "ran twice: " + tick);
            boolean succeeds = work.getAsBoolean();
            if (isStopping()) {
                return new Action.Result.CutShort();
            }
            effects.write(Effects.Write.of(Effects.Area.KEYS, "report", new byte[0]));
            assertEquals(assignment.metadata().get("author"), lastWriter, "a run acts as the author of its arguments");
            if (cluster.orderFor(assignment) == Order.FINISH_RUN) {
                runner.quiesce();
            }
            return succeeds ? new Action.Result.Done("") : new Action.Result.Failed("broken");
        }

        @Override
        public Assignment assignment() {
            return assignment;
        }

        @Override
        public Effects effects() {
            return effects;
        }

        @Override
        public void say(String line) {}

        @Override
        public boolean isStopping() {
            return cluster.orderFor(assignment) == Order.STOP;
        }

        @Override
        public boolean pause(Duration time) {
            return isStopping();
        }
    }
}
