package dev.parley.store.config;

import dev.parley.store.command.ConfigCommand.ConfigChange;
import dev.parley.store.command.ConfigScope;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.data.Key;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.SecretWrites;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts which changes of the configuration can overtake each other, so that nodes can queue them. Two changes conflict if one invalidates
 * a <em>subject</em> that the other reads. Most subjects are <em>roots</em>, the first segments of paths.
 *
 * <p>{@link CommitGuard} alone ensures correctness. A false conflict only causes a wait, and a missed one causes another attempt. Subjects
 * can therefore be coarse, and are kept as short hashes.
 */
public record ChangeFootprint(Set<String> reads, Set<String> invalidates) {
    /** Every change reads this subject. */
    private static final String EVERYTHING = "*";

    private static final String SHARED_VALUES = "+";
    private static final ChangeFootprint GLOBAL = new ChangeFootprint(Set.of(EVERYTHING), Set.of(EVERYTHING));

    public ChangeFootprint {
        boolean isTooLarge = Math.max(reads.size(), invalidates.size()) > Limits.LABELS_MAX;
        reads = isTooLarge ? Set.of(EVERYTHING) : Set.copyOf(reads);
        invalidates = isTooLarge ? Set.of(EVERYTHING) : Set.copyOf(invalidates);
    }

    /** The footprint of given values. Without secrets or a schema of their application, such changes do not conflict with each other. */
    public static ChangeFootprint ofValues(MapView view, List<ConfigChange> changes) {
        Set<String> reads = new HashSet<>(Set.of(EVERYTHING));
        Set<String> invalidates = new HashSet<>();
        changes.forEach(change -> reads.add(hash(rootOf(change.path().toString()))));
        SecretWrites.plainLayers(changes).forEach(layer -> reads.add(secretsIn(layer)));
        SecretWrites.secretLayers(view, changes).forEach(layer -> invalidates.add(secretsIn(layer)));
        Set<String> checked = ApplicationSchemas.toCheck(view, changes);
        if (!checked.isEmpty()) {
            reads.add(SHARED_VALUES);
        }
        for (String application : ApplicationSchemas.touchedBy(changes)) {
            if (application.equals(ApplicationSchemas.SHARED)) {
                invalidates.add(SHARED_VALUES);
            } else if (checked.contains(application)) {
                invalidates.add(hash(application));
            }
        }
        return new ChangeFootprint(reads, invalidates);
    }

    /** The footprint of a change that depends on all entries in a scope, such as a rollback or a new schema. */
    public static ChangeFootprint ofScope(ConfigScope scope) {
        String root = rootOf(scope.text().utf8());
        if (root.isEmpty() && scope.isPrefix()) {
            return GLOBAL;
        }
        return new ChangeFootprint(
                Set.of(EVERYTHING, SHARED_VALUES, hash(root)),
                root.equals(ApplicationSchemas.SHARED) ? Set.of(SHARED_VALUES, hash(root)) : Set.of(hash(root)));
    }

    public static ChangeFootprint ofSchema(Key prefix) {
        return ofScope(ConfigScope.prefix(new SchemaScope(prefix).range().start()));
    }

    /** The effect of a review depends on every application that reads its paths, with or without a schema. */
    public static ChangeFootprint ofReview(ReviewedChange change) {
        if (ApplicationSchemas.touchedBy(change.changes()).contains(ApplicationSchemas.SHARED)) {
            return GLOBAL;
        }
        Set<String> reads = new HashSet<>();
        Set<String> invalidates = new HashSet<>();
        Stream.concat(
                        change.paths().stream().map(path -> ofScope(ConfigScope.path(path))),
                        change.schemaPrefixes().stream().map(ChangeFootprint::ofSchema))
                .forEach(part -> {
                    reads.addAll(part.reads);
                    invalidates.addAll(part.invalidates);
                });
        return new ChangeFootprint(reads, invalidates);
    }

    public boolean conflictsWith(ChangeFootprint other) {
        return !Collections.disjoint(other.reads, invalidates) || !Collections.disjoint(reads, other.invalidates);
    }

    /** All paths without a slash have the empty root. */
    public static String rootOf(String path) {
        return path.substring(0, Math.max(0, path.indexOf('/')));
    }

    private static String secretsIn(String layer) {
        return hash(rootOf(layer) + "/secrets");
    }

    private static String hash(String subject) {
        return Integer.toHexString(subject.hashCode());
    }
}
