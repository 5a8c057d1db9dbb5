package dev.parley.http.etcd;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.WatchWaits.SharedWait;
import dev.parley.http.etcd.message.WatchCreateRequest;
import dev.parley.http.etcd.message.WatchCreateRequest.FilterType;
import dev.parley.store.data.KeyRange;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.WatchCursor;
import dev.parley.store.watch.WatchCursor.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One watch of a stream. It looks through the history, or rests until its range changes. Guarded by the lock of its session. */
final class OpenWatch {
    private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

    final long id;

    // The request itself is not kept, because it refers to the whole buffer that it arrived in.
    final boolean wantsPrevious;
    final boolean wantsFragments;
    final boolean wantsProgress;

    final WatchCursor cursor;
    Optional<Step.Changed> found = Optional.empty();

    /** The wait for the next change of the range, if there is one. */
    @Nullable
    SharedWait changeWait;

    /** Set while the replica is being asked if the watch has missed anything in revisions that it will not read. */
    @Nullable
    SharedWait gapCheck;

    long sentNanos;
    private final Runnable end;

    /**
     * @param newest revision, behind which it begins unless the client names another
     * @param end run when the watch has ended
     */
    OpenWatch(long id, WatchCreateRequest request, long newest, long now, Runnable end) {
        this.end = end;
        this.id = id;
        this.wantsPrevious = request.getPrevKv();
        this.wantsFragments = request.getFragment();
        this.wantsProgress = request.getProgressNotify();
        long from = request.getStartRevision() == 0 ? newest + 1 : request.getStartRevision();
        this.cursor = new WatchCursor(watch(range(request), request.getFiltersList()), from);
        this.sentNanos = now;
    }

    static KeyRange range(WatchCreateRequest request) {
        return KeyRequests.range(request.getKey().isEmpty() ? FIRST_KEY : request.getKey(), request.getRangeEnd());
    }

    /** Both filters together let nothing through. */
    private static Watch watch(KeyRange range, List<FilterType> filters) {
        boolean puts = !filters.contains(FilterType.NOPUT);
        boolean deletes = !filters.contains(FilterType.NODELETE);
        if (!puts && !deletes) {
            return new Watch(new KeyRange(range.start(), Optional.of(range.start())), Watch.Filter.ALL);
        }
        return new Watch(range, puts == deletes ? Watch.Filter.ALL : puts ? Watch.Filter.PUTS : Watch.Filter.DELETES);
    }

    /** {@link Long#MAX_VALUE} when no change was found that is not sent yet. */
    long foundRevision() {
        return found.map(Step.Changed::revision).orElse(Long.MAX_VALUE);
    }

    /** Forgets a wait that is over. */
    void forget(SharedWait over) {
        if (changeWait == over) {
            changeWait = null;
        } else {
            gapCheck = null;
        }
    }

    void end() {
        if (changeWait != null) {
            changeWait.leave(this);
        }
        if (gapCheck != null) {
            gapCheck.leave(this);
        }
        end.run();
    }

    /** A client resumes after the revision of a progress notification, so that revision must not lead it back before the watch's start. */
    boolean canResumeAfter(long revision) {
        return cursor.next() - 1 <= revision;
    }

    /** Whether its client wants to hear that nothing happened. */
    boolean isSilent(long now, Duration interval) {
        return wantsProgress && now - sentNanos >= interval.toNanos();
    }
}
