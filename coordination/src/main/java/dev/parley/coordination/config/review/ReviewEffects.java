package dev.parley.coordination.config.review;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.change.ProposedLayers;
import dev.parley.coordination.config.change.RefusedChange;
import dev.parley.coordination.config.fleet.InstanceDirectory;
import dev.parley.coordination.config.fleet.LiveInstances;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.coordination.json.MalformedJson;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Lazy;
import dev.parley.store.rollout.Target;
import dev.parley.store.view.ApplicationSchemas;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds out whether reviews still have the effect with which they were opened. A digest is computed again only after a change that can
 * alter it, and then only for the applications that have changed. Thread-safe.
 */
public final class ReviewEffects {

    /** One change of a shared layer can require merging every application for every open review. */
    private static final Duration COMPUTING_PER_READ_MAX = Duration.ofSeconds(1);

    private static final Duration COMPUTING_PER_REVIEW_MAX = Duration.ofSeconds(5);
    private static final int CACHED_APPLICATIONS_MAX = 40_000;

    /** The result of {@link EffectDigest#differsSince} for some targets at one revision. */
    private record Comparison(List<Target> targets, long revision, boolean differs) {}

    private final InstanceDirectory directory;
    private final LongSupplier nanos;

    private final Cache<Long, EffectDigest> latest = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(CACHED_APPLICATIONS_MAX)
            .<Long, EffectDigest>weigher(
                    (id, digest) -> 4 + digest.byApplication().size())
            .expireAfterAccess(Duration.ofDays(1))
            .build();

    private final Cache<Long, Comparison> comparisons = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(CACHED_APPLICATIONS_MAX)
            .<Long, Comparison>weigher(
                    (id, comparison) -> 4 + comparison.targets().size())
            .expireAfterAccess(Duration.ofDays(1))
            .build();

    /** @param nanos a monotonic clock */
    public ReviewEffects(InstanceDirectory directory, LongSupplier nanos) {
        this.directory = directory;
        this.nanos = nanos;
    }

    /** The effect to store with a new review. */
    ReviewedChange.Effect of(ChangeContext context, StateSnapshot read, ReviewedChange change, long deadline) {
        EffectDigest computed = EffectDigest.of(context, read, change, () -> isPast(deadline), Optional.empty());
        return new ReviewedChange.Effect(computed.digest(), computed.revision());
    }

    /**
     * Whether the effect differs from the one with which the review was opened. Always false for a review without a stored effect.
     *
     * @throws RefusedChange if the request's time or memory is used up
     */
    boolean hasChanged(ChangeContext context, StateSnapshot read, ReviewCheck check, long deadline) {
        return hasChanged(context, read, check, () -> directory.recentReaders(read.view()), deadline);
    }

    private boolean hasChanged(
            ChangeContext context,
            StateSnapshot read,
            ReviewCheck check,
            Supplier<LiveInstances> readers,
            long deadline) {
        return check.change().effect().isPresent()
                && (differs(check, current(context, read, check, deadline))
                        || differsForOtherTargets(context, read, check, readers, deadline));
    }

    /** Checks the targets that the stored digest does not cover, such as instances that combine two profiles. */
    private boolean differsForOtherTargets(
            ChangeContext context,
            StateSnapshot read,
            ReviewCheck check,
            Supplier<LiveInstances> readers,
            long deadline) {
        long opened = check.change().effect().orElseThrow().revision();
        if (!check.isEffectOvertaken(opened)) {
            return false;
        }
        List<Target> targets = ProposedLayers.targetsOf(read, check.change().changes()).others(readers.get()).stream()
                .filter(target -> ApplicationSchemas.hasChanged(read.view(), target.application(), opened))
                .toList();
        Comparison known = comparisons.getIfPresent(check.review().id());
        if (known != null
                && known.targets().equals(targets)
                && known.revision() <= read.revision()
                && !check.isEffectOvertaken(known.revision())) {
            return known.differs();
        }
        boolean differs =
                EffectDigest.differsSince(opened, targets, context, read, check.change(), () -> isPast(deadline));
        comparisons.put(check.review().id(), new Comparison(targets, read.revision(), differs));
        return differs;
    }

    private EffectDigest current(ChangeContext context, StateSnapshot read, ReviewCheck check, long deadline) {
        Optional<EffectDigest> earlier = cached(read, check);
        if (earlier.isPresent() && !check.isEffectOvertaken(earlier.get().revision())) {
            return earlier.get();
        }
        EffectDigest computed = EffectDigest.of(context, read, check.change(), () -> isPast(deadline), earlier);
        latest.put(check.review().id(), computed);
        return computed;
    }

    private Optional<EffectDigest> cached(StateSnapshot read, ReviewCheck check) {
        return Optional.ofNullable(latest.getIfPresent(check.review().id()))
                .filter(digest -> digest.revision() <= read.revision());
    }

    private static boolean differs(ReviewCheck check, EffectDigest digest) {
        return check.change()
                .effect()
                .filter(stored -> !stored.digest().equals(digest.digest()))
                .isPresent();
    }

    private boolean isPast(long deadline) {
        return nanos.getAsLong() - deadline > 0;
    }

    /**
     * Returns a function that tells one read why a review is outdated. Once the read has used up its time, the function falls back to the
     * latest known effect, and later reads continue the work. That is safe, because an approval never relies on it.
     */
    public Function<ReviewCheck, Optional<Outcome.ReviewOutdated>> outdatedIn(
            ChangeContext context, StateSnapshot read) {
        long end = nanos.getAsLong() + COMPUTING_PER_READ_MAX.toNanos();
        Supplier<LiveInstances> readers = new Lazy<>(() -> directory.recentReaders(read.view()));
        return check -> {
            if (!check.review().awaitsDecision(read.view())) {
                return Optional.empty();
            }
            return check.outdated()
                    .or(() -> seemsChanged(context, read, check, readers, end)
                            ? Optional.of(
                                    new Outcome.ReviewOutdated(check.review().id(), false))
                            : Optional.empty());
        };
    }

    private boolean seemsChanged(
            ChangeContext context, StateSnapshot read, ReviewCheck check, Supplier<LiveInstances> readers, long end) {
        if (check.change()
                .effect()
                .filter(stored -> check.isEffectOvertaken(stored.revision()))
                .isEmpty()) {
            return false;
        }
        try {
            return isPast(end)
                    ? wasChanged(read, check)
                    : hasChanged(context, read, check, readers, nanos.getAsLong() + COMPUTING_PER_REVIEW_MAX.toNanos());
        } catch (RefusedChange | MalformedJson outOfTimeOrMemory) {
            return wasChanged(read, check);
        }
    }

    private boolean wasChanged(StateSnapshot read, ReviewCheck check) {
        Comparison known = comparisons.getIfPresent(check.review().id());
        return (known != null && known.differs())
                || cached(read, check).filter(digest -> differs(check, digest)).isPresent();
    }
}
