package dev.parley.http.etcd;

import dev.parley.http.etcd.message.Event;
import dev.parley.http.etcd.message.WatchResponse;
import java.util.ArrayList;
import java.util.List;

/** The messages that a stream of watches sends. */
record WatchMessages(Headers headers) {
    /** In answers that are about no watch, or about all. */
    private static final long NOBODY = -1;

    /** A message with fragments is cut below it. */
    private static final int FRAGMENT_BYTES = KeyCalls.REQUEST_BYTES_MAX;

    private WatchResponse.Builder about(long id, long revision) {
        return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(id);
    }

    WatchResponse created(long id, long revision) {
        return about(id, revision).setCreated(true).build();
    }

    /** A watch that never was. */
    WatchResponse refused(String reason, long revision) {
        return about(NOBODY, revision)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build();
    }

    /** A watch that its client canceled. */
    WatchResponse canceled(long id, long revision) {
        return about(id, revision).setCanceled(true).build();
    }

    /** The end of a watch whose next events were compacted. */
    WatchResponse compacted(long id, long compactRevision) {
        return WatchResponse.newBuilder()
                .setHeader(headers.withoutRevision())
                .setWatchId(id)
                .setCanceled(true)
                .setCompactRevision(compactRevision)
                .build();
    }

    /** One watch has sent all up to this revision. */
    WatchResponse progress(long id, long revision) {
        return about(id, revision).build();
    }

    /** Every watch of the stream has sent all up to this revision. */
    WatchResponse progressOfAll(long revision) {
        return progress(NOBODY, revision);
    }

    /**
     * The events of one revision.
     *
     * @param inFragments whether they may come in several messages, of which all but the last say so
     */
    List<WatchResponse> events(long id, long revision, List<Event> events, boolean inFragments) {
        List<WatchResponse> pieces = new ArrayList<>(1);
        WatchResponse.Builder piece = about(id, revision);
        int bytes = 0;
        for (Event event : events) {
            if (inFragments && bytes > 0 && bytes + event.getSerializedSize() > FRAGMENT_BYTES) {
                pieces.add(piece.setFragment(true).build());
                piece = about(id, revision);
                bytes = 0;
            }
            piece.addEvents(event);
            bytes += event.getSerializedSize();
        }
        pieces.add(piece.build());
        return pieces;
    }
}
