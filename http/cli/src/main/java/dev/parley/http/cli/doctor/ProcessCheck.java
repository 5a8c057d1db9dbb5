package dev.parley.http.cli.doctor;

import dev.parley.http.cli.shared.output.Fields;
import dev.parley.http.cli.shared.terminal.ShellWords;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Finds failing processes and jobs. These are warnings, because the cluster itself works. */
final class ProcessCheck {
    private static final int NAMED_MAX = 20;

    private ProcessCheck() {}

    /** @param ask returns the response to a GET request, or the problem with which it was refused */
    static List<Diagnosis> of(Function<String, JsonNode> ask) {
        List<Diagnosis> findings = warnings(ask, "processes", ProcessCheck::diagnose, "parley process ls");
        findings.addAll(warnings(ask, "jobs", ProcessCheck::diagnoseLibraryJob, "GET /v1/jobs"));
        return findings;
    }

    private static List<Diagnosis> warnings(
            Function<String, JsonNode> ask, String collection, Function<JsonNode, Diagnosis> diagnose, String listing) {
        List<Diagnosis> findings = new ArrayList<>();
        String path = "/v1/" + collection + "?consistency=stale&limit=1000";
        JsonNode page = ask.apply(path);
        while (true) {
            page.path("items")
                    .valueStream()
                    .filter(item -> item.has("warning"))
                    .map(diagnose)
                    .forEach(findings::add);
            if (!page.path("more").asBoolean(false)) {
                break;
            }
            page = ask.apply(path + "&after=" + Percent.encode(page.path("next").asString("")));
        }
        int count = findings.size();
        if (count > NAMED_MAX) {
            findings.subList(NAMED_MAX, count).clear();
            findings.add(Diagnosis.warning(
                    count + " " + collection + " need attention in total", "list them with: " + listing));
        }
        return findings;
    }

    private static Diagnosis diagnose(JsonNode process) {
        String name = Fields.cell(process.path("name"));
        String state = process.path("state").asString("");
        String remedy;
        String retry = "";
        if (process.has("reason")) {
            remedy = "start a node that can run the process, or change its specification with: parley process update "
                    + name;
        } else if (process.has("unconfirmed_workers") && !state.equals("starting") && !state.equals("failed")) {
            remedy = "check that the service has stopped the workers listed by: parley process get " + name;
        } else {
            boolean isRunningJob = process.has("last_run") && state.equals("running");
            remedy = "read its output with: parley process logs " + name;
            retry = "fix the cause, then try again with: parley process " + (isRunningJob ? "run " : "restart ") + name;
        }
        return Diagnosis.warning("process " + name + ": " + Fields.cell(process.path("warning")), remedy, retry);
    }

    private static Diagnosis diagnoseLibraryJob(JsonNode job) {
        String name = Fields.cell(job.path("name"));
        String instance = Fields.cell(job.path("instance"));
        String where = (job.has("last_due_at") ? "the job last ran on " : "the job was scheduled by ") + instance;
        String delete = "delete its record with: parley kv del "
                + ShellWords.quote("once-per/" + job.path("name").asString(""));
        String retire = "if the job was retired, " + delete;
        List<String> steps =
                switch (job.path("health").asString("")) {
                    case "future" -> List.of("correct the nodes' clocks, then " + delete);
                    case "hanging" -> List.of("restart the instance " + instance + ", or give the job a longer period");
                    case "overdue" -> List.of("start an instance of the service; " + where, retire);
                    default -> List.of("read the service's log; " + where, retire);
                };
        return new Diagnosis(Diagnosis.Level.WARNING, "job " + name + ": " + Fields.cell(job.path("warning")), steps);
    }
}
