package dev.parley.store.chat;

import java.util.List;

/** The messages of one room that are kept, in their order. Where they lie is not the room's business. */
public interface Messages {
    void put(ChatMessage message);

    void remove(ChatMessage message);

    /** Visits those behind {@code after}, oldest first, until the visitor says stop. */
    void ascending(ChatId after, Visitor visitor);

    /** Visits those before {@code before}, newest first, until the visitor says stop. */
    void descending(ChatId before, Visitor visitor);

    /** The messages with an idempotency key that were posted within {@link PostKeys#WINDOW} of a time, oldest first. */
    List<ChatMessage> withKey(long key, long atMillis, ChatId except);

    /** The other messages that are the same post; see {@link PostKeys}. */
    default List<ChatMessage> twinsOf(ChatMessage message) {
        if (!message.hasKey()) {
            return List.of();
        }
        return withKey(message.key(), message.atMillis(), message.id()).stream()
                .filter(other -> other.text().equals(message.text()))
                .toList();
    }

    /** Called for each message. */
    @FunctionalInterface
    interface Visitor {
        /** @return false to stop */
        boolean visit(ChatMessage message);
    }
}
