package dev.parley.http.api.process;

import dev.parley.coordination.process.ProcessStatus;
import dev.parley.coordination.process.ProcessStatus.Instance;
import dev.parley.coordination.process.cron.CronRun;
import dev.parley.coordination.process.cron.CronTimes;
import dev.parley.http.message.Durations;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Times;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.ProcessSpecification.OnLimit;
import dev.parley.store.view.JobStatus;
import dev.parley.store.view.Processes.Placement;
import dev.parley.store.view.Processes.Process;
import dev.parley.store.view.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Processes as JSON. */
final class ProcessJson {
    private ProcessJson() {}

    static void write(JsonWriter json, ProcessStatus standing, Instant now) {
        write(json, standing, now, Optional.empty());
    }

    /** @param runs of a cron process, where they are to be shown */
    static void write(JsonWriter json, ProcessStatus standing, Instant now, Optional<List<CronRun>> runs) {
        ProcessSpecification specification = standing.process().specification();
        json.object().name("name").text(standing.process().name());
        json.name("kind").text(specification.kind());
        json.name("state").text(standing.state().text());
        json.name("node");
        standing.owner().ifPresentOrElse(owner -> json.text(owner.placement().node()), json::nothing);
        json.name("token");
        standing.owner().ifPresentOrElse(owner -> json.number(owner.placement().fencingToken()), json::nothing);
        json.name("revision").number(standing.revision());
        json.name("restarts")
                .number(standing.instances().stream()
                        .mapToLong(each -> each.placement().restarts())
                        .sum());
        json.name("started_at");
        startedAt(
                json,
                standing.owner()
                        .map(owner -> owner.placement().startedAtMillis())
                        .orElse(0L));
        json.name("last_failure");
        lastFailure(
                json,
                standing.instances().stream()
                        .map(each -> each.placement().lastFailure())
                        .filter(failure -> !failure.isEmpty())
                        .findFirst()
                        .orElse(""));
        if (!specification.isSingleton()) {
            json.name("instances").array();
            standing.instances().forEach(instance -> instance(json, instance));
            json.endArray();
        }
        troubles(json, standing);
        standing.job().ifPresent(job -> {
            job(json, job);
            nextRun(json, standing, now);
        });
        runs.ifPresent(all -> {
            json.name("runs").array();
            all.forEach(run -> run(json, run));
            json.endArray();
        });
        json.name("specification");
        specification(json, specification);
        json.end();
    }

    /** Writes the fields that a healthy process does not have. */
    private static void troubles(JsonWriter json, ProcessStatus status) {
        status.warning().ifPresent(warning -> json.name("warning").text(warning));
        status.pendingReason().ifPresent(reason -> json.name("reason").text(reason));
        status.heldAs().ifPresent(kind -> json.name("held_as").text(kind.text()));
        if (status.failures() > 0) {
            json.name("failures").number(status.failures());
        }
        if (!status.unconfirmedWorkers().isEmpty()) {
            json.name("unconfirmed_workers").array();
            for (Workers.Worker worker : status.unconfirmedWorkers()) {
                json.object().name("token").number(worker.token());
                json.name("node").text(worker.node());
                json.name("reason").text(worker.obstacle()).end();
            }
            json.endArray();
        }
    }

    private static void job(JsonWriter json, JobStatus job) {
        json.name("run_requested").bool(job.runRequested());
        job.lastRun().ifPresent(run -> {
            json.name("last_run").object().name("at").text(Times.format(run.atMillis()));
            json.name("succeeded").bool(!run.failed());
            json.name("result").text(run.result());
            json.name("consecutive_failures").number(run.failures()).end();
        });
    }

    private static void nextRun(JsonWriter json, ProcessStatus status, Instant now) {
        json.name("next_run");
        Optional.of(status.process())
                .filter(Process::run)
                .flatMap(process -> CronTimes.of(process.specification()))
                .flatMap(times -> times.after(now))
                .ifPresentOrElse(due -> json.text(Times.format(due.toEpochMilli())), json::nothing);
    }

    private static void run(JsonWriter json, CronRun run) {
        json.object().name("at").text(Times.format(run.at().toEpochMilli()));
        json.name("state").text(run.state());
        json.name("node").text(run.node());
        json.name("attempt").number(run.attempt());
        json.name("missed").number(run.missed());
        if (run.manual()) {
            json.name("manual").bool(true);
        }
        json.name("result");
        if (run.result().isEmpty()) {
            json.nothing();
        } else {
            json.text(run.result());
        }
        json.end();
    }

    private static void instance(JsonWriter json, Instance instance) {
        Placement placement = instance.placement();
        boolean orphaned = instance.state() == ProcessStatus.State.ORPHANED;
        json.object().name("node");
        if (orphaned) {
            json.nothing();
        } else {
            json.text(placement.node());
        }
        json.name("token").number(placement.fencingToken());
        json.name("state").text(instance.state().text());
        json.name("restarts").number(placement.restarts());
        json.name("started_at");
        startedAt(json, placement.startedAtMillis());
        json.name("last_failure");
        lastFailure(json, placement.lastFailure());
        json.end();
    }

    private static void startedAt(JsonWriter json, long millis) {
        if (millis == 0) {
            json.nothing();
        } else {
            json.text(Times.format(millis));
        }
    }

    private static void lastFailure(JsonWriter json, String failure) {
        if (failure.isEmpty()) {
            json.nothing();
        } else {
            json.text(failure);
        }
    }

    /** With every field, also those that were not given. */
    private static void specification(JsonWriter json, ProcessSpecification specification) {
        json.object().name("kind").text(specification.kind());
        json.name("arguments").json(specification.argumentsJson());
        json.name("restart").text(SpecificationBody.text(specification.restart()));
        json.name("restart_intensity").object();
        json.name("restarts").number(specification.restartsMax());
        json.name("within").text(duration(specification.withinMillis()));
        if (specification.onLimit() != OnLimit.DEFAULT
                || specification.isRetried() != (OnLimit.usual(specification.restart()) == OnLimit.RETRY)) {
            // The default depends on restart, so a client that edits that field must not send the default back.
            json.name("on_limit").text(specification.isRetried() ? "retry" : "fail");
        }
        json.end();
        json.name("redundancy");
        if (specification.instances() == ProcessSpecification.EVERY_NODE) {
            json.text("every-node");
        } else {
            json.number(specification.instances());
        }
        json.name("placement").object().name("strategy").text("consistent-hash");
        json.name("labels").array();
        specification.labels().forEach(json::text);
        json.endArray().end();
        json.name("hand_over").bool(specification.handOver());
        json.name("start_timeout").text(duration(specification.startTimeoutMillis()));
        json.name("stop_timeout").text(duration(specification.stopTimeoutMillis()));
        json.name("tags").array();
        specification.tags().forEach(json::text);
        json.endArray();
        json.name("metadata").object();
        specification.metadata().forEach((name, value) -> json.member(name).text(value));
        json.end().end();
    }

    private static String duration(long millis) {
        return Durations.format(Duration.ofMillis(millis));
    }
}
