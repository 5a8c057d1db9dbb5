package dev.parley.coordination.gossip;

import java.util.Collection;

/**
 * One limit for many buffers of recent messages. When the total exceeds the limit, the largest buffers drop their oldest messages, so a
 * busy channel or room cannot push out the messages of a quiet one. Not thread-safe.
 */
public final class RetentionLimit {
    /** A buffer that can drop its oldest messages. */
    public interface Buffer {
        /**
         * Drops the oldest messages until at most {@code bytesMax} remain.
         *
         * @return the bytes that remain
         */
        long shrinkTo(long bytesMax);
    }

    private final long bytesMax;

    /** An upper bound of the total, because buffers also drop messages on their own. */
    private long bytes;

    public RetentionLimit(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Counts a message that was added to one of the buffers, and shrinks them if necessary. */
    public void added(long messageBytes, Collection<? extends Buffer> buffers) {
        bytes += messageBytes;
        // Shrinking below the limit spreads the cost of visiting all buffers over many messages.
        long target = bytes > bytesMax ? bytesMax / 8 * 7 : bytesMax;
        for (long each = target; bytes > target; each = each / 8 * 7) {
            bytes = 0;
            for (Buffer buffer : buffers) {
                bytes += buffer.shrinkTo(each);
            }
        }
    }
}
