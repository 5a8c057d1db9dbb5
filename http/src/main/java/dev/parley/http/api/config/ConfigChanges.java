package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.Agreement;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.resource.Caller;
import dev.parley.http.api.resource.WriteHeaders;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Changes of the configuration that a request asks for: proposes them and says as a problem why they are not, or may not be, in force.
 *
 * @param nanos a monotonic clock
 */
public record ConfigChanges(ConfigProposer proposer, LongSupplier nanos) {
    /** The change is in force. @param replayed whether an earlier copy of the request had brought it about */
    record Agreed(Agreement.Committed committed, boolean replayed) {}

    /** @throws Problem when the change was not, or may not have been, committed */
    Agreed agree(Request request, WriteHeaders headers, Bytes content, ConfigProposer.Request change) {
        long start = nanos.getAsLong();
        // Before the values are judged: what is wrong with them tells of the schema.
        change.changes()
                .forEach(wanted -> Caller.current().require(Need.of(Verb.WRITE, AccessKind.CONFIG, wanted.path())));
        List<Fault> faults = proposer.check(change.changes());
        if (!faults.isEmpty()) {
            throw rejected(faults);
        }
        var submission = headers.submission(change.command(), request, content);
        ConfigProposer.Proposed proposed = proposer.propose(submission, change, start);
        if (proposed.agreement() instanceof Agreement.Committed committed) {
            return new Agreed(committed, proposed.replayed());
        }
        Problem problem = problem(proposed.agreement(), asked(change.command()));
        throw proposed.replayed() ? problem.withHeader(Outcomes.REPLAY, "true") : problem;
    }

    /** A command of the caller that another path can be in the way of. */
    static Outcomes.Asked asked(Command command) {
        Caller caller = Caller.current();
        return Outcomes.Asked.of(command).byReaderOf(path -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    private static Problem problem(Agreement agreement, Outcomes.Asked asked) {
        return switch (agreement) {
            case Agreement.Committed committed -> throw new IllegalStateException("the change is in force");
            case Agreement.NotProposed not -> problem(not.result(), asked);
            case Agreement.NotCommitted not -> problem(not.proposal(), asked);
            case Agreement.Undecided(long id) ->
                Outcomes.unknown("Too few members voted in time, and the proposal could not be ended either.")
                        .with(json -> json.name("proposal").text(Long.toString(id)));
            case Agreement.Forgotten(long id) -> Outcomes.unknown("Proposal " + id + " is not remembered any more.");
        };
    }

    private static Problem problem(Result result, Outcomes.Asked asked) {
        return switch (result) {
            case Result.Decided decided -> Outcomes.refusal(decided, asked);
            case Result.NotApplied(Replica.Refusal why) -> Outcomes.refusal(why);
            case Result.Unknown unknown -> Outcomes.unknown();
        };
    }

    private static Problem problem(ConfigProposal ended, Outcomes.Asked asked) {
        Problem problem =
                switch (ended.verdict()) {
                    case Verdict.Rejected rejected ->
                        Problem.of(ProblemType.REJECTED, "Too many members voted against it.");
                    case Verdict.Aborted aborted ->
                        Problem.of(
                                ProblemType.TOO_FEW_VOTES,
                                ended.votes().size() + " of " + ended.voters().size() + " members voted in time, "
                                        + ended.required() + " acks were needed.");
                    case Verdict.Refused(Outcome.Refused why) -> Outcomes.problem(why, ended.id(), asked);
                    case Verdict.Refused(Outcome why) -> throw new IllegalStateException("refused for " + why);
                    case Verdict.Committed committed -> throw new IllegalStateException("the change is in force");
                    case Verdict.Pending pending -> throw new IllegalStateException("the proposal did not end");
                };
        Problem explained = problem.with(json -> json.name("proposal").text(ConfigJson.id(ended)))
                .with(json -> ConfigJson.votes(json, ended.votes()));
        return ended.verdict() instanceof Verdict.Rejected ? explained.with(json -> reasons(json, ended)) : explained;
    }

    private static void reasons(JsonWriter json, ConfigProposal ended) {
        json.name("errors").array();
        ended.votes().stream().filter(vote -> !vote.ack()).forEach(vote -> {
            json.object().name("field").text(ended.changes().getFirst().path().toString());
            json.name("rule").text(vote.node() + ": " + vote.reason()).end();
        });
        json.endArray();
    }

    static Problem rejected(List<Fault> faults) {
        return Problem.of(
                        ProblemType.REJECTED,
                        faults.getFirst().path() + ": " + faults.getFirst().rule())
                .with(json -> {
                    json.name("errors").array();
                    for (Fault fault : faults) {
                        json.object().name("field").text(fault.path().toString());
                        json.name("rule").text(fault.rule()).end();
                    }
                    json.endArray();
                });
    }
}
