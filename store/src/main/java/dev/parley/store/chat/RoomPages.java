package dev.parley.store.chat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** Reads the history of a room as it was at one moment. Pure, but for where the messages lie. Not thread-safe. */
public final class RoomPages {
    private final Messages messages;
    private final RoomState.Held held;
    private final ReadPosition end;

    RoomPages(Messages messages, RoomState.Held held, ReadPosition end) {
        this.messages = messages;
        this.held = held;
        this.end = end;
    }

    /** The position after all messages. */
    public ReadPosition end() {
        return end;
    }

    /** Whether the room has dropped a message that follows the id. */
    public boolean hasDroppedAfter(ChatId id) {
        return held.floor().isAfter(id);
    }

    /** The newest, oldest first. */
    public List<ChatMessage> last(int limit) {
        return before(ChatId.HIGHEST, limit);
    }

    /** The newest of those before a stamp, oldest first. Of twins, only the oldest counts. */
    public List<ChatMessage> before(ChatId id, int limit) {
        List<ChatMessage> found = new ArrayList<>();
        messages.descending(
                id, message -> found.size() < limit && (isRepeat(message, twin -> false) || found.add(message)));
        Collections.reverse(found);
        return found;
    }

    /** All messages from this one on, including twins. */
    public List<ChatMessage> from(ChatMessage first) {
        List<ChatMessage> found = new ArrayList<>();
        messages.ascending(first.id().predecessor(), found::add);
        return found;
    }

    /**
     * Whether a reader gets a twin of the message instead. Readers go from old to new, so they have had an older twin already.
     *
     * @param isRead whether the reader has read a message before, perhaps on another node
     */
    public boolean isRepeat(ChatMessage message, Predicate<ChatMessage> isRead) {
        return messages.twinsOf(message).stream()
                .anyMatch(twin -> message.id().isAfter(twin.id()) || isRead.test(twin));
    }

    /** Adds the messages after an id, oldest first. */
    public void after(ChatId id, MessageBatch batch) {
        messages.ascending(id, batch::offer);
    }

    /** Adds the messages after an id that a node with this coverage lacks, oldest first. */
    public void missing(Coverage theirs, ChatId after, MessageBatch batch) {
        collect(held.coverage(), held.floor(), theirs, after, batch);
    }

    /**
     * @param from the position before the messages of the batch
     * @param to the position after them
     * @param gap whether the reader has missed messages that it can no longer get
     */
    public record Progress(ReadPosition from, ReadPosition to, boolean gap) {}

    /** Fills an empty batch with the oldest messages that a reader has not read. */
    public Progress unread(ReadPosition position, MessageBatch batch) {
        ReadPosition from = position.afterDropped(held, end);
        if (!position.isCompact()) {
            missing(position.listed(), ChatId.LOWEST, batch);
        } else {
            if (end.upTo().isAfter(from.upTo())) {
                messages.ascending(
                        from.upTo(),
                        message ->
                                !message.id().isAfter(end.upTo()) && (from.contains(message) || batch.offer(message)));
            }
            collect(end.listed(), end.upTo(), from.listed(), from.upTo(), batch);
        }
        ReadPosition read = from.after(batch.messages(), end.upTo());
        ReadPosition to = batch.hasMore() ? read : read.atEnd(held.coverage(), end);
        // A deletion leaves the reader's count too high, so the count alone could hide a later expiry.
        boolean hasExpired = hasDroppedAfter(position.upTo()) && held.floor().stamp() > position.listedStampMax();
        return new Progress(
                from,
                to,
                hasExpired || to.count() > position.count() + batch.messages().size());
    }

    /**
     * Searches the newest part of the room for the messages after an id that a coverage lacks.
     *
     * @param part contains all messages after {@code partStart}
     */
    private void collect(Coverage part, ChatId partStart, Coverage theirs, ChatId after, MessageBatch batch) {
        Coverage kept = part.minus(held.forgotten());
        long[] lacking = {kept.minus(theirs).size()};
        if (lacking[0] == 0 || batch.hasMore()) {
            return;
        }
        // A coverage has no stamps to seek to, so the search begins at the end if the end is likely to be nearer.
        ChatId start = after.isAfter(partStart)
                ? after
                : lacking[0] < kept.size() / 2 ? startOfLast(lacking[0], theirs, partStart) : partStart;
        messages.ascending(start, message -> theirs.contains(message) || batch.offer(message) && --lacking[0] > 0);
    }

    /** Returns the id before the last {@code count} messages that the coverage lacks, or {@code lowest} if that is later. */
    private ChatId startOfLast(long count, Coverage theirs, ChatId lowest) {
        long[] left = {count};
        ChatId[] start = {lowest};
        messages.descending(ChatId.HIGHEST, message -> {
            if (!message.id().isAfter(lowest)) {
                return false;
            }
            if (left[0] == 0) {
                start[0] = message.id();
                return false;
            }
            left[0] -= theirs.contains(message) ? 0 : 1;
            return true;
        });
        return start[0];
    }
}
