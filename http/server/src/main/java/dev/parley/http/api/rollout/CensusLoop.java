package dev.parley.http.api.rollout;

import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.fleet.TargetSurvey;
import dev.parley.coordination.config.rollout.CensusSchedule;
import dev.parley.http.api.instance.FleetDirectory;
import dev.parley.http.api.instance.InstanceReads;
import dev.parley.store.command.Submission;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's knowledge about running roll-outs current. On the leader, it also takes the census of each roll-out when the
 * {@link CensusSchedule} says so.
 */
public final class CensusLoop {
    private static final Logger LOG = LoggerFactory.getLogger(CensusLoop.class);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(250);
    private static final Duration SUBMIT_TIMEOUT = Duration.ofSeconds(5);

    private final Replica replica;
    private final FleetDirectory directory;
    private final InstanceReads instances;
    private final CensusSchedule schedule;
    private Position observed = Position.START;
    private List<Long> underWay = List.of();

    /** Has a thread of its own, so that a node which hangs does not delay the confirmations of instances. */
    private Optional<Thread> census = Optional.empty();

    public CensusLoop(Replica replica, FleetDirectory directory, InstanceReads instances, LongSupplier nanos) {
        this.replica = replica;
        this.directory = directory;
        this.instances = instances;
        this.schedule = new CensusSchedule(nanos);
    }

    public void run(CountDownLatch end) {
        try {
            while (!end.await(ROUND_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                withView(this::round);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void withView(Consumer<StateView> action) {
        try {
            replica.view().ifPresent(view -> {
                try (view) {
                    action.accept(view);
                }
            });
        } catch (RuntimeException failure) {
            // Damaged tables are replaced in the background, and a stage without a census pauses by itself.
            LOG.debug("cannot take the census of the roll-outs", failure);
        }
    }

    private void round(StateView view) {
        if (!view.position().equals(observed)) {
            instances.observe(view);
            directory.observe(view);
            underWay = Rollouts.underWay(view);
            observed = view.position();
        }
        Replica.Status status = replica.status();
        schedule.observe(underWay, status.ready());
        if (underWay.isEmpty()
                || !status.leader()
                || census.filter(Thread::isAlive).isPresent()) {
            return;
        }
        List<Long> due = schedule.takeDue(view, underWay);
        if (!due.isEmpty()) {
            census = Optional.of(Thread.ofVirtual()
                    .name("parley-census")
                    .start(() -> withView(newest -> record(newest, due, status.epoch()))));
        }
    }

    private void record(StateView view, List<Long> rollouts, long epoch) {
        LiveInstances fleet = directory.fleet(view);
        for (long id : rollouts) {
            Rollouts.find(view, id)
                    .filter(Rollout::isUnderWay)
                    .flatMap(
                            rollout -> TargetSurvey.update(view, view.position().revision(), rollout, fleet, epoch))
                    .ifPresent(command -> replica.submit(Submission.of(command), SUBMIT_TIMEOUT));
        }
    }
}
