package dev.parley.store.chat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects messages until a limit on their number or size is reached, so that a scan reads little more than it returns. */
public final class MessageBatch {

    private final List<ChatMessage> messages = new ArrayList<>();
    private final int countMax;
    private long bytesLeft;
    private boolean hasMore;

    /** @param bytesMax must have room for the largest message */
    public MessageBatch(int countMax, long bytesMax) {
        this.countMax = countMax;
        this.bytesLeft = bytesMax;
    }

    /** Returns false if this message, or an earlier one, did not fit. */
    boolean offer(ChatMessage message) {
        bytesLeft -= message.bytes();
        hasMore |= messages.size() == countMax || bytesLeft < 0;
        return !hasMore && messages.add(message);
    }

    public List<ChatMessage> messages() {
        return Collections.unmodifiableList(messages);
    }

    public boolean hasMore() {
        return hasMore;
    }
}
