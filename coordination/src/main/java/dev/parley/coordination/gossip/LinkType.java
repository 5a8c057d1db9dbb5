package dev.parley.coordination.gossip;

import dev.parley.store.data.MemoryBudget;
import java.util.Optional;

/** The two connections to a peer: what steers the cluster never waits behind what clients send through it. */
public enum LinkType {
    CONTROL("control", 4_096),
    DATA("data", 16_384);

    /** Of one message, on either. */
    public static final int MESSAGE_BYTES_MAX = 2 << 20;

    private final String text;
    private final int messagesMax;
    private final int bytesMax;

    LinkType(String text, int messagesMax) {
        this.text = text;
        this.messagesMax = messagesMax;
        this.bytesMax = (int) MemoryBudget.PEER_OUTBOXES.bytes() / 4;
    }

    public String text() {
        return text;
    }

    public static Optional<LinkType> named(String text) {
        return switch (text) {
            case "control" -> Optional.of(CONTROL);
            case "data" -> Optional.of(DATA);
            default -> Optional.empty();
        };
    }

    /** How many messages may wait to be sent. */
    int messagesMax() {
        return messagesMax;
    }

    /** How much may wait to be sent; one message always may. */
    int bytesMax() {
        return bytesMax;
    }
}
