package dev.parley.coordination.config.change;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.view.ApplicationSchemas;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Lets a change of the configuration be proposed only if every application still satisfies its schema afterwards. {@link ApplicationSchemas}
 * explains how the state machine keeps that result true until the commit.
 *
 * @param nanos a monotonic clock
 */
public record ApplicationGate(ConfigChecker checker, LongSupplier nanos) {
    /**
     * Checks the applications that the change affects.
     *
     * @param validAt a revision at which the same change passed, so that only the applications that have changed since are checked again
     * @throws RefusedChange if the change violates a schema
     */
    public void requireSchemas(
            ChangeContext context,
            StateSnapshot read,
            ConfigProposer.Request change,
            long deadline,
            OptionalLong validAt) {
        Set<String> applications = ApplicationSchemas.toCheck(read.view(), change.changes());
        validAt.ifPresent(revision -> applications.removeIf(
                application -> !ApplicationSchemas.hasChanged(read.view(), application, revision)));
        if (!applications.isEmpty()) {
            check(context, read, change, layers(context, read, change, deadline), applications);
        }
    }

    public ProposedLayers layers(
            ChangeContext context, StateSnapshot read, ConfigProposer.Request change, long deadline) {
        return new ProposedLayers(read, context, change.changes(), () -> nanos.getAsLong() - deadline > 0);
    }

    void requireValid(ChangeContext context, StateSnapshot read, ConfigProposer.Request change, ProposedLayers layers) {
        check(context, read, change, layers, ApplicationSchemas.toCheck(read.view(), change.changes()));
        RollbackClaim.verify(context, read, change);
    }

    private void check(
            ChangeContext context,
            StateSnapshot read,
            ConfigProposer.Request change,
            ProposedLayers layers,
            Set<String> applications) {
        List<ConfigChecker.Fault> faults =
                ApplicationCheck.faults(checker, layers, context, change.changes(), applications);
        if (!faults.isEmpty()) {
            throw new RefusedChange(new ChangeRefusal.Rejected(faults));
        }
    }
}
