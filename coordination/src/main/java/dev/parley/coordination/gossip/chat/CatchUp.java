package dev.parley.coordination.gossip.chat;

import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.MessageBatch;
import dev.parley.store.chat.ReadPosition;
import dev.parley.store.chat.RoomPages;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The stored messages that a reader gets when it begins or resumes, and the positions around them.
 *
 * @param repeats those of the messages that the positions pass, but that the reader must not get, because it gets a twin instead
 * @param incomplete whether further messages follow, for which the reader must ask again
 * @param gap whether the reader has missed messages that it can no longer get
 * @param settled the end of the room's settled part
 */
public record CatchUp(
        List<ChatMessage> messages,
        Set<ChatId> repeats,
        boolean incomplete,
        boolean gap,
        ChatPosition from,
        ChatPosition to,
        ChatId settled) {

    static CatchUp ofLast(RoomPages pages, int count) {
        List<ChatMessage> shown = pages.last(count);
        List<ChatMessage> last = shown.isEmpty() ? shown : pages.from(shown.getFirst());
        Set<ChatId> repeats = new HashSet<>();
        last.forEach(message -> repeats.add(message.id()));
        shown.forEach(message -> repeats.remove(message.id()));
        ReadPosition end = pages.end();
        return new CatchUp(
                last,
                repeats,
                false,
                false,
                new ChatPosition.Seen(end.before(last)),
                new ChatPosition.Seen(end),
                end.upTo());
    }

    static CatchUp after(RoomPages pages, ChatPosition position, MessageBatch batch) {
        ChatId settled = pages.end().upTo();
        return switch (position) {
            case ChatPosition.Seen(ReadPosition read) -> {
                RoomPages.Progress progress = pages.unread(read, batch);
                var from = new ChatPosition.Seen(progress.from());
                var to = new ChatPosition.Seen(progress.to());
                yield new CatchUp(
                        batch.messages(),
                        repeatsIn(batch, pages, read::contains),
                        batch.hasMore(),
                        progress.gap(),
                        from,
                        to,
                        settled);
            }
            case ChatPosition.Behind(ChatId id) -> {
                pages.after(id, batch);
                ChatPosition to = batch.hasMore()
                        ? position.after(batch.messages(), settled)
                        : new ChatPosition.Seen(pages.end());
                yield new CatchUp(
                        batch.messages(),
                        repeatsIn(batch, pages, twin -> false),
                        batch.hasMore(),
                        pages.hasDroppedAfter(id),
                        position,
                        to,
                        settled);
            }
        };
    }

    private static Set<ChatId> repeatsIn(MessageBatch batch, RoomPages pages, Predicate<ChatMessage> isRead) {
        return batch.messages().stream()
                .filter(message -> pages.isRepeat(message, isRead))
                .map(ChatMessage::id)
                .collect(Collectors.toSet());
    }

    public boolean isShown(ChatMessage message) {
        return !repeats.contains(message.id());
    }

    /** The messages that the reader gets. */
    public List<ChatMessage> shown() {
        return messages.stream().filter(this::isShown).toList();
    }

    /** The position after all messages. */
    public String position() {
        return to.text();
    }

    /** Returns the position after one of the messages, given the position before that message. */
    public ChatPosition advance(ChatPosition before, ChatMessage message) {
        return message.id().equals(messages.getLast().id()) ? to : before.after(List.of(message), settled);
    }

    CatchUp firstHalf() {
        List<ChatMessage> half = List.copyOf(messages.subList(0, messages.size() / 2));
        return new CatchUp(half, repeats, true, gap, from, from.after(half, settled), settled);
    }

    CatchUp withoutMessages() {
        return new CatchUp(List.of(), Set.of(), incomplete, gap, to, to, settled);
    }
}
