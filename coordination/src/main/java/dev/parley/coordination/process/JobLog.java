package dev.parley.coordination.process;

import dev.parley.store.command.JobCommand;
import dev.parley.store.view.JobStatus;
import java.util.Optional;
import java.util.Set;

/** A cron job's access to its replicated status. Thread-safe. */
public interface JobLog {
    /** Reads this node's copy of the status. */
    JobStatus status(String job);

    /** Selects the jobs whose status has a requested run. This is cheap enough to poll, also for thousands of jobs. */
    Set<String> withRequestedRun(Set<String> jobs);

    /** See {@link JobStatus#stepsOfOneSinceMillis}. */
    Optional<Long> stepsOfOneSinceMillis();

    /** Writes the record of a run under the instance's fence. */
    Effects.Effect write(Assignment instance, JobCommand.RunRecord record);
}
