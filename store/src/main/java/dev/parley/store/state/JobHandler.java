package dev.parley.store.state;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.JobCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.Submission;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.JobStatus.LastRun;
import dev.parley.store.view.Processes;
import java.time.Duration;
import java.util.Optional;

/** Maintains the {@link JobStatus} of cron jobs, and publishes the events about their failed runs. */
final class JobHandler {
    /** A job that fails every night is reported every night, but one that fails every second does not flood the hooks. */
    private static final long REMINDER_MILLIS = Duration.ofHours(1).toMillis();

    private JobHandler() {}

    static Outcome decide(BatchContext run, Submission submission, JobCommand command) {
        JobStatus status = JobStatus.of(run.map(), command.name());
        return switch (command) {
            case JobCommand.RequestRun(String name) -> request(run, name, status);
            case JobCommand.ClaimRequestedRun claim -> {
                if (!status.runRequested() || isWithdrawn(run, claim.name())) {
                    yield new Outcome.PreconditionFailed(claim.id(), 0);
                }
                Outcome outcome = ProcessHandler.putRecord(run, submission, claim.put());
                if (outcome instanceof Outcome.Stored) {
                    dropRequest(run, claim.name());
                }
                yield outcome;
            }
            case JobCommand.FinishRun finish -> {
                Outcome outcome = ProcessHandler.putRecord(run, submission, finish.put());
                if (outcome instanceof Outcome.Stored) {
                    finish(run, finish, withoutFutureTimes(run, status));
                }
                yield outcome;
            }
        };
    }

    /** An instance that is about to stop would interrupt the run, and after an update it still has the former arguments. */
    private static boolean isWithdrawn(BatchContext run, String name) {
        return Processes.placement(run.map(), name, run.node())
                .filter(Processes.Placement::withdrawn)
                .isPresent();
    }

    private static Outcome request(BatchContext run, String name, JobStatus status) {
        Optional<Processes.Process> process = Processes.find(run.map(), name);
        if (process.isEmpty()) {
            return new Outcome.ProcessUnknown(name);
        }
        boolean isJob = JobStatus.isJob(process.get());
        if (!isJob || !process.get().run()) {
            return new Outcome.RunRefused(name, isJob);
        }
        save(run, name, status.withRunRequested(true));
        return new Outcome.ProcessSteered(run.revision());
    }

    /** Corrects the times that a clock has recorded while it was ahead, which would hide missed runs until they have passed. */
    private static JobStatus withoutFutureTimes(BatchContext run, JobStatus status) {
        return tracksActivity(run)
                ? status.withChangeAt(Math.min(status.changedAtMillis(), run.wallMillis()))
                        .withActiveSince(Math.min(status.activeSinceMillis(), run.wallMillis()))
                : status;
    }

    private static void finish(BatchContext run, JobCommand.FinishRun finish, JobStatus status) {
        long before = status.lastRun().map(LastRun::failures).orElse(0L);
        long notifiedAt = status.lastRun().map(LastRun::notifiedAtMillis).orElse(0L);
        long failures = finish.succeeded() ? 0 : before + 1;
        // The absolute value keeps a clock that was far ahead from suppressing the reminders.
        boolean isReminderDue = Math.abs(run.atMillis() - notifiedAt) >= REMINDER_MILLIS;
        if (finish.succeeded()) {
            if (before > 0) {
                ProcessHandler.event(run, "process_run_recovered", run.node(), finish.name(), failures(before));
            }
        } else if (before == 0 || isReminderDue) {
            notifiedAt = run.atMillis();
            ProcessHandler.event(
                    run,
                    "process_run_failed",
                    run.node(),
                    finish.name(),
                    failures(failures),
                    new Field("reason", finish.result()));
        }
        save(
                run,
                finish.name(),
                status.withLastRun(new LastRun(finish.atMillis(), finish.result(), failures, notifiedAt)));
    }

    private static Field failures(long count) {
        return new Field("failures", Long.toString(count));
    }

    static void dropRequest(BatchContext run, String name) {
        JobStatus status = JobStatus.of(run.map(), name);
        if (status.runRequested()) {
            save(run, name, status.withRunRequested(false));
        }
    }

    /** Records when a job's arguments changed, because a new schedule must not catch up on the time before it existed. */
    static void updated(BatchContext run, Processes.Process former, ProcessSpecification specification) {
        if (JobStatus.isJob(former) && !former.specification().argumentsJson().equals(specification.argumentsJson())) {
            long now = tracksActivity(run) ? run.wallMillis() : run.atMillis();
            save(run, former.name(), JobStatus.of(run.map(), former.name()).withChangeAt(now));
        }
    }

    /** Records that the job is accountable for its due times from now on, even if no node runs it yet. */
    static void activated(BatchContext run, Processes.Process process) {
        if (JobStatus.isJob(process) && tracksActivity(run)) {
            save(run, process.name(), JobStatus.of(run.map(), process.name()).withActiveSince(run.wallMillis()));
        }
    }

    /** At the leader's first tick after an upgrade, records from when on older jobs are accountable under the new rules. */
    static void tick(BatchContext run) {
        if (tracksActivity(run) && run.map().cell(SystemKeys.JOBS_ACTIVE_SINCE).isEmpty()) {
            SystemKeys.putNumber(run.map(), SystemKeys.JOBS_ACTIVE_SINCE, run.wallMillis());
        }
        if (run.formatLevel() >= EntryCodec.LEVEL_OF_SAFE_DEFAULTS
                && run.map().cell(SystemKeys.STEPS_OF_ONE_SINCE).isEmpty()) {
            SystemKeys.putNumber(run.map(), SystemKeys.STEPS_OF_ONE_SINCE, run.wallMillis());
        }
    }

    private static boolean tracksActivity(BatchContext run) {
        return run.formatLevel() >= EntryCodec.LEVEL_OF_MISSED_RUNS;
    }

    private static void save(BatchContext run, String name, JobStatus status) {
        run.map().putCell(SystemKeys.job(name), status.encode());
    }
}
