package dev.parley.store.view;

import dev.parley.store.command.CommandCodec;
import dev.parley.store.command.ConfigCommand.ProposeChecked;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the reviews in {@link Keyspace#CONFIG_REVIEW}. A review has two keys, so that an approval does not rewrite the change, which may
 * have megabytes.
 */
public final class Reviews {
    private static final String REVIEW = "review/";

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

    /** Returns the change of a review that exists at the revision. Its values are empty once the review is closed. */
    public static ProposeChecked change(MapView view, long revision, Review review) {
        Version.Live stored = view.liveAt(Keyspace.CONFIG_REVIEW, changeKeyOf(review.id()), revision)
                .orElseThrow();
        return (ProposeChecked) CommandCodec.read(new BinaryReader(stored.value()));
    }

    /** The state of the roll-out that the review started. Empty if there is none, or if it was forgotten below format level 13. */
    public static Optional<Rollout.State> rolloutState(MapView view, Review review) {
        if (!(review.status() instanceof Review.Status.Applied)) {
            return Optional.empty();
        }
        return Rollouts.find(view, review.proposal())
                .map(Rollout::state)
                .or(() -> RolloutPart.END.read(view, review.id()).map(in -> Rollout.State.valueOf(in.text())));
    }

    public static Bytes encode(ProposeChecked change) {
        BinaryWriter out = new BinaryWriter(512);
        CommandCodec.write(out, change);
        return out.toBytes();
    }
}
