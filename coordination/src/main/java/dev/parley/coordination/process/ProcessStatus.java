package dev.parley.coordination.process;

import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.data.LockName;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.LiveMembers;
import dev.parley.store.view.LiveMembers.LiveMember;
import dev.parley.store.view.NameClaims;
import dev.parley.store.view.Processes;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.Workers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * How a process stands, as those see it who ask.
 *
 * @param state of all its instances together
 * @param owner the instance that answers for it; never one on a node that is known to be gone
 * @param revision that last changed the process or its instances
 * @param pendingReason why an instance cannot be placed
 * @param heldAs the kind of lock that holds the name, if the process waits for it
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
        Optional<LockName.Kind> heldAs,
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
        return of(
                view,
                process,
                Processes.placements(view, process.name()),
                placement -> placement.isNodeLive(view),
                Workers.unconfirmed(view, process.name()),
                name -> JobStatus.of(view, name));
    }

    /** Visits all processes in the order of their names. It reads each kind of record in one scan, and not once for each process. */
    public static void forEach(MapView view, Consumer<ProcessStatus> visitor) {
        Map<String, Long> memberEpochs =
                LiveMembers.all(view).stream().collect(Collectors.toMap(LiveMember::node, LiveMember::memberEpoch));
        Predicate<Placement> isNodeLive =
                placement -> Objects.equals(memberEpochs.get(placement.node()), placement.memberEpoch());
        Map<String, List<Workers.Worker>> unconfirmed = Workers.all(view).stream()
                .filter(Workers.Worker::isUnconfirmed)
                .collect(Collectors.groupingBy(Workers.Worker::name));
        Function<String, JobStatus> jobs = JobStatus.byName(view);
        ProcessEntry.forEach(view, entry -> entry.process().ifPresent(process -> {
            List<Workers.Worker> workers = unconfirmed.getOrDefault(process.name(), List.of());
            visitor.accept(of(view, process, entry.placements(), isNodeLive, workers, jobs));
        }));
    }

    private static ProcessStatus of(
            MapView view,
            Process process,
            List<Placement> placements,
            Predicate<Placement> isNodeLive,
            List<Workers.Worker> unconfirmedWorkers,
            Function<String, JobStatus> jobs) {
        List<Instance> instances = placements.stream()
                .map(placement -> new Instance(placement, stateOf(process, placement, isNodeLive)))
                .toList();
        Optional<Instance> owner = instances.stream()
                .filter(instance -> instance.state() != State.ORPHANED)
                .findFirst();
        long revision = Processes.revision(process, placements);
        State state = stateOf(process, instances);
        boolean needsPlace =
                state == State.PENDING || (process.run() && placements.stream().anyMatch(Placement::awaitsRetry));
        Optional<LockName.Kind> heldAs = needsPlace
                ? NameClaims.obstacleTo(view, process, placements, ClusterState.formatLevel(view))
                : Optional.empty();
        Optional<String> reason = heldAs.map(
                        kind -> "the process cannot start while the " + kind.text() + " " + process.name() + " is held")
                .or(() -> state == State.PENDING ? Requirements.whyPending(view, process) : Optional.empty());
        return new ProcessStatus(
                process,
                state,
                owner,
                instances,
                revision,
                reason,
                heldAs,
                unconfirmedWorkers,
                JobStatus.isJob(process) ? Optional.of(jobs.apply(process.name())) : Optional.empty());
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

    private static State stateOf(Process process, Placement placement, Predicate<Placement> isNodeLive) {
        return switch (placement.stage()) {
            case FAILED -> State.FAILED;
            case FINISHED -> State.STOPPED;
            case PLACED, RUNNING -> {
                if (!isNodeLive.test(placement)) {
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
