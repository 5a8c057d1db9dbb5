package dev.parley.coordination.process;

import dev.parley.store.command.JobCommand;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.JobStatus;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads and writes the status of jobs through this node's replica. */
public record ReplicaJobLog(Replica replica) implements JobLog {
    @Override
    public JobStatus status(String job) {
        return read(view -> JobStatus.of(view, job)).orElse(JobStatus.INITIAL);
    }

    @Override
    public Set<String> withRequestedRun(Set<String> jobs) {
        return read(view -> JobStatus.withRequestedRun(view, jobs)).orElse(Set.of());
    }

    @Override
    public Optional<Long> stepsOfOneSinceMillis() {
        return read(JobStatus::stepsOfOneSinceMillis).flatMap(Function.identity());
    }

    @Override
    public Effects.Effect write(Assignment instance, JobCommand.RunRecord record) {
        return new ReplicaEffects(replica, instance.name(), instance.token()).submit(record);
    }

    private <T> Optional<T> read(Function<StateView, T> reader) {
        return replica.view().map(view -> {
            try (view) {
                return reader.apply(view);
            }
        });
    }
}
