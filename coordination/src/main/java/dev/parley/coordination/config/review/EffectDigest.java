package dev.parley.coordination.config.review;

import com.google.common.primitives.Ints;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ChangeRefusal;
import dev.parley.coordination.config.change.PastConfig;
import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.layer.DeliveryCheck;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.ProfileEffect;
import dev.parley.coordination.config.layer.RelatedEntries;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.config.layer.ValueChange;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.data.Version;
import dev.parley.store.merkle.Sha256;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import dev.parley.store.view.ConfigEntry;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A digest of what approving a review would do at one revision. It covers the values that each single profile gets before and after, and
 * the stored entries and schemas that the review replaces. It does not depend on who asks.
 *
 * <p>Digests are stored with open reviews, so a version that computes them differently makes those reviews outdated.
 *
 * @param byApplication the part of each application that reads a changed layer; empty bytes if the change makes no difference to it
 */
record EffectDigest(Bytes digest, long revision, SortedMap<String, Bytes> byApplication) {

    /**
     * Computes the digest for a snapshot.
     *
     * @param earlier of the same change; the parts of the applications that have not changed since are reused
     * @throws RefusedChange if the request's time or memory is used up
     */
    static EffectDigest of(
            ChangeContext context,
            StateSnapshot read,
            ReviewedChange change,
            BooleanSupplier isOverdue,
            Optional<EffectDigest> earlier) {
        var layers = new ProposedLayers(read, context, change.changes(), isOverdue);
        List<String> deleted = deletedApplications(layers, change).toList();
        layers.restrictTo(relatedTo(change)::includes);
        SortedMap<String, Bytes> parts = new TreeMap<>();
        ProposedLayers.targetsOf(read, change.changes()).withOneProfile().stream()
                .collect(Collectors.groupingBy(Target::application))
                .forEach((application, targets) -> parts.put(
                        application,
                        earlier.flatMap(known -> known.currentPart(read, application))
                                .orElseGet(() -> part(layers, targets))));

        MessageDigest digest = Sha256.begin();
        parts.values().forEach(part -> digest.update(part.unsafeArray()));
        for (Key path : change.paths()) {
            add(digest, read.get(Keyspace.CONFIG, path).map(live -> ConfigEntry.of(live)
                    .json()));
        }
        for (Key prefix : change.schemaPrefixes()) {
            add(digest, read.get(Keyspace.CONFIG_SCHEMA, prefix).map(Version.Live::value));
        }
        deleted.forEach(application -> add(digest, application));
        return new EffectDigest(Bytes.wrap(digest.digest()), read.revision(), parts);
    }

    /**
     * Whether the change now means something else for one of the targets than it did at an earlier revision. This covers the targets that
     * depend on which instances are running, and that a stored digest therefore cannot include. Both sides use the same targets, so
     * instances that come or go make no difference by themselves.
     *
     * @return also true if the history no longer has the layers of that revision
     * @throws RefusedChange if the request's time or memory is used up
     */
    static boolean differsSince(
            long revision,
            List<Target> targets,
            ChangeContext context,
            StateSnapshot read,
            ReviewedChange change,
            BooleanSupplier isOverdue) {
        Function<StateSnapshot, Bytes> digestAt = snapshot -> {
            var layers = new ProposedLayers(snapshot, context, change.changes(), isOverdue);
            layers.restrictTo(relatedTo(change)::includes);
            return part(layers, targets);
        };
        try {
            return !PastConfig.at(read, "revision", revision, digestAt).equals(digestAt.apply(read));
        } catch (RefusedChange refused) {
            if (!(refused.refusal() instanceof ChangeRefusal.FoundAt(ChangeRefusal.RevisionGone gone, long at))) {
                throw refused;
            }
            return true;
        }
    }

    private static RelatedEntries relatedTo(ReviewedChange change) {
        return new RelatedEntries(change.paths().stream()
                .flatMap(path -> LayerPath.split(path).stream())
                .map(LayerPath::entry)
                .toList());
    }

    private Optional<Bytes> currentPart(StateSnapshot read, String application) {
        return ApplicationSchemas.hasChanged(read.view(), application, revision)
                ? Optional.empty()
                : Optional.ofNullable(byApplication.get(application));
    }

    private static Bytes part(ProposedLayers layers, List<Target> targets) {
        MessageDigest digest = Sha256.begin();
        boolean differs = false;
        for (Target target : targets) {
            ProfileEffect effect = layers.effectOn(target);
            boolean breaks = !effect.problems().isEmpty() && isDeliverable(layers, target);
            if (effect.differences() == 0 && !breaks && effect.warnings().isEmpty()) {
                continue;
            }
            differs = true;
            // Problems and warnings are only counted, because their wording may change with an upgrade.
            add(
                    digest,
                    target.name() + " " + effect.differences() + " " + breaks + " "
                            + effect.warnings().size());
            for (ValueChange value : effect.values()) {
                add(digest, value.name());
                add(digest, Optional.ofNullable(value.before()));
                add(digest, Optional.ofNullable(value.after()));
            }
        }
        return differs ? Bytes.wrap(digest.digest()) : Bytes.EMPTY;
    }

    /** A profile that is broken without the change is not broken by it. */
    private static boolean isDeliverable(ProposedLayers layers, Target target) {
        try {
            return layers.withMerged(LayerNames.prefixes(target), List.of(), DeliveryCheck::of)
                    .problems()
                    .isEmpty();
        } catch (UnrepresentableConfig tooLarge) {
            return false;
        }
    }

    /**
     * The applications that lose all their entries, and whose whole prefix is in the condition {@code unchanged}. A rename or deletion
     * that would leave a newer entry behind is no longer the change that was requested.
     */
    private static Stream<String> deletedApplications(ProposedLayers layers, ReviewedChange change) {
        Set<KeyRange> compared = change.entries().flatMap(ProposeChecked::unchanged).stream()
                .flatMap(condition -> condition.ranges().stream())
                .collect(Collectors.toSet());
        return ApplicationSchemas.touchedBy(change.changes()).stream()
                .filter(application -> compared.contains(KeyRange.prefix(Bytes.utf8(application + "/"))))
                .filter(application -> isDeleted(layers, application));
    }

    private static boolean isDeleted(ProposedLayers layers, String application) {
        try {
            return layers.profilesOf(application, id -> id == ProposedLayers.PROPOSAL).stream()
                    .allMatch(profile -> layers.isEmptied(LayerNames.prefix(application, profile)));
        } catch (UnrepresentableConfig tooLarge) {
            return false;
        }
    }

    private static void add(MessageDigest digest, String text) {
        add(digest, Optional.of(Bytes.utf8(text)));
    }

    private static void add(MessageDigest digest, Optional<Bytes> value) {
        digest.update(Ints.toByteArray(value.map(Bytes::size).orElse(-1)));
        value.ifPresent(present -> digest.update(present.unsafeArray()));
    }
}
