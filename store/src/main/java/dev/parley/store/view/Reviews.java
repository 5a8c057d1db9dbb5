package dev.parley.store.view;

import dev.parley.store.command.CommandCodec;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.ReviewedChange;
import dev.parley.store.command.SchemaEdit;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the reviews in {@link Keyspace#CONFIG_REVIEW}. A review has two keys, so that an approval does not rewrite the change, which may
 * have megabytes.
 */
public final class Reviews {
    private static final String REVIEW = "review/";

    /** Begins a change that has an effect or schemas. Any other change is stored as its command, and no command has this kind. */
    private static final int EXTENDED = 0;

    /**
     * A limit of open reviews that has been reached.
     *
     * @param reviews those that count against the limit, oldest first
     * @param excess how many of them must be closed to make room for one more
     */
    public record FullLimit(Outcome.LimitReached refusal, List<Review> reviews, long excess) {}

    private Reviews() {}

    public static Key keyOf(long id) {
        return Key.of(REVIEW + ConfigProposal.keyOf(id));
    }

    public static Key changeKeyOf(long id) {
        return Key.of("change/" + ConfigProposal.keyOf(id));
    }

    public static Optional<Review> find(MapView view, long revision, long id) {
        return view.liveAt(Keyspace.CONFIG_REVIEW, keyOf(id), revision).map(Review::of);
    }

    /** Returns the reviews that are kept, oldest first. */
    public static List<Review> all(MapView view, long revision) {
        List<Review> reviews = new ArrayList<>();
        view.scan(
                Keyspace.CONFIG_REVIEW,
                KeyRange.prefix(Bytes.utf8(REVIEW)),
                revision,
                false,
                (key, live) -> reviews.add(Review.of(live)));
        return reviews;
    }

    /** Returns the reviews that are not closed, oldest first. */
    static List<Review> open(MapView view, long revision) {
        return all(view, revision).stream().filter(review -> !review.isClosed()).toList();
    }

    /** The limit that keeps the author from opening another review; empty if there is room. */
    public static Optional<FullLimit> fullLimit(MapView view, long revision, String author, int formatLevel) {
        List<Review> open = open(view, revision);
        List<Review> own =
                open.stream().filter(review -> review.author().equals(author)).toList();
        if (own.size() >= Limits.REVIEWS_OPEN_PER_AUTHOR_MAX) {
            var refusal = new Outcome.LimitReached(
                    "open-reviews-per-author", own.size(), formatLevel >= EntryCodec.LEVEL_OF_SHARES);
            return Optional.of(new FullLimit(refusal, own, 1));
        }
        return new LimitCheck(view, revision)
                .reached(CountedLimit.OPEN_REVIEWS, 1, author, formatLevel)
                .map(refusal -> new FullLimit(refusal, open, open.size() + 1 - refusal.max()));
    }

    /** Returns the change of a review that exists at the revision. Its values are empty once the review is closed. */
    public static ReviewedChange change(MapView view, long revision, Review review) {
        Bytes stored = view.liveAt(Keyspace.CONFIG_REVIEW, changeKeyOf(review.id()), revision)
                .orElseThrow()
                .value();
        BinaryReader in = new BinaryReader(stored);
        return in.u8() == EXTENDED
                ? ReviewedChange.read(in)
                : ReviewedChange.of((ProposeChecked) CommandCodec.read(new BinaryReader(stored)));
    }

    /** The changes of schemas that take effect if the pending proposal commits. */
    public static List<SchemaEdit> schemasOf(MapView view, long revision, ConfigProposal proposal) {
        return proposal.clearance()
                .flatMap(clearance -> find(view, revision, clearance.review()))
                .map(review -> change(view, revision, review).schemas())
                .orElse(List.of());
    }

    /** The state of the roll-out that the review started. Empty if there is none, or if it was forgotten below format level 13. */
    public static Optional<Rollout.State> rolloutState(MapView view, Review review) {
        if (!(review.status() instanceof Review.Status.Applied)) {
            return Optional.empty();
        }
        return Rollouts.findLazily(view, review.proposal())
                .map(Rollout::state)
                .or(() -> RolloutPart.END.read(view, review.id()).map(in -> Rollout.State.valueOf(in.text())));
    }

    public static Bytes encode(ReviewedChange change) {
        BinaryWriter out = new BinaryWriter(512);
        if (change.effect().isEmpty() && change.schemas().isEmpty()) {
            CommandCodec.write(out, change.entries().orElseThrow());
        } else {
            change.writeTo(out.u8(EXTENDED));
        }
        return out.toBytes();
    }
}
