package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.coordination.gossip.WaitingReaders;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Coverage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.MessageBatch;
import dev.parley.store.chat.ReadPosition;
import dev.parley.store.chat.RoomPages;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.chat.RoomState;
import dev.parley.store.data.Bytes;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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

    /** A follower gets this much even when the memory for catching up is exhausted. It holds any message, and fits into a socket's buffer. */
    private static final int UNCOUNTED_START_BYTES = 32 << 10;

    private final Mutex lock = new Mutex();

    private final WaitingReaders followers = new WaitingReaders();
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
     * @param position behind it, for who read everything before
     * @param isRepeat whether a twin came first, which the followers have had
     */
    record Arrival(ChatMessage message, Optional<Chat.Origin> origin, String position, boolean isRepeat) {
        long bytes() {
            return message.bytes() + position.length();
        }
    }

    // -- changing: the owner --------------------------------------------------------------------------------------

    /** It is on the disk; from here on it is seen. @return whether it is new here */
    boolean arrive(ChatMessage message, Optional<Chat.Origin> origin) {
        Optional<Arrival> arrival = add(message, origin);
        arrival.ifPresent(added -> {
            followers.wake(name);
            onRetained.accept(added.bytes()); // outside the lock, because it may lock other rooms
        });
        return arrival.isPresent();
    }

    private Optional<Arrival> add(ChatMessage message, Optional<Chat.Origin> origin) {
        return lock.get(() -> {
            touch();
            boolean isKnown = state.covers(message);
            if (!state.add(message)) {
                if (!isKnown) {
                    interruptFollowers();
                }
                return Optional.empty();
            }
            history.publish();
            arrived++;
            Arrival arrival =
                    new Arrival(message, origin, new ChatPosition.Seen(state.end()).text(), state.hasTwinOf(message));
            lately.add(arrival);
            latelyBytes += arrival.bytes();
            if (lately.size() > FOLLOWED_MAX) {
                latelyBytes -= lately.remove().bytes();
            }
            return Optional.of(arrival);
        });
    }

    @Override
    public long shrinkTo(long bytesMax) {
        return lock.get(() -> {
            while (latelyBytes > bytesMax) {
                latelyBytes -= lately.remove().bytes();
            }
            return latelyBytes;
        });
    }

    private void touch() {
        changed = true;
        digest = Optional.empty();
    }

    /** Messages were dropped before this node could show them. The followers lag, and learn of the gap when they resume. */
    private void interruptFollowers() {
        arrived++;
        shrinkTo(0);
        followers.wake(name);
    }

    /** See {@link RoomState#settle}. */
    void settle(long stable) {
        giveUp(() -> state.settle(stable));
    }

    /** See {@link RoomState#adopt}. */
    void adopt(ChatId floor, Coverage forgotten) {
        giveUp(() -> {
            if (!state.coversAll(forgotten)) {
                interruptFollowers();
            }
            state.adopt(floor, forgotten);
            return true;
        });
    }

    /**
     * Followers that have read everything continue with later messages, and the others are told that they lag.
     *
     * @return false if the tables are damaged, so that some of the messages may remain
     */
    boolean erase(Erasure erasure) {
        return lock.get(() -> {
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
        });
    }

    boolean isBlank() {
        return lock.get(state::isBlank);
    }

    /** See {@link RoomState#recount}. */
    void recount() {
        giveUp(() -> {
            state.recount();
            return true;
        });
    }

    /** Makes {@link #takeChanged} return the state, although it has not changed. */
    void markChanged() {
        lock.run(this::touch);
    }

    /** See {@link RoomState#retain}. */
    void retain(RoomRetention retention, long nowMillis, long stable) {
        giveUp(() -> state.retain(retention, nowMillis, stable));
    }

    /** What does not verify is read before anything changes; the change is repeated after the repair. */
    private void giveUp(BooleanSupplier change) {
        lock.run(() -> {
            try {
                if (change.getAsBoolean()) {
                    history.publish();
                    touch();
                }
            } catch (DamagedTables known) {
                return;
            }
        });
    }

    /** What is to be written down, once; empty when nothing changed. */
    Optional<RoomState> takeChanged() {
        return lock.get(() -> {
            boolean was = changed;
            changed = false;
            return was ? Optional.of(state) : Optional.empty();
        });
    }

    // -- what is there --------------------------------------------------------------------------------------------

    boolean covers(ChatMessage message) {
        return lock.get(() -> state.covers(message));
    }

    Coverage lacking(Coverage theirs) {
        return lock.get(() -> state.lacking(theirs));
    }

    /** Whether another one gave up something that this one does not know of. */
    boolean learnsFrom(RoomState.Held theirs) {
        return lock.get(() -> theirs.floor().compareTo(state.floor()) > 0 || !state.coversAll(theirs.forgotten()));
    }

    /** See {@link RoomState#digest}; made anew only after a change, for all rooms are asked for it twice a second. */
    Bytes digest() {
        return lock.get(() -> {
            Bytes known = digest.orElseGet(state::digest);
            digest = Optional.of(known);
            return known;
        });
    }

    RoomState.Held held() {
        return lock.get(state::held);
    }

    Chat.RoomInfo info() {
        return lock.get(() ->
                new Chat.RoomInfo(name, state.count(), state.dropped(), state.count() == 0 ? 0 : state.lastAtMillis()));
    }

    // -- reading --------------------------------------------------------------------------------------------------

    private record Frozen(ChatHistory.View view, RoomPages pages, long arrived) {}

    /** What had arrived is what is in the tables: nothing comes in between. */
    private Frozen freeze() {
        return lock.get(() -> {
            ChatHistory.View view = history.view();
            return new Frozen(view, state.pages(view.messages(name)), arrived);
        });
    }

    private <T> T read(Function<Frozen, T> reading) {
        Frozen frozen = freeze();
        try {
            return reading.apply(frozen);
        } finally {
            frozen.view().close();
        }
    }

    /** See {@link RoomPages#missing}. */
    void missing(Coverage theirs, ChatId after, MessageBatch batch) {
        read(frozen -> {
            frozen.pages().missing(theirs, after, batch);
            return batch;
        });
    }

    Chat.Page page(Chat.Reading reading, int limit) {
        return read(frozen -> page(frozen.pages(), reading, limit));
    }

    private static Chat.Page page(RoomPages pages, Chat.Reading reading, int limit) {
        return switch (reading) {
            case Chat.Reading.Last() -> newest(pages, pages.last(limit + 1), limit);
            case Chat.Reading.Before(ChatId id) -> newest(pages, pages.before(id, limit + 1), limit);
            case Chat.Reading.After(ChatPosition position) -> {
                CatchUp next = CatchUp.after(pages, position, new MessageBatch(limit, Long.MAX_VALUE));
                yield new Chat.Page(next.shown(), next.incomplete(), next.gap(), next.position());
            }
        };
    }

    private static Chat.Page newest(RoomPages pages, List<ChatMessage> found, int limit) {
        boolean more = found.size() > limit;
        return new Chat.Page(
                more ? found.subList(1, limit + 1) : found, more, false, new ChatPosition.Seen(pages.end()).text());
    }

    /**
     * Everything the position does not cover, or else the last messages, and what comes from then on.
     *
     * @param origin whose own messages are marked
     * @param memory shared by all followers; when it is short, a follower gets fewer messages and catches up in more turns
     */
    Chat.Follower follow(
            Optional<ChatPosition> after, int lastMax, int missedMax, Chat.Origin origin, MemoryAccount memory) {
        return read(frozen -> {
            RoomPages pages = frozen.pages();
            CatchUp start = after.map(from -> CatchUp.after(pages, from, new MessageBatch(missedMax, MISSED_BYTES_MAX)))
                    .orElseGet(() -> CatchUp.ofLast(pages, lastMax));
            while (!memory.take(countedBytes(start))) {
                start = start.firstHalf();
            }
            return new Reader(start, frozen, origin, memory);
        });
    }

    private static long countedBytes(CatchUp start) {
        long bytes = start.messages().stream().mapToLong(ChatMessage::bytes).sum();
        return bytes <= UNCOUNTED_START_BYTES || start.messages().size() == 1 ? 0 : bytes;
    }

    /** What came behind the cursor; waits for it. Empty when it is out of reach: the reader was too slow. */
    private Optional<List<Arrival>> await(long cursor, int limit, Duration patience) throws InterruptedException {
        // Registers before looking, so that a message between the look and the wait is not missed.
        CountDownLatch arrival = followers.add(name);
        try {
            Optional<List<Arrival>> unread = after(cursor, limit);
            boolean isIdle = unread.filter(List::isEmpty).isPresent();
            return isIdle && arrival.await(Math.max(1, patience.toMillis()), TimeUnit.MILLISECONDS)
                    ? after(cursor, limit)
                    : unread;
        } finally {
            followers.remove(name, arrival);
        }
    }

    private Optional<List<Arrival>> after(long cursor, int limit) {
        return lock.get(() -> {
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
        });
    }

    /** Reads on from a cursor. One thread. */
    private final class Reader implements Chat.Follower {
        private static final int BATCH_MAX = 200;

        private final Chat.Origin origin;
        private final MemoryAccount memory;
        private CatchUp start;
        private long cursor;

        /** The follower's own position, while it may contain messages that have not reached this node. Other followers share the room's. */
        private Optional<ReadPosition> ahead;

        Reader(CatchUp start, Frozen frozen, Chat.Origin origin, MemoryAccount memory) {
            this.memory = memory;
            this.start = start;
            this.origin = origin;
            this.cursor = frozen.arrived();
            this.ahead = start.to() instanceof ChatPosition.Seen(ReadPosition read)
                            && !read.equals(frozen.pages().end())
                    ? Optional.of(read)
                    : Optional.empty();
        }

        @Override
        public synchronized CatchUp start() {
            return start;
        }

        @Override
        public synchronized void releaseStart() {
            memory.release(countedBytes(start));
            start = start.withoutMessages();
        }

        @Override
        public Optional<List<Chat.Followed>> await(Duration patience) throws InterruptedException {
            if (ahead.isPresent() && !tryRejoin(ahead.get())) {
                return Optional.empty();
            }
            return Room.this.await(cursor, BATCH_MAX, patience).map(this::unread);
        }

        /** Returns to the room's positions once the node has caught up. Returns false if the follower has missed a message. */
        private boolean tryRejoin(ReadPosition own) {
            return lock.get(() -> {
                if (cursor != arrived) {
                    return true;
                }
                ReadPosition end = state.endFor(own);
                ahead = end.equals(state.end()) ? Optional.empty() : Optional.of(end);
                return end.count() <= own.count();
            });
        }

        private List<Chat.Followed> unread(List<Arrival> arrivals) {
            cursor += arrivals.size();
            List<Chat.Followed> unread = new ArrayList<>();
            for (Arrival arrival : arrivals) {
                if (ahead.filter(own -> own.contains(arrival.message())).isEmpty()) {
                    ahead = ahead.map(own -> own.after(List.of(arrival.message()), ChatId.LOWEST));
                    if (!arrival.isRepeat()) {
                        unread.add(new Chat.Followed(
                                arrival.message(),
                                arrival.origin().filter(origin::equals).isPresent(),
                                ahead.map(own -> new ChatPosition.Seen(own).text())
                                        .orElse(arrival.position())));
                    }
                }
            }
            return unread;
        }
    }
}
