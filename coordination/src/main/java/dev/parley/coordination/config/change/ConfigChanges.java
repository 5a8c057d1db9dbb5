package dev.parley.coordination.config.change;

import com.google.common.collect.Sets;
import dev.parley.coordination.config.ConfigChecker.Fault;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.ConfigProposer.Agreement;
import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.config.edit.EffectCheck.Occasion;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.queue.ChangeQueue;
import dev.parley.coordination.config.queue.ChangedPaths;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.command.Command;
import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.config.ChangeFootprint;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.MapView;
import dev.parley.store.rollout.QueryResult;
import dev.parley.store.rollout.RolloutPlan;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.CommandNeeds;
import dev.parley.store.view.ConfigProposal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Commits releases, and holds what their checks need of this node.
 *
 * @param nanos a monotonic clock
 */
public record ConfigChanges(
        ConfigProposer proposer,
        ChangeQueue queue,
        ApplicationGate applications,
        ChangeCensus censuses,
        HealthQueries healthQueries,
        LongSupplier nanos) {
    /** @throws RefusedChange if the release was not, or may not have been, committed */
    public Released commit(ChangeContext context, Release release) {
        ConfigProposer.Request change = release.request();
        requireHealthy(context, change);
        var attempts = new ChangeAttempts(this, context);
        requireRights(context, Verb.WRITE, change);
        if (dependsOnOtherEntries(change)) {
            attempts.catchUp();
        }
        var check = new ReleaseCheck(this, attempts);
        ConfigProposer.Proposed proposed =
                attempts.run(new GivenRelease(attempts, check, release)).orElseThrow();
        Agreed agreed = awaitApplied(attempts, check.requireCommitted(release, proposed), change.appliedBy());
        if (!agreed.replayed()) {
            return new Released(agreed, check.checked(), check.warnings());
        }
        ConfigProposal proposal = agreed.committed().proposal();
        List<ConfigChange> committed =
                proposal.paths().equals(release.paths()) ? release.changes() : attempts.proposedBefore(proposal);
        return new Released(
                agreed,
                committed,
                new ResultWarnings(context, committed, release.source()).afterCommit(agreed.revision()));
    }

    private record GivenRelease(ChangeAttempts attempts, ReleaseCheck check, Release release)
            implements ChangeComputation {
        @Override
        public ChangeFootprint footprint(MapView view) {
            ChangeFootprint values = ChangeFootprint.ofValues(view, release.changes());
            // Edits of one list would overtake each other, so those of a layer take turns.
            Set<String> lists = Inspection.layersWithElements(release).stream()
                    .map(layer -> Integer.toHexString(layer.hashCode()))
                    .collect(Collectors.toSet());
            return lists.isEmpty()
                    ? values
                    : new ChangeFootprint(Sets.union(values.reads(), lists), Sets.union(values.invalidates(), lists));
        }

        @Override
        public boolean isOvertakenBy(Outcome refusal) {
            return Inspection.isOutdatedBy(refusal, release);
        }

        @Override
        public ChangedPaths paths() {
            return ChangedPaths.of(release.changes(), List.of());
        }

        @Override
        public Optional<Command> compute() {
            try (StateSnapshot read = attempts.read()) {
                return Optional.of(check.command(read, release));
            }
        }

        @Override
        public List<ConfigChange> retained() {
            return release.changes();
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

    /**
     * A change that may be submitted for review.
     *
     * @param request as the node has completed it
     * @param checkedRevision at which the change was checked against unsealing; 0 if it writes to no layer
     */
    public record Validated(ConfigProposer.Request request, long checkedRevision, List<PlanWarning> warnings) {}

    /** Checks the permissions, the doubts and the individual values of a change that is submitted for review. */
    public Validated validate(ChangeContext context, Release release) {
        requireRights(context, Verb.WRITE, release.request());
        requireSchemaRights(context, release.request());
        Validated validated;
        try (StateSnapshot read = context.readNewest()) {
            Inspection inspection = Inspection.of(this, context, read, release, Occasion.WRITE);
            Doubts.checkUnlessRepeated(context, read, inspection, censuses.keys());
            ConfigProposer.Request request = inspection.release().request();
            validated = new Validated(
                    request,
                    UnsealGuard.concerns(request.changes()) ? read.revision() : 0,
                    inspection.checked().warnings());
        }
        requireValid(context, validated.request());
        return validated;
    }

    static void requireSchemaRights(ChangeContext context, ConfigProposer.Request change) {
        for (String application : ApplicationSchemas.redefinedBy(change.changes())) {
            SchemaPermission.require(context, CommandNeeds.ofApplicationSchema(application, context::may));
        }
    }

    /** This comes before the values are checked, because what is wrong with them reveals the schema. */
    static void requireRights(ChangeContext context, Verb verb, ConfigProposer.Request change) {
        change.changes().forEach(wanted -> context.require(Need.of(verb, AccessKind.CONFIG, wanted.path())));
        change.unchanged().stream()
                .flatMap(condition -> condition.ranges().stream())
                .forEach(range -> context.require(Need.of(Verb.READ, AccessKind.CONFIG, range)));
    }

    public void requireValid(ChangeContext context, ConfigProposer.Request change) {
        List<Fault> faults = proposer.check(change.changes(), context::mayOpen);
        if (!faults.isEmpty()) {
            throw new RefusedChange(new ChangeRefusal.Rejected(faults));
        }
    }

    /** Tests the health query of a roll-out. A query reveals metrics, so it needs the permission to write even in a dry run. */
    public void requireHealthy(ChangeContext context, ConfigProposer.Request change) {
        change.plan().flatMap(RolloutPlan::healthQuery).ifPresent(query -> requirePassing(context, change, query));
    }

    private void requirePassing(ChangeContext context, ConfigProposer.Request change, String query) {
        change.changes().forEach(wanted -> context.require(Need.of(Verb.WRITE, AccessKind.CONFIG, wanted.path())));
        try (StateSnapshot read = context.readNewest()) {
            if (context.isRepeated(read)) {
                return; // a repeated request gets its first response, whatever the metrics say now
            }
        }
        context.reserve(HealthQueries.RESPONSE_BYTES_MAX);
        QueryResult result = healthQueries.evaluate(query);
        if (result.kind() != QueryResult.Kind.PASSING) {
            String advice = HealthQueries.comparesWithoutBool(query)
                    ? "; a comparison needs bool, as in errors < bool 0.01."
                    : ", which means unhealthy. Start the roll-out when the query returns 1, or correct the query.";
            throw RefusedChange.of(
                    Flaw.UNHEALTHY,
                    "/healthy",
                    "The node tested the health query, but " + result.detail()
                            + (result.kind() == QueryResult.Kind.FAILING ? advice : "."));
        }
    }

    /** @throws RefusedChange unless the proposal of the command was committed */
    public static Agreed requireCommitted(ChangeContext context, Command command, ConfigProposer.Proposed proposed) {
        if (!(proposed.agreement() instanceof Agreement.Committed committed)) {
            throw new RefusedChange(new ChangeRefusal.NotCommitted(command, proposed));
        }
        context.audit()
                .committed(committed
                        .proposal()
                        .clearance()
                        .filter(Clearance::isRollback)
                        .isPresent());
        return new Agreed(committed, proposed.replayed());
    }

    /** These rules, checking values against the schemas as they will be after the edits. */
    public ConfigChanges assuming(List<SchemaEdit> schemas) {
        return new ConfigChanges(proposer.assuming(schemas), queue, applications, censuses, healthQueries, nanos);
    }
}
