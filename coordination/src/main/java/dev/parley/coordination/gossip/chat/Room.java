package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.RoomPages;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Bytes;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.storage.DamagedTables;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * One room at this node: its history, and what came lately in the order in which it came, for those who follow. Only the
 * history's owner changes it; any thread reads. Pages are read from tables, without holding anybody up.
 */
final class Room implements RetentionLimit.Buffer {
    static final int FOLLOWED_MAX = 2_000;

    /** A follower that has missed more than this many bytes catches up in several turns. */
    private static final int MISSED_BYTES_MAX = 4 << 20;

    /** This many messages of the largest size fit into {@link #MISSED_BYTES_MAX}. */
    private static final int MISSED_ALWAYS_FITTING = 250;

    /** A follower gets this much even when the memory for catching up is exhausted. It holds any message, and fits into a socket's buffer. */
    private static final int UNCOUNTED_START_BYTES = 32 << 10;

    private static final int AUTHORS_OF_CHEAP_POSITION = 8;
    private static final int POSITION_EVERY = 16;

    private final String name;
    private final ChatHistory history;
    private final RoomState state;
    private final LongConsumer onRetained;
    private final Deque<Arrival> lately = new ArrayDeque<>();
    private long latelyBytes;
    private long arrived;
    private boolean changed;
    private Optional<Bytes> digest = Optional.empty();

    /**
     * @param state handed over
     * @param onRetained is given the size of each message that is kept for followers, on the owner's thread
     */
    Room(String name, ChatHistory history, RoomState state, LongConsumer onRetained) {
        this.onRetained = onRetained;
        this.name = name;
        this.history = history;
        this.state = state;
    }

    /**
     * A message as it came here.
     *
     * @param origin whoever posted it through this node
     * @param position behind it, for who read everything before; not with every message
     */
    record Arrival(ChatMessage message, Optional<Chat.Origin> origin, Optional<String> position) {
        long bytes() {
            return message.bytes() + position.map(String::length).orElse(0);
        }
    }

    // -- changing: the owner --------------------------------------------------------------------------------------

    /** It is on the disk; from here on it is seen. @return whether it is new here */
    boolean arrive(ChatMessage message, Optional<Chat.Origin> origin) {
        Optional<Arrival> arrival = add(message, origin);
        arrival.ifPresent(
                added -> onRetained.accept(added.bytes())); // outside the lock, because it may lock other rooms
        return arrival.isPresent();
    }

    private synchronized Optional<Arrival> add(ChatMessage message, Optional<Chat.Origin> origin) {
        touch();
        if (!state.add(message)) {
            return Optional.empty();
        }
        history.publish();
        arrived++;
        Arrival arrival = new Arrival(message, origin, position());
        lately.add(arrival);
        latelyBytes += arrival.bytes();
        if (lately.size() > FOLLOWED_MAX) {
            latelyBytes -= lately.remove().bytes();
        }
        notifyAll();
        return Optional.of(arrival);
    }

    @Override
    public synchronized long shrinkTo(long bytesMax) {
        while (latelyBytes > bytesMax) {
            latelyBytes -= lately.remove().bytes();
        }
        return latelyBytes;
    }

    private void touch() {
        changed = true;
        digest = Optional.empty();
    }

    private Optional<String> position() {
        Coverage coverage = state.coverage();
        boolean cheap = coverage.numbers().size() <= AUTHORS_OF_CHEAP_POSITION;
        return cheap || arrived % POSITION_EVERY == 0
                ? Optional.of(new ChatPosition.Seen(coverage).text())
                : Optional.empty();
    }

    /** See {@link RoomState#adopt}. */
    void adopt(ChatId floor, Coverage forgotten) {
        giveUp(() -> {
            state.adopt(floor, forgotten);
            return true;
        });
    }

    /**
     * Followers that have read everything continue with later messages, and the others are told that they lag.
     *
     * @return false if the tables are damaged, so that some of the messages may remain
     */
    synchronized boolean erase(Erasure erasure) {
        try {
            if (state.erase(erasure)) {
                shrinkTo(0);
            }
            return true;
        } catch (DamagedTables known) {
            return false;
        } finally {
            history.publish();
            touch();
        }
    }

    synchronized boolean isBlank() {
        return state.isBlank();
    }

    /** See {@link RoomState#retain}. */
    void retain(RoomRetention retention, long nowMillis, long stable) {
        giveUp(() -> state.retain(retention, nowMillis, stable));
    }

    /** What does not verify is read before anything changes; the next start begins with other tables. */
    private synchronized void giveUp(BooleanSupplier change) {
        try {
            if (change.getAsBoolean()) {
                history.publish();
                touch();
            }
        } catch (DamagedTables known) {
            return;
        }
    }

    /** What is to be written down, once; empty when nothing changed. */
    synchronized Optional<RoomState> takeChanged() {
        boolean was = changed;
        changed = false;
        return was ? Optional.of(state) : Optional.empty();
    }

    // -- what is there --------------------------------------------------------------------------------------------

    synchronized boolean covers(ChatMessage message) {
        return state.covers(message);
    }

    synchronized boolean coversAll(Coverage theirs) {
        return state.coversAll(theirs);
    }

    /** Whether another one gave up something that this one does not know of. */
    synchronized boolean learnsFrom(RoomState.Held theirs) {
        return theirs.floor().compareTo(state.floor()) > 0 || !state.coversAll(theirs.forgotten());
    }

    /** See {@link RoomState#digest}; made anew only after a change, for all rooms are asked for it twice a second. */
    synchronized Bytes digest() {
        Bytes known = digest.orElseGet(state::digest);
        digest = Optional.of(known);
        return known;
    }

    synchronized RoomState.Held held() {
        return state.held();
    }

    synchronized Chat.RoomInfo info() {
        return new Chat.RoomInfo(name, state.count(), state.dropped(), state.count() == 0 ? 0 : state.lastAtMillis());
    }

    // -- reading --------------------------------------------------------------------------------------------------

    private record Frozen(ChatHistory.View view, RoomPages pages, long arrived) {}

    /** What had arrived is what is in the tables: nothing comes in between. */
    private synchronized Frozen freeze() {
        ChatHistory.View view = history.view();
        return new Frozen(view, state.pages(view.messages(name)), arrived);
    }

    private <T> T read(Function<Frozen, T> reading) {
        Frozen frozen = freeze();
        try {
            return reading.apply(frozen);
        } finally {
            frozen.view().close();
        }
    }

    List<ChatMessage> missing(Coverage theirs, int limit) {
        return read(frozen -> frozen.pages().missing(theirs, limit));
    }

    Chat.Page page(Chat.Reading reading, int limit) {
        return read(frozen -> page(frozen.pages(), reading, limit));
    }

    private static Chat.Page page(RoomPages pages, Chat.Reading reading, int limit) {
        List<ChatMessage> found =
                switch (reading) {
                    case Chat.Reading.Last last -> pages.last(limit + 1);
                    case Chat.Reading.Before(var id) -> pages.before(id, limit + 1);
                    case Chat.Reading.After(ChatPosition.Behind(var id)) -> pages.after(id, limit + 1);
                    case Chat.Reading.After(ChatPosition.Seen(var coverage)) -> pages.missing(coverage, limit + 1);
                };
        boolean more = found.size() > limit;
        boolean oldestFirst = reading instanceof Chat.Reading.After;
        List<ChatMessage> page = !more ? found : oldestFirst ? found.subList(0, limit) : found.subList(1, limit + 1);
        Coverage seen = reading instanceof Chat.Reading.After(ChatPosition.Seen(var coverage))
                ? new Coverage(coverage)
                : pages.coverage();
        if (reading instanceof Chat.Reading.After(ChatPosition.Seen before)) {
            page.forEach(seen::add);
        }
        // Who reads on behind a message has not seen the rest of the room yet.
        String position = more && reading instanceof Chat.Reading.After(ChatPosition.Behind behind)
                ? page.getLast().id().text()
                : new ChatPosition.Seen(seen).text();
        return new Chat.Page(List.copyOf(page), more, position);
    }

    /**
     * Everything the position does not cover, or else the last messages, and what comes from then on.
     *
     * @param origin whose own messages are marked
     * @param memory shared by all followers; when it is short, a follower gets fewer messages and catches up in more turns
     */
    Chat.Follower follow(
            Optional<ChatPosition> after, int lastMax, int missedMax, Chat.Origin origin, MemoryAccount memory) {
        Chat.Start start = start(after, lastMax, missedMax);
        while (!memory.take(countedBytes(start))) {
            start = firstHalf(start, after);
        }
        return new Reader(start, origin, memory);
    }

    private static long countedBytes(Chat.Start start) {
        long bytes = start.messages().stream().mapToLong(ChatMessage::bytes).sum();
        return bytes <= UNCOUNTED_START_BYTES || start.messages().size() == 1 ? 0 : bytes;
    }

    private static Chat.Start firstHalf(Chat.Start start, Optional<ChatPosition> after) {
        List<ChatMessage> half =
                List.copyOf(start.messages().subList(0, start.messages().size() / 2));
        String position = half.getLast().id().text();
        if (after.orElse(null) instanceof ChatPosition.Seen(var before)) {
            Coverage seen = new Coverage(before);
            half.forEach(seen::add);
            position = new ChatPosition.Seen(seen).text();
        }
        return new Chat.Start(half, true, position, start.cursor());
    }

    private Chat.Start start(Optional<ChatPosition> after, int lastMax, int missedMax) {
        return read(frozen -> {
            Chat.Page page = after.map(from -> missed(frozen.pages(), from, missedMax))
                    .orElseGet(() -> page(frozen.pages(), new Chat.Reading.Last(), lastMax));
            String position = page.more() && after.isPresent()
                    ? page.position()
                    : new ChatPosition.Seen(frozen.pages().coverage()).text();
            return new Chat.Start(page.messages(), after.isPresent() && page.more(), position, frozen.arrived());
        });
    }

    /** The messages after a position, limited by count and by size. */
    private static Chat.Page missed(RoomPages pages, ChatPosition after, int countMax) {
        Chat.Reading reading = new Chat.Reading.After(after);
        Chat.Page first = page(pages, reading, Math.min(countMax, MISSED_ALWAYS_FITTING));
        if (!first.more()) {
            return first;
        }
        int fitting =
                switch (after) {
                    case ChatPosition.Behind(var id) -> pages.countAfter(id, MISSED_BYTES_MAX);
                    case ChatPosition.Seen(var coverage) -> pages.countMissing(coverage, MISSED_BYTES_MAX);
                };
        return page(pages, reading, Math.min(countMax, fitting));
    }

    /** What came behind the cursor; waits for it. Empty when it is out of reach: the reader was too slow. */
    private synchronized Optional<List<Arrival>> await(long cursor, int limit, Duration patience)
            throws InterruptedException {
        if (cursor == arrived) {
            wait(Math.max(1, patience.toMillis()));
        }
        long first = arrived - lately.size();
        if (cursor < first) {
            return Optional.empty();
        }
        // Followers are usually near the end.
        List<Arrival> unread = new ArrayList<>();
        Iterator<Arrival> newestFirst = lately.descendingIterator();
        while (unread.size() < arrived - cursor) {
            unread.add(newestFirst.next());
        }
        return Optional.of(unread.reversed().subList(0, Math.min(limit, unread.size())));
    }

    /** Reads on from a cursor. One thread. */
    private final class Reader implements Chat.Follower {
        private static final int BATCH_MAX = 200;

        private final Chat.Origin origin;
        private final MemoryAccount memory;
        private Chat.Start start;
        private long cursor;

        Reader(Chat.Start start, Chat.Origin origin, MemoryAccount memory) {
            this.memory = memory;
            this.start = start;
            this.origin = origin;
            this.cursor = start.cursor();
        }

        @Override
        public synchronized Chat.Start start() {
            return start;
        }

        @Override
        public synchronized void releaseStart() {
            memory.release(countedBytes(start));
            start = new Chat.Start(List.of(), start.incomplete(), start.position(), start.cursor());
        }

        @Override
        public Optional<List<Chat.Followed>> await(Duration patience) throws InterruptedException {
            Optional<List<Arrival>> found = Room.this.await(cursor, BATCH_MAX, patience);
            found.ifPresent(arrivals -> cursor += arrivals.size());
            return found.map(arrivals -> arrivals.stream()
                    .map(arrival -> new Chat.Followed(
                            arrival.message(),
                            arrival.origin().filter(origin::equals).isPresent(),
                            arrival.position()))
                    .toList());
        }
    }
}
