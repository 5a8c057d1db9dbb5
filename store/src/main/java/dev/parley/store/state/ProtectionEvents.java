package dev.parley.store.state;

import dev.parley.store.command.ConfigCommand;
import dev.parley.store.command.LivenessCommand;
import dev.parley.store.command.ProtectedScope;
import dev.parley.store.data.Key;
import dev.parley.store.view.Clearance;
import dev.parley.store.view.ClusterEvents.Field;
import dev.parley.store.view.Review;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the cluster events about protections, freezes, reviews and emergencies. */
final class ProtectionEvents {
    private static final int PATHS_IN_EVENT_MAX = 20;

    private ProtectionEvents() {}

    static void aboutScope(BatchContext run, String name, ProtectedScope scope, String author, String comment) {
        add(
                run,
                name,
                Stream.of(
                        new Field(scope.kind(), scope.name()),
                        new Field("author", author),
                        new Field("comment", comment)));
    }

    /** @param user who opened, approved or rejected the review */
    static void aboutReview(
            BatchContext run, String name, Review review, ConfigCommand.Propose change, String user, String reason) {
        aboutPaths(
                run,
                name,
                change.paths(),
                new Field("review", Long.toString(review.id())),
                new Field("author", review.author()),
                new Field("user", user),
                new Field("comment", change.comment()),
                new Field("reason", reason));
    }

    /** @param paths the changed paths, or the prefix of the changed schema */
    static void emergency(BatchContext run, Clearance.Emergency emergency, List<Key> paths) {
        aboutPaths(
                run,
                "config_emergency",
                paths,
                new Field("author", emergency.user()),
                new Field("reason", emergency.reason()));
    }

    private static void aboutPaths(BatchContext run, String name, List<Key> paths, Field... fields) {
        String named =
                paths.stream().limit(PATHS_IN_EVENT_MAX).map(Key::toString).collect(Collectors.joining(" "));
        add(
                run,
                name,
                Stream.concat(
                        Stream.of(fields),
                        Stream.of(new Field("count", Integer.toString(paths.size())), new Field("paths", named))));
    }

    private static void add(BatchContext run, String name, Stream<Field> fields) {
        run.addEvent(
                name,
                "",
                LivenessCommand.Origin.NONE,
                fields.filter(field -> !field.value().isEmpty()).toArray(Field[]::new));
    }
}
