package dev.parley.store.state;

import dev.parley.store.command.ProtectedScope;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.ValuePaths;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.ConfigProposal;
import dev.parley.store.view.Review;
import java.util.List;
import java.util.stream.Stream;

/** Adds the cluster events about protections, freezes, reviews and emergencies. */
final class ProtectionEvents {
    private static final int PATHS_IN_EVENT_MAX = 20;

    private ProtectionEvents() {}

    static void aboutScope(BatchContext run, String name, ProtectedScope scope, String author, String comment) {
        ConfigEvents.add(
                run,
                name,
                hook -> scope.isProfile() ? hook.overlapsProfile(scope.name()) : hook.overlapsPrefix(scope.name()),
                List.of(new Field(scope.kind(), scope.name())),
                new Field("author", author),
                new Field("comment", comment));
    }

    /** @param user who opened, approved or rejected the review */
    static void aboutReview(
            BatchContext run, String name, Review review, ReviewedChange change, String user, String reason) {
        ConfigEvents.add(
                run,
                name,
                ConfigEvents.touching(change.paths()).or(hook -> change.schemaPrefixes().stream()
                        .map(Key::toString)
                        .anyMatch(hook::overlapsPrefix)),
                summary(
                        run,
                        Stream.concat(change.paths().stream(), change.schemaPrefixes().stream())
                                .toList()),
                new Field("review", Long.toString(review.id())),
                new Field("author", review.author()),
                new Field("user", user),
                new Field("comment", change.comment()),
                new Field("reason", reason));
    }

    /** @param paths the changed paths, or the prefix of the changed schema */
    static void emergency(BatchContext run, Clearance.Emergency emergency, List<Key> paths) {
        ConfigEvents.add(
                run,
                "config_emergency",
                hook -> paths.stream().map(Key::toString).anyMatch(hook::overlapsPrefix),
                summary(run, paths),
                new Field("author", emergency.user()),
                new Field("reason", emergency.reason()));
    }

    /** A rollback has passed a protection or a freeze with the incident permission. */
    static void rollback(BatchContext run, ConfigProposal proposal, long restoredRevision) {
        ConfigEvents.add(
                run,
                "config_rolled_back",
                ConfigEvents.touching(proposal.paths()),
                summary(run, proposal.paths()),
                new Field("author", proposal.author()),
                new Field("restores", Long.toString(restoredRevision)),
                new Field("comment", proposal.comment()));
    }

    private static List<Field> summary(BatchContext run, List<Key> paths) {
        ValuePaths changed = ConfigEvents.split(run, paths);
        Field count = ConfigEvents.count(changed);
        Field values = ConfigEvents.paths(changed, PATHS_IN_EVENT_MAX);
        return changed.orderedLayers().isEmpty()
                ? List.of(count, values)
                : List.of(count, values, ConfigEvents.keyOrder(changed, PATHS_IN_EVENT_MAX));
    }
}
