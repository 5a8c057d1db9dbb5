package dev.parley.store.replica;

import dev.parley.store.replica.Replica.Refusal;
import dev.parley.store.replica.Replica.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A bounded queue of requests with one lane for each source. Lanes are served round robin, and each keeps its order. One thread. */
final class FairQueue {
    /** A lane with no more than this waiting is light: its source makes ordinary requests, and is not loading data. */
    static final int LIGHT_BYTES_MAX = 16 << 10;

    private static final class Lane {
        final PendingRequest.Source source;
        final Deque<PendingRequest> requests = new ArrayDeque<>(2);
        long bytes;

        Lane(PendingRequest.Source source) {
            this.source = source;
        }

        boolean isLight() {
            return bytes <= LIGHT_BYTES_MAX;
        }
    }

    private final int countMax;
    private final long bytesMax;
    private final Map<PendingRequest.Source, Lane> lanes = new HashMap<>();
    private final Deque<Lane> rotation = new ArrayDeque<>();
    private int size;
    private long bytes;

    FairQueue(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesMax = bytesMax;
    }

    int size() {
        return size;
    }

    long bytes() {
        return bytes;
    }

    boolean hasLightLane() {
        return rotation.stream().anyMatch(Lane::isLight);
    }

    /**
     * Adds a request. A full queue makes room by refusing the newest requests of the heaviest lane.
     *
     * @return false if that lane is the request's own; the request has then been neither added nor answered
     */
    boolean offer(PendingRequest request) {
        Lane own = laneOf(request);
        own.requests.addLast(request);
        count(own, request, 1);
        while (size > countMax || bytes > bytesMax) {
            Comparator<Lane> byWeight =
                    Comparator.comparingLong(lane -> size > countMax ? lane.requests.size() : lane.bytes);
            Lane heaviest = Collections.max(rotation, byWeight.thenComparing(lane -> lane == own));
            PendingRequest refused = heaviest.requests.removeLast();
            count(heaviest, refused, -1);
            if (heaviest.requests.isEmpty()) {
                rotation.removeLastOccurrence(heaviest);
                lanes.remove(heaviest.source);
            }
            if (heaviest == own) {
                return false;
            }
            refused.answer(new Result.NotApplied(Refusal.QUEUE_FULL));
        }
        return true;
    }

    /** Puts a request back at the head of its lane, even beyond the bounds. */
    void putBack(PendingRequest request) {
        Lane lane = laneOf(request);
        lane.requests.addFirst(request);
        count(lane, request, 1);
    }

    private Lane laneOf(PendingRequest request) {
        Lane lane = lanes.computeIfAbsent(request.source(), Lane::new);
        if (lane.requests.isEmpty()) {
            rotation.addLast(lane);
        }
        return lane;
    }

    private void count(Lane lane, PendingRequest request, int sign) {
        long change = (long) sign * request.encoded().size();
        lane.bytes += change;
        bytes += change;
        size += sign;
    }

    /**
     * Removes the requests that the batch accepts. A lane whose next request is not accepted comes first the next time.
     *
     * @return whether the batch rejected the very first request that it was offered
     */
    boolean drainTo(Predicate<PendingRequest> batch, boolean lightOnly) {
        int sizeBefore = size;
        boolean rejectedFirst = false;
        List<Lane> passed = new ArrayList<>();
        while (!rotation.isEmpty()) {
            Lane lane = rotation.removeFirst();
            if (lightOnly && !lane.isLight()) {
                passed.add(lane);
            } else if (batch.test(lane.requests.getFirst())) {
                count(lane, lane.requests.removeFirst(), -1);
                rotate(lane);
            } else {
                rejectedFirst |= size == sizeBefore;
                passed.add(lane);
            }
        }
        rotation.addAll(passed);
        return rejectedFirst;
    }

    /** Removes and returns the request whose turn it is, if it passes the test. Either way, the next lane has the next turn. */
    Optional<PendingRequest> pollIf(Predicate<PendingRequest> test) {
        Lane lane = rotation.pollFirst();
        if (lane == null) {
            return Optional.empty();
        }
        Optional<PendingRequest> first = Optional.of(lane.requests.getFirst()).filter(test);
        first.ifPresent(request -> count(lane, lane.requests.removeFirst(), -1));
        rotate(lane);
        return first;
    }

    private void rotate(Lane lane) {
        if (lane.requests.isEmpty()) {
            lanes.remove(lane.source);
        } else {
            rotation.addLast(lane);
        }
    }

    /** Removes and returns the requests that match. */
    List<PendingRequest> removeIf(Predicate<PendingRequest> filter) {
        List<PendingRequest> removed = new ArrayList<>();
        for (int left = rotation.size(); left > 0; left--) {
            Lane lane = rotation.removeFirst();
            int from = removed.size();
            lane.requests.removeIf(request -> filter.test(request) && removed.add(request));
            removed.subList(from, removed.size()).forEach(request -> count(lane, request, -1));
            rotate(lane);
        }
        return removed;
    }
}
