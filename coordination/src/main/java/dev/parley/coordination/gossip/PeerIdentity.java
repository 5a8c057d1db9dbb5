package dev.parley.coordination.gossip;

import java.util.OptionalLong;
import java.util.UUID;

/**
 * One life of a node.
 *
 * @param incarnation of the process; its upper half is random
 */
public record PeerIdentity(String node, UUID incarnation) {
    private static final int CUSTOM_UUID_VERSION = 8;
    private static final long TIME_BITS = 0x3FFF_FFFF_FFFF_0000L;

    /** Puts the start time into the lower half of a random id, so that all nodes sort processes by age in the same way. */
    public static PeerIdentity startedAt(String node, long epochMillis, UUID random) {
        long upper = (random.getMostSignificantBits() & ~0xF000L) | (CUSTOM_UUID_VERSION << 12);
        long lower = (random.getLeastSignificantBits() & ~TIME_BITS) | ((epochMillis << 16) & TIME_BITS);
        return new PeerIdentity(node, new UUID(upper, lower));
    }

    /** By the node's own clock. Empty for a process of version 1.3 or older. */
    public OptionalLong startMillis() {
        return incarnation.version() == CUSTOM_UUID_VERSION
                ? OptionalLong.of((incarnation.getLeastSignificantBits() & TIME_BITS) >>> 16)
                : OptionalLong.empty();
    }
}
