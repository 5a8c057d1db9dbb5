package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.SystemKeys;
import java.util.Optional;

/**
 * A summary of a cron job's runs. It has no revision, so a run never makes a conditional change of the process fail.
 *
 * @param runRequested whether a run outside the schedule is waiting to begin
 * @param changedAtMillis when the job's arguments were last changed, or 0 if they never were
 * @param lastRun the run that ended last
 */
public record JobStatus(boolean runRequested, long changedAtMillis, Optional<LastRun> lastRun) {
    public static final String KIND = "cron";
    public static final JobStatus INITIAL = new JobStatus(false, 0, Optional.empty());

    /**
     * @param atMillis when the run was due
     * @param failures the number of consecutive failed runs up to this one, so 0 if this one succeeded
     * @param notifiedAtMillis when the last event about these failures was published
     */
    public record LastRun(long atMillis, String result, long failures, long notifiedAtMillis) {
        public boolean failed() {
            return failures > 0;
        }
    }

    public static boolean isJob(Processes.Process process) {
        return process.specification().kind().equals(KIND);
    }

    public static JobStatus of(MapView view, String name) {
        return view.cell(SystemKeys.job(name)).map(JobStatus::decode).orElse(INITIAL);
    }

    public JobStatus withRunRequested(boolean requested) {
        return new JobStatus(requested, changedAtMillis, lastRun);
    }

    public JobStatus withChangeAt(long millis) {
        return new JobStatus(runRequested, millis, lastRun);
    }

    public JobStatus withLastRun(LastRun run) {
        return new JobStatus(runRequested, changedAtMillis, Optional.of(run));
    }

    public Bytes encode() {
        BinaryWriter out =
                new BinaryWriter(64).flag(runRequested).i64(changedAtMillis).flag(lastRun.isPresent());
        lastRun.ifPresent(run ->
                out.i64(run.atMillis()).text(run.result()).i64(run.failures()).i64(run.notifiedAtMillis()));
        return out.toBytes();
    }

    private static JobStatus decode(Bytes content) {
        var in = new BinaryReader(content);
        return new JobStatus(
                in.flag(),
                in.i64(),
                in.flag() ? Optional.of(new LastRun(in.i64(), in.text(), in.i64(), in.i64())) : Optional.empty());
    }
}
