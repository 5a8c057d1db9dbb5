package dev.parley.http.api.config;

import dev.parley.coordination.config.ConfigChecker;
import dev.parley.coordination.config.ConfigProposer;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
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
     * @throws Problem if the change violates a schema
     */
    public void requireSchemas(
            ApiRequest request, OpenRead read, ConfigProposer.Request change, long deadline, OptionalLong validAt) {
        Set<String> applications = ApplicationSchemas.toCheck(read.view(), change.changes());
        validAt.ifPresent(revision -> applications.removeIf(
                application -> !ApplicationSchemas.hasChanged(read.view(), application, revision)));
        if (!applications.isEmpty()) {
            check(request, read, change, layers(request, read, change, deadline), applications);
        }
    }

    public ProposedLayers layers(ApiRequest request, OpenRead read, ConfigProposer.Request change, long deadline) {
        return new ProposedLayers(read, request, change.changes(), () -> nanos.getAsLong() - deadline > 0);
    }

    void requireValid(ApiRequest request, OpenRead read, ConfigProposer.Request change, ProposedLayers layers) {
        check(request, read, change, layers, ApplicationSchemas.toCheck(read.view(), change.changes()));
        RollbackClaim.verify(request.caller(), read, change);
    }

    private void check(
            ApiRequest request,
            OpenRead read,
            ConfigProposer.Request change,
            ProposedLayers layers,
            Set<String> applications) {
        List<ConfigChecker.Fault> faults =
                ApplicationCheck.faults(checker, layers, request.caller(), change.changes(), applications);
        if (!faults.isEmpty()) {
            throw ConfigChanges.rejected(faults);
        }
    }
}
