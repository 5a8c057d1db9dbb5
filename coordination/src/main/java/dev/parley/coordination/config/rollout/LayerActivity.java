package dev.parley.coordination.config.rollout;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.read.StateSnapshot;
import dev.parley.store.access.Need;
import dev.parley.store.config.ReviewCheck;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.LayerPath;
import dev.parley.store.view.Rollout;
import dev.parley.store.view.Rollouts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The roll-outs and reviews that need attention, by layer. It holds only those that one caller may see. */
public final class LayerActivity {
    /** Roughly what one roll-out or review takes for each of its layers, here and in the response. */
    private static final int BYTES_PER_LAYER = 256;

    private final LongConsumer reserveHeap;
    private final Map<String, List<Rollout>> rollouts = new HashMap<>();
    private final Map<String, List<Long>> reviews = new HashMap<>();

    /** @param pendingReviews those that the caller may see. They are asked for last, because comparing them has a limit of time */
    public LayerActivity(
            StateSnapshot read,
            Predicate<Need> may,
            Supplier<Stream<ReviewCheck>> pendingReviews,
            LongConsumer reserveHeap) {
        this.reserveHeap = reserveHeap;
        addRollouts(read, may);
        pendingReviews.get().forEach(this::addReview);
    }

    /** Includes the layers that will exist only once a roll-out or review has created them. */
    public Stream<String> layers() {
        return Stream.concat(rollouts.keySet().stream(), reviews.keySet().stream());
    }

    /** The unfinished roll-outs, and a stopped one until the layer gets another value or another roll-out. */
    public Stream<Rollout> rollouts(String layer) {
        return rollouts.getOrDefault(layer, List.of()).stream();
    }

    /** The ids of the reviews that wait for an approval. */
    public Stream<Long> reviews(String layer) {
        return reviews.getOrDefault(layer, List.of()).stream();
    }

    private void addRollouts(StateSnapshot read, Predicate<Need> may) {
        Map<String, Long> newestStarts = new HashMap<>();
        Rollouts.visit(read.view(), read.revision(), rollout -> {
            if (RolloutAccess.mayRead(may, rollout)) {
                for (String layer : layersOf(rollout.paths())) {
                    long newestStart =
                            newestStarts.merge(layer, rollout.begun().getFirst().revision(), Math::max);
                    boolean isUnresolved = rollout.state() == Rollout.State.STOPPED
                            && newestStart < rollout.revision()
                            && !isWrittenAfter(read, layer, rollout.revision());
                    if (rollout.isUnderWay() || isUnresolved) {
                        add(rollouts, layer, rollout);
                    }
                }
            }
            return true;
        });
    }

    private void addReview(ReviewCheck check) {
        layersOf(check.paths())
                .forEach(layer -> add(reviews, layer, check.review().id()));
    }

    private <T> void add(Map<String, List<T>> byLayer, String layer, T item) {
        reserveHeap.accept(BYTES_PER_LAYER);
        byLayer.computeIfAbsent(layer, absent -> new ArrayList<>()).add(item);
    }

    private static List<String> layersOf(List<Key> paths) {
        return paths.stream()
                .flatMap(path -> LayerPath.split(path).map(LayerPath::layer).stream())
                .distinct()
                .filter(LayerNames::isLayer)
                .toList();
    }

    private static boolean isWrittenAfter(StateSnapshot read, String layer, long revision) {
        boolean[] isWritten = {false};
        read.scan(Keyspace.CONFIG, KeyRange.prefix(Bytes.utf8(layer)), false, (path, entry) -> {
            isWritten[0] = entry.modRevision() > revision;
            return !isWritten[0];
        });
        return isWritten[0];
    }
}
