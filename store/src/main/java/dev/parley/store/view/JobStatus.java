package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.MapView;
import dev.parley.store.data.RecordTail;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Tagged;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A summary of a cron job's runs. It has no revision, so a run never makes a conditional change of the process fail.
 *
 * @param runRequested whether a run outside the schedule is waiting to begin
 * @param changedAtMillis when the job's arguments were last changed, or 0 if they never were
 * @param lastRun the run that ended last
 * @param activeSinceMillis when the job was registered, or restarted after a stop. For a job of version 1.2, which recorded neither, it is
 *     the end of the upgrade, and 0 until then.
 */
public record JobStatus(
        boolean runRequested,
        long changedAtMillis,
        Optional<LastRun> lastRun,
        @Tagged(tag = 1, level = 18) long activeSinceMillis) {
    public static final String KIND = "cron";
    public static final JobStatus INITIAL = new JobStatus(false, 0, Optional.empty(), 0);

    /** For more jobs than this, a scan of all statuses costs less than a lookup of each. */
    private static final int LOOKUPS_MAX = 400;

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
        return view.cell(SystemKeys.job(name))
                .map(JobStatus::decode)
                .orElse(INITIAL)
                .orActiveSince(() -> upgradedAt(view));
    }

    /** Reads the statuses of all jobs in one scan. The result gives the same answers as {@link #of}. */
    public static Function<String, JobStatus> byName(MapView view) {
        Map<Bytes, Bytes> cells = new HashMap<>();
        view.cells(SystemKeys.JOBS, (cell, content) -> {
            cells.put(cell, content);
            return true;
        });
        long upgradedAt = upgradedAt(view);
        return name -> Optional.ofNullable(cells.get(SystemKeys.job(name)))
                .map(JobStatus::decode)
                .orElse(INITIAL)
                .orActiveSince(() -> upgradedAt);
    }

    /** Selects the jobs that have a {@linkplain #runRequested requested run}. */
    public static Set<String> withRequestedRun(MapView view, Set<String> jobs) {
        if (jobs.size() <= LOOKUPS_MAX) {
            return jobs.stream().filter(job -> of(view, job).runRequested()).collect(Collectors.toSet());
        }
        Set<String> requested = new HashSet<>();
        view.cells(SystemKeys.JOBS, (cell, content) -> {
            // The request is the first field, and decoding the others would take most of the time.
            if (new BinaryReader(content).flag()) {
                requested.add(cell.utf8().substring(SystemKeys.JOBS.size()));
            }
            return true;
        });
        requested.retainAll(jobs);
        return requested;
    }

    /** Since when every node reads {@code N/1} in a schedule as a step. Empty while a node of version 1.5 can still run a job. */
    public static Optional<Long> stepsOfOneSinceMillis(MapView view) {
        return Optional.of(SystemKeys.number(view, SystemKeys.STEPS_OF_ONE_SINCE, 0))
                .filter(millis -> millis > 0);
    }

    private static long upgradedAt(MapView view) {
        return SystemKeys.number(view, SystemKeys.JOBS_ACTIVE_SINCE, 0);
    }

    private JobStatus orActiveSince(LongSupplier millis) {
        return activeSinceMillis == 0 ? withActiveSince(millis.getAsLong()) : this;
    }

    public JobStatus withRunRequested(boolean requested) {
        return new JobStatus(requested, changedAtMillis, lastRun, activeSinceMillis);
    }

    public JobStatus withChangeAt(long millis) {
        return new JobStatus(runRequested, millis, lastRun, activeSinceMillis);
    }

    public JobStatus withLastRun(LastRun run) {
        return new JobStatus(runRequested, changedAtMillis, Optional.of(run), activeSinceMillis);
    }

    public JobStatus withActiveSince(long millis) {
        return new JobStatus(runRequested, changedAtMillis, lastRun, millis);
    }

    public Bytes encode() {
        BinaryWriter out =
                new BinaryWriter(64).flag(runRequested).i64(changedAtMillis).flag(lastRun.isPresent());
        lastRun.ifPresent(run ->
                out.i64(run.atMillis()).text(run.result()).i64(run.failures()).i64(run.notifiedAtMillis()));
        return RecordTail.write(out, this).toBytes();
    }

    private static JobStatus decode(Bytes content) {
        var in = new BinaryReader(content);
        var head = new JobStatus(
                in.flag(),
                in.i64(),
                in.flag() ? Optional.of(new LastRun(in.i64(), in.text(), in.i64(), in.i64())) : Optional.empty(),
                0);
        return RecordTail.read(in, head);
    }
}
