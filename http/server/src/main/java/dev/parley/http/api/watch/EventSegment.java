package dev.parley.http.api.watch;

import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Consecutive events of one message, as JSON with commas between them. Segments with the same content are equal. Immutable. */
final class EventSegment {
    /** The value of {@link #next} in the last segment of a message. */
    static final int END = -1;

    final byte[] json;

    /** The index of the event with which the next segment begins. */
    final int next;

    private final int hash;

    EventSegment(byte[] json, int next) {
        this.json = json;
        this.next = next;
        var checksum = new CRC32C();
        checksum.update(json);
        this.hash = (int) checksum.getValue();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EventSegment segment && next == segment.next && Arrays.equals(json, segment.json);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
