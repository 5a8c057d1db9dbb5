package dev.parley.coordination.process;

import dev.parley.store.command.JobCommand;
import dev.parley.store.view.JobStatus;

/** A cron job's access to its replicated status. Thread-safe. */
public interface JobLog {
    /** Reads this node's copy of the status, which is cheap enough to poll. */
    JobStatus status(String job);

    /** Writes the record of a run under the instance's fence. */
    Effects.Effect write(Assignment instance, JobCommand.RunRecord record);
}
