package dev.parley.coordination.config.review;

import dev.parley.coordination.config.change.ChangeContext;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.command.Outcome;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.view.Review;
import dev.parley.store.view.Reviews;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The reviews that one requester may know of. Their effects are compared lazily, within one limit of time for all of them. */
public final class VisibleReviews {
    private final StateSnapshot read;
    private final ReviewAccess access;
    private final ReviewKeys keys;
    private final Function<ReviewCheck, Optional<Outcome.ReviewOutdated>> outdated;

    public VisibleReviews(ChangeContext context, StateSnapshot read, ReviewEffects effects, ReviewKeys keys) {
        this.read = read;
        this.access = new ReviewAccess(context.user(), context::may);
        this.keys = keys;
        this.outdated = effects.outdatedIn(context, read);
    }

    public ReviewStanding standingOf(ReviewCheck check) {
        return new ReviewStanding(read, check, outdated.apply(check), keys.obstacle(check));
    }

    /** Newest first. */
    public Stream<ReviewStanding> all() {
        return visible(stored().reversed().stream()).map(this::standingOf);
    }

    /** Those that wait for an approval which the requester can give, newest first. */
    public Stream<ReviewStanding> approvable() {
        return visible(stored().reversed().stream().filter(this::awaitsDecision))
                .filter(check ->
                        access.canAdvance(read, check) && keys.obstacle(check).isEmpty())
                .map(this::standingOf)
                .filter(review -> review.state() == ReviewStanding.State.OPEN);
    }

    /** Those that may still change the configuration, oldest first. */
    public Stream<ReviewCheck> pending() {
        return visible(stored().stream().filter(this::awaitsDecision))
                .filter(check -> outdated.apply(check).isEmpty());
    }

    private List<Review> stored() {
        return Reviews.all(read.view(), read.revision());
    }

    private boolean awaitsDecision(Review review) {
        return review.awaitsDecision(read.view());
    }

    private Stream<ReviewCheck> visible(Stream<Review> reviews) {
        return reviews.map(review -> new ReviewCheck(read.view(), read.revision(), review))
                .filter(access::isVisible);
    }
}
