package dev.parley.http.api.process;

import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.cron.CronTimes;
import dev.parley.http.api.answer.Outcomes;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.ProcessSpecification;
import dev.parley.store.command.ProcessSpecification.OnLimit;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterState;
import dev.parley.store.view.Processes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The rules for a valid specification that depend on the cluster's state. They apply to what is new, so a stored specification can always
 * be registered again. Until an upgrade is final, a request must mean the same on every node, so the rules of version 1.5 still apply.
 *
 * @param stored the specification that the name has now
 */
record SpecificationRules(Optional<ProcessSpecification> stored, boolean isUpgraded, Instant now) {
    /** Reads this node's copy of the state. A node that has reached the format level knows all specifications from before that level. */
    static SpecificationRules of(Replica replica, String name, long epochMillis) {
        try (StateView view = replica.view().orElseThrow(() -> Outcomes.refusal(Replica.Refusal.NOT_READY))) {
            return new SpecificationRules(
                    Processes.find(view, name).map(Processes.Process::specification),
                    ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_SAFE_DEFAULTS,
                    Instant.ofEpochMilli(epochMillis));
        }
    }

    /** Returns the specification to register. */
    ProcessSpecification register(SpecificationBody.Given given) {
        return stored.filter(given.specification()::equals).orElseGet(() -> replace(given));
    }

    /** Returns the specification that takes the place of the stored one, if there is one. */
    ProcessSpecification replace(SpecificationBody.Given given) {
        ProcessSpecification specification = given.specification();
        CronTimes.of(specification)
                .filter(times ->
                        stored.flatMap(CronTimes::of).filter(times::isSameAs).isEmpty())
                .ifPresent(times -> requireUsable(times, given.pointer()));
        return given.namesOnLimit() || !isUpgraded
                ? specification
                : specification.withOnLimit(OnLimit.usual(specification.restart()));
    }

    private void requireUsable(CronTimes times, String pointer) {
        if (!isUpgraded && !times.isSameInVersion15()) {
            throw Outcomes.refusal(Replica.Refusal.UPGRADE_UNFINISHED);
        }
        // Until @manual is available, an impossible date is the only way to have a job that runs on request.
        if (isUpgraded && times.isImpossible(now)) {
            throw SpecificationBody.problem(List.of(new Kind.Fault(
                    pointer + "/arguments/schedule",
                    "names a time that never comes; for a job that only parley process run starts, use @manual")));
        }
    }
}
