package dev.parley.http.api.answer;

import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.command.Outcome;

/** The answers to commands about processes, for {@link Outcomes}. */
public final class ProcessAnswers {
    private ProcessAnswers() {}

    static Answer answer(Outcome.ProcessDone done) {
        return switch (done) {
            case Outcome.ProcessStored(long revision, boolean created) ->
                Answer.json(created ? 201 : 200, revision(revision)).revision(revision);
            case Outcome.ProcessDeleted(long revision) -> Answer.of(204).revision(revision);
            case Outcome.ProcessSteered(long revision) ->
                Answer.json(202, revision(revision)).revision(revision);
        };
    }

    private static JsonWriter revision(long revision) {
        return new JsonWriter(32).object().name("revision").number(revision).end();
    }

    static Problem problem(Outcome.ProcessRefused refused) {
        return switch (refused) {
            case Outcome.ProcessNameTaken(String name) ->
                Problem.of(
                        ProblemType.NAME_TAKEN,
                        "Another process is registered as " + name
                                + ". Its specification differs from yours, perhaps after an update. To keep it, register the"
                                + " specification that parley process get " + name + " shows."
                                + " To replace it, use parley process update or POST /v1/processes/"
                                + name + ":update.");
            case Outcome.ProcessUnknown(String name) -> noSuchProcess(name);
            case Outcome.ProcessImmovable(String name, String why) ->
                Problem.of(
                        ProblemType.PROCESS_IMMOVABLE,
                        "Process " + name + " cannot be moved: " + StoredReasons.explain(why) + ".");
        };
    }

    static Problem problem(Outcome.RunRefused refused) {
        return Problem.of(
                ProblemType.RUN_REFUSED,
                refused.isJob()
                        ? "The job " + refused.name() + " is stopped. Restart it first."
                        : "The process " + refused.name() + " is not a cron job. To run it again, restart it.");
    }

    static Problem kindDiffers(String name) {
        return Problem.of(
                ProblemType.NAME_TAKEN,
                "The kind of the process " + name + " cannot be changed. Delete the process, and register it again.");
    }

    public static Problem onlyElection(String name) {
        return Problem.of(
                ProblemType.NO_SUCH_PROCESS,
                "There is no process " + name
                        + ", but there is an election of that name, such as a library's singleton."
                        + " See parley election show " + name + " or GET /v1/singletons/" + name + ".");
    }

    public static Problem noSuchProcess(String name) {
        return Problem.of(ProblemType.NO_SUCH_PROCESS, "There is no process " + name + ".");
    }
}
