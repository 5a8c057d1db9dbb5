package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.Agreement;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.http.api.answer.ConfigJson;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.http.api.caller.Caller;
import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.api.instance.TargetJson;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.route.RouteRights;
import dev.parley.http.api.secret.HistoryRedactor;
import dev.parley.http.api.secret.UnsealGuard;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.replica.Replica;
import dev.parley.store.replica.Replica.Result;
import dev.parley.store.rollout.Census;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.ConfigProposal.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Changes of the configuration that a request asks for: proposes them and says as a problem why they are not, or may not be, in force.
 *
 * @param nanos a monotonic clock
 */
public record ConfigChanges(
        ConfigProposer proposer,
        ChangeQueue queue,
        ApplicationGate applications,
        ChangeCensus censuses,
        LongSupplier nanos) {
    public static final String DRY_RUN = "dry_run";
    public static final String EFFECT = "effect";

    /** A dry run writes nothing. The paths in the body are checked when the body is read. */
    public static final RouteRights RIGHTS = RouteRights.of((request, none) -> {
        boolean writes =
                request.changes() && !request.someParams(List.of(DRY_RUN)).flag(DRY_RUN);
        return List.of(new Need.Somewhere(writes ? Verb.WRITE : Verb.READ, AccessKind.CONFIG));
    });

    /** The change is in force. @param replayed whether an earlier copy of the request had brought it about */
    public record Agreed(Agreement.Committed committed, boolean replayed) {}

    /** @throws Problem when the change was not, or may not have been, committed */
    public Agreed agree(ApiRequest request, WriteHeaders headers, Bytes content, ConfigProposer.Request change) {
        return agree(request, headers, content, change, List.of());
    }

    /** @param untried the names of the targets that the caller accepts without a canary */
    public Agreed agree(
            ApiRequest request,
            WriteHeaders headers,
            Bytes content,
            ConfigProposer.Request change,
            List<String> untried) {
        var attempts = new ChangeAttempts(this, request, headers, content, change.timeout());
        request.trail().quote(change.comment());
        requireRights(request.caller(), Verb.WRITE, change);
        if (dependsOnOtherEntries(change)) {
            attempts.catchUp();
        }
        var check = new ReleaseCheck(this, attempts, untried);
        ConfigProposer.Proposed proposed =
                attempts.run(new GivenRelease(attempts, check, change)).orElseThrow();
        try {
            return awaitApplied(attempts, requireCommitted(request, change.command(), proposed), change.appliedBy());
        } catch (Problem refusal) {
            throw check.explained(refusal, change);
        }
    }

    private record GivenRelease(ChangeAttempts attempts, ReleaseCheck check, ConfigProposer.Request change)
            implements ChangeComputation {
        @Override
        public ChangeFootprint footprint(MapView view) {
            return ChangeFootprint.ofValues(view, change.changes());
        }

        @Override
        public ChangedPaths paths() {
            return ChangedPaths.of(change.changes(), List.of());
        }

        @Override
        public Optional<Command> compute() {
            try (OpenRead read = attempts.read()) {
                return Optional.of(check.command(read, change));
            }
        }

        @Override
        public List<ConfigChange> retained() {
            return change.changes();
        }
    }

    /** Other changes depend only on the schemas of prefixes, which rarely change, so they are checked without catching up first. */
    private static boolean dependsOnOtherEntries(ConfigProposer.Request change) {
        return change.plan().isPresent()
                || change.restores().isPresent()
                || change.changes().stream()
                        .anyMatch(wanted -> LayerPath.split(wanted.path()).isPresent());
    }

    Agreed awaitApplied(ChangeAttempts attempts, Agreed agreed, ConfigProposer.AppliedBy wanted) {
        return new Agreed(proposer.awaitApplied(agreed.committed(), wanted, attempts.deadline()), agreed.replayed());
    }

    static void requireKnownTargets(Caller caller, Optional<Census> census, List<String> untried) {
        if (!untried.isEmpty()) {
            // Only a roll-out can name targets, and a roll-out always has a census.
            Census taken = census.orElseThrow();
            TargetJson.requireKnown(caller, taken, untried, why -> Problem.field("/untried", why));
        }
    }

    /**
     * Checks the caller's permissions and the individual values of a change that is submitted for review.
     *
     * @return the revision at which the change was checked against unsealing, or 0
     */
    public long validate(ApiRequest request, ConfigProposer.Request change) {
        requireRights(request.caller(), Verb.WRITE, change);
        long checkedRevision = UnsealGuard.check(request, change.changes(), change.timeout());
        requireValid(request.caller(), change);
        requireSchemaRights(request.caller(), change);
        return checkedRevision;
    }

    static void requireSchemaRights(Caller caller, ConfigProposer.Request change) {
        for (String application : ApplicationSchemas.redefinedBy(change.changes())) {
            SchemaPermission.require(caller, CommandNeeds.ofApplicationSchema(application, caller::may));
        }
    }

    public static Agreed requireCommitted(ApiRequest request, Command command, ConfigProposer.Proposed proposed) {
        if (proposed.agreement() instanceof Agreement.Committed committed) {
            request.trail().completed();
            if (committed.proposal().clearance().filter(Clearance::isRollback).isPresent()) {
                request.trail().usedIncidentPermission();
            }
            return new Agreed(committed, proposed.replayed());
        }
        Problem problem = problem(proposed.agreement(), asked(request.caller(), command));
        throw proposed.replayed() ? problem.withHeader(Outcomes.REPLAY, "true") : problem;
    }

    public static boolean isDryRun(Params params) {
        if (params.flag(EFFECT) && !params.flag(DRY_RUN)) {
            throw Problem.parameter(EFFECT, "The parameter effect requires dry_run=true.");
        }
        return params.flag(DRY_RUN);
    }

    /** This comes before the values are checked, because what is wrong with them reveals the schema. */
    static void requireRights(Caller caller, Verb verb, ConfigProposer.Request change) {
        change.changes().forEach(wanted -> caller.require(Need.of(verb, AccessKind.CONFIG, wanted.path())));
        change.unchanged().stream()
                .flatMap(condition -> condition.ranges().stream())
                .forEach(range -> caller.require(Need.of(Verb.READ, AccessKind.CONFIG, range)));
    }

    /** Tests whether the caller may open the secrets of a layer. */
    static Predicate<String> mayOpen(Caller caller) {
        return layer -> caller.may(HistoryRedactor.toOpen(layer));
    }

    public void requireValid(Caller caller, ConfigProposer.Request change) {
        List<Fault> faults = proposer.check(change.changes(), mayOpen(caller));
        if (!faults.isEmpty()) {
            throw rejected(faults);
        }
    }

    /** Writes the member {@code paths} into an object that has begun. */
    public static void paths(JsonWriter json, List<ConfigCommand.ConfigChange> changes) {
        json.name("paths").array();
        changes.forEach(change -> json.utf8(change.path().bytes().unsafeArray()));
        json.endArray();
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
