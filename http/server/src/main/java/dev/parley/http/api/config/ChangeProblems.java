package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.Agreement;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.ChangeResult;
import dev.parley.coordination.config.change.Doubt;
import dev.parley.coordination.config.change.Flaw;
import dev.parley.coordination.config.service.ConfigService;
import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.answer.ProtectionAnswers;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.LimitProblems;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.http.message.Request;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.command.Command.Precondition.Match;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Key;
import dev.parley.store.data.Shortage;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import dev.parley.store.view.Rollout;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Turns the refusals of {@link ConfigService} into problems. */
public final class ChangeProblems {
    private ChangeProblems() {}

    /** @throws Problem if the result is a refusal */
    public static <T> T orRefuse(ApiRequest request, ChangeResult<T> result) {
        return switch (result) {
            case ChangeResult.Done<T>(T value) -> value;
            case ChangeResult.Refused<T>(ChangeRefusal refusal) -> throw of(request.caller(), refusal);
        };
    }

    public static Problem of(Caller caller, ChangeRefusal refusal) {
        return switch (refusal) {
            case ChangeRefusal.Invalid(Flaw flaw, Optional<String> field, String detail) ->
                field.map(name -> Problem.of(typeOf(flaw), name, detail))
                        .orElseGet(() -> Problem.of(typeOf(flaw), detail));
            case ChangeRefusal.Doubtful doubtful -> doubtful(doubtful);
            case ChangeRefusal.NewerSecret(String path, String detail) ->
                Problem.of(ProblemType.WOULD_UNSEAL, detail)
                        .with(json -> json.name("path").text(path));
            case ChangeRefusal.Denied(RuntimeException cause) -> (Problem) cause;
            case ChangeRefusal.Rejected(List<Fault> faults) -> rejected(faults);
            case ChangeRefusal.MalformedSchema(String field, String why) ->
                Problem.of(ProblemType.REJECTED, "The schema is not a valid JSON Schema: " + why + ".")
                        .with(json -> {
                            json.name("errors").array().object().name("field").text(field);
                            json.name("rule").text(why).end().endArray();
                        });
            case ChangeRefusal.SchemaViolated(List<Key> paths, String detail) ->
                Problem.of(ProblemType.SCHEMA_VIOLATED, detail).with(json -> {
                    ConfigJson.texts(
                            json, "paths", paths.stream().map(Key::toString).toList());
                    caller.markFiltered(json, AccessKind.CONFIG);
                });
            case ChangeRefusal.ChangedAgain(Key path, String detail) ->
                Problem.of(ProblemType.SUPERSEDED, detail)
                        .with(json -> json.name("path").text(path.toString()));
            case ChangeRefusal.NamesRollout(String field, String detail, Rollout rollout) ->
                Problem.field(field, detail).with(json -> {
                    json.name("rollout").object().name("id").text(Long.toString(rollout.id()));
                    json.name("state").text(ConfigJson.state(rollout.state()));
                    json.name("revision").number(rollout.revision()).end();
                });
            case ChangeRefusal.AmbiguousCondition(Precondition precondition) ->
                Request.unsupportedCondition(
                        precondition.ifMatch() instanceof Match.Absent ? "If-None-Match" : "If-Match");
            case ChangeRefusal.RevisionAhead(String field, long newest) -> Compaction.ahead(field, newest);
            case ChangeRefusal.RevisionGone(String field, long readableSince) ->
                Compaction.problem(field, readableSince);
            case ChangeRefusal.Unavailable(Refusal why) -> Outcomes.refusal(why);
            case ChangeRefusal.NoTurn(Refusal why, Optional<Shortage> shortage) ->
                shortage.map(ChangeProblems::withoutRoom).orElseGet(() -> withoutTurn(why));
            case ChangeRefusal.Foreseen(Outcome.Refused why, long revision, Optional<Command> command) ->
                Outcomes.problem(why, revision, asked(caller, command.orElse(Outcomes.Asked.NOTHING.command())));
            case ChangeRefusal.NotCommitted(Command command, ConfigProposer.Proposed proposed) -> {
                Problem problem = problem(proposed.agreement(), asked(caller, command));
                yield proposed.replayed() ? problem.withHeader(Outcomes.REPLAY, "true") : problem;
            }
            case ChangeRefusal.Restricted restricted -> restricted(caller, restricted);
            case ChangeRefusal.NeedsStages needs -> withStages(of(caller, needs.cause()), needs.stages());
            case ChangeRefusal.UntriedTargets untried -> ProtectionAnswers.ofUntried(of(caller, untried.cause()));
            case ChangeRefusal.Explained explained -> {
                Problem problem = of(caller, explained.cause());
                yield problem.withDetail(explained.wording().apply(problem.detail()));
            }
            case ChangeRefusal.FoundAt(ChangeRefusal cause, long revision) ->
                of(caller, cause).header(Answer.REVISION, revision).withHeader("Parley-Consistency", "linearizable");
            case ChangeRefusal.AfterAborts(ChangeRefusal cause, List<Rollout> aborted) ->
                afterAborts(of(caller, cause), aborted);
        };
    }

    private static ProblemType typeOf(Flaw flaw) {
        return switch (flaw) {
            case BAD_FIELD -> ProblemType.MALFORMED_FIELD;
            case BAD_PARAMETER -> ProblemType.MALFORMED_PARAMETER;
            case TOO_LARGE -> ProblemType.BODY_TOO_LARGE;
            case UNREADABLE -> ProblemType.ANSWER_TOO_LARGE;
            case UNHEALTHY -> ProblemType.HEALTH_QUERY_FAILED;
            case MALFORMED_JSON -> ProblemType.MALFORMED_JSON;
            case PATH_CONFLICT -> ProblemType.PATH_CONFLICT;
            case NAME_TAKEN -> ProblemType.NAME_TAKEN;
            case IN_ROLLOUT -> ProblemType.IN_ROLLOUT;
            case PRECONDITION_FAILED -> ProblemType.PRECONDITION_FAILED;
            case REJECTED -> ProblemType.REJECTED;
            case WOULD_UNSEAL -> ProblemType.WOULD_UNSEAL;
            case KEY_MISSING -> ProblemType.KEY_MISSING;
            case TIMED_OUT -> ProblemType.TIMED_OUT;
        };
    }

    private static Problem doubtful(ChangeRefusal.Doubtful refusal) {
        Doubt doubt = refusal.doubt();
        ProblemType type = doubt == Doubt.WOULD_UNSEAL ? ProblemType.WOULD_UNSEAL : ProblemType.DOUBTFUL_CHANGE;
        return Problem.of(type, refusal.detail() + Doubt.howToInsist(doubt.text()))
                .with(json -> {
                    json.name("path").text(refusal.path());
                    json.name(ChangeRequests.ALLOW).text(doubt.text());
                    refusal.meant().ifPresent(meant -> json.name("meant").text(meant));
                });
    }

    private static Problem restricted(Caller caller, ChangeRefusal.Restricted restricted) {
        Problem refusal = of(caller, restricted.cause());
        Outcomes.Asked asked = asked(caller, restricted.cause().command());
        String others = restricted.obstacles().stream()
                .filter(obstacle -> ChangeJson.typeOf(obstacle) != refusal.type())
                .map(obstacle -> " " + ProtectionAnswers.requirement(obstacle, asked))
                .collect(Collectors.joining());
        String emptied = restricted
                .emptiedLayer()
                .map(layer -> " The incident permission does not apply, because "
                        + (layer.isEmpty() ? "the configuration" : layer)
                        + " was empty at that revision, or would be empty afterwards.")
                .orElse("");
        Problem advised =
                restricted.stages().map(stages -> withStages(refusal, stages)).orElse(refusal);
        return advised.withDetail(refusal.detail() + others + emptied)
                .with(json -> ChangeJson.restrictions(json, "obstacles", restricted.obstacles(), asked.readable()));
    }

    /** Adds the stages in the members that a plan has. */
    private static Problem withStages(Problem refusal, ChangeRefusal.StageAdvice advice) {
        return refusal.with(json -> {
            ConfigJson.stages(json, ChangeJson.SUGGESTED_STAGES, advice.suggested(), List.of());
            advice.defaults().ifPresent(stages -> ConfigJson.stages(json, "stages", stages, List.of()));
        });
    }

    private static Problem afterAborts(Problem refusal, List<Rollout> aborted) {
        List<String> ids =
                aborted.stream().map(rollout -> Long.toString(rollout.id())).toList();
        return refusal.withDetail(refusal.detail() + " These roll-outs were aborted nevertheless: "
                        + String.join(", ", ids) + ".")
                .with(json -> ConfigJson.texts(json, "aborted", ids));
    }

    private static Problem withoutRoom(Shortage shortage) {
        return shortage.isOwnShare()
                ? LimitProblems.of(ProblemType.QUEUE_FULL, shortage)
                : LimitProblems.naming(withoutTurn(Refusal.QUEUE_FULL), shortage.limit(), false);
    }

    private static Problem withoutTurn(Refusal why) {
        return switch (why) {
            case TIMED_OUT ->
                Problem.of(
                        ProblemType.TIMED_OUT,
                        "The change timed out while it waited for other changes of the same configuration, and nothing was changed."
                                + " Try again with a longer timeout, or combine the changes into one release.");
            case QUEUE_FULL ->
                Problem.of(
                        ProblemType.QUEUE_FULL,
                        "Too many changes of the configuration are waiting on this node, and nothing was changed."
                                + " Try again later, or combine the changes into one release.");
            default -> Outcomes.refusal(why);
        };
    }

    /** A command of the caller that another path can be in the way of. */
    public static Outcomes.Asked asked(Caller caller, Command command) {
        return Outcomes.Asked.of(command).byReaderOf(path -> caller.may(Need.of(Verb.READ, AccessKind.CONFIG, path)));
    }

    private static Problem problem(Agreement agreement, Outcomes.Asked asked) {
        return switch (agreement) {
            case Agreement.Committed committed -> throw new IllegalStateException("the change is in force");
            case Agreement.NotProposed not -> problem(not.result(), asked);
            case Agreement.NotCommitted not -> problem(not.proposal(), asked);
            case Agreement.Undecided(long id) ->
                Outcomes.unknown("Too few members voted in time, and the proposal could not be aborted. The change may"
                                + " still take effect.")
                        .with(json -> json.name("proposal").text(Long.toString(id)));
            case Agreement.Forgotten(long id) ->
                Outcomes.unknown("The record of proposal " + id
                        + " is no longer kept. Check the history to see whether the change took effect.");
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
                        Problem.of(ProblemType.REJECTED, "Too many members voted against the change.");
                    case Verdict.Aborted aborted ->
                        Problem.of(
                                ProblemType.TOO_FEW_VOTES,
                                ended.votes().size() + " of " + ended.voters().size() + " members voted in time, but "
                                        + ended.required()
                                        + " must accept the change. Check that the members are running.");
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
            json.object().name("field").text(rejectedPath(ended.changes(), vote.reason()));
            json.name("rule").text(vote.node() + ": " + vote.reason()).end();
        });
        json.endArray();
    }

    /** A voter's reason begins with the first path that it objects to. */
    static String rejectedPath(List<ConfigCommand.ConfigChange> changes, String reason) {
        return changes.stream()
                .map(change -> change.path().toString())
                .filter(path -> reason.startsWith(path + ": "))
                .max(Comparator.comparingInt(String::length))
                .orElseGet(() -> changes.getFirst().path().toString());
    }

    private static Problem rejected(List<Fault> faults) {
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
