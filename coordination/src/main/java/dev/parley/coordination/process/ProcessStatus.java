package dev.parley.coordination.process;

import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.MapView;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.Workers;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * How a process stands, as those see it who ask.
 *
 * @param state of all its instances together
 * @param owner the instance that answers for it; never one on a node that is known to be gone
 * @param revision that last changed the process or its instances
 * @param pendingReason why too few nodes can run the process
 * @param unconfirmedWorkers the replaced workers of a service that may still be running
 * @param job the summary of the runs, if the process is a cron job
 */
public record ProcessStatus(
        Process process,
        State state,
        Optional<Instance> owner,
        List<Instance> instances,
        long revision,
        Optional<String> pendingReason,
        List<Workers.Worker> unconfirmedWorkers,
        Optional<JobStatus> job) {
    /** What of several instances names the whole, the first that any of them has. */
    public enum State {
        FAILED,
        ORPHANED,
        STOPPING,
        STARTING,
        PENDING,
        RUNNING,
        STOPPED;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<State> ofText(String text) {
            for (State each : values()) {
                if (each.text().equals(text)) {
                    return Optional.of(each);
                }
            }
            return Optional.empty();
        }
    }

    /** One instance of it. */
    public record Instance(Placement placement, State state) {
        public boolean isOn(String node) {
            return state != State.ORPHANED && placement.node().equals(node);
        }

        /** An instance whose starts time out may fail too slowly to ever reach its restart limit, so a pending restart counts too. */
        boolean isFailing() {
            return state == State.FAILED
                    || placement.failures() > 0
                    || (state == State.STARTING && placement.restarts() > 0);
        }
    }

    public ProcessStatus {
        instances = List.copyOf(instances);
        unconfirmedWorkers = List.copyOf(unconfirmedWorkers);
    }

    public static ProcessStatus of(MapView view, Process process) {
        List<Placement> placements = Processes.placements(view, process.name());
        List<Instance> instances = placements.stream()
                .map(placement -> new Instance(placement, stateOf(view, process, placement)))
                .toList();
        Optional<Instance> owner = instances.stream()
                .filter(instance -> instance.state() != State.ORPHANED)
                .findFirst();
        long revision = Processes.revision(process, placements);
        State state = stateOf(process, instances);
        return new ProcessStatus(
                process,
                state,
                owner,
                instances,
                revision,
                state == State.PENDING ? Requirements.whyPending(view, process) : Optional.empty(),
                Workers.unconfirmed(view, process.name()),
                JobStatus.isJob(process) ? Optional.of(JobStatus.of(view, process.name())) : Optional.empty());
    }

    /** The consecutive failures of the instance that the cluster has retried most often. */
    public int failures() {
        return instances.stream()
                .mapToInt(each -> each.placement().failures())
                .max()
                .orElse(0);
    }

    /** Why the process needs attention. The API, the metrics, {@code parley doctor} and the console all follow this verdict. */
    public Optional<String> warning() {
        return instanceWarning().or(this::runWarning);
    }

    /** Unlike the state, this warning lasts through the cluster's retries, until an instance has recovered. */
    public Optional<String> instanceWarning() {
        return instances.stream()
                .filter(each -> process.run() && each.isFailing())
                .findFirst()
                .map(each -> "an instance failed: " + each.placement().lastFailure())
                .or(() -> pendingReason)
                .or(() -> unconfirmedWorkers.stream()
                        .findFirst()
                        .map(worker -> "the replaced worker with token " + worker.token() + " may still be running: "
                                + worker.obstacle()));
    }

    public Optional<String> runWarning() {
        return job.flatMap(JobStatus::lastRun)
                .filter(run -> process.run() && run.failed())
                .map(run -> "the last " + (run.failures() == 1 ? "run" : run.failures() + " runs") + " failed: "
                        + run.result());
    }

    private static State stateOf(MapView view, Process process, Placement placement) {
        return switch (placement.stage()) {
            case FAILED -> State.FAILED;
            case FINISHED -> State.STOPPED;
            case PLACED, RUNNING -> {
                if (!placement.isNodeLive(view)) {
                    yield State.ORPHANED;
                }
                if (placement.withdrawn() || !process.run() || !placement.isOf(process)) {
                    yield State.STOPPING;
                }
                yield placement.stage() == Processes.Stage.RUNNING ? State.RUNNING : State.STARTING;
            }
        };
    }

    private static State stateOf(Process process, List<Instance> instances) {
        if (!process.run()) {
            boolean stopping = instances.stream().anyMatch(instance -> instance.state() == State.STOPPING);
            return stopping ? State.STOPPING : State.STOPPED;
        }
        int wanted = Math.max(1, process.specification().instances());
        State worst =
                instances.stream().map(Instance::state).min(State::compareTo).orElse(State.PENDING);
        boolean missing = process.specification().instances() != ProcessSpecification.EVERY_NODE
                && instances.size() < wanted
                && State.PENDING.compareTo(worst) < 0;
        return missing ? State.PENDING : worst;
    }
}
