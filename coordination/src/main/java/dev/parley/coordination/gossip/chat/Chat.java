package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.chat.ChatReplication.Pending;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatCheckpoint;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.IncompleteMark;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.chat.RoomRetention;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Shortage;
import dev.parley.store.memory.MemoryAccount;
import dev.parley.store.table.Scrub;
import dev.parley.store.turns.Mutex;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Chat rooms of the cluster, at this node. A message is on this node's disk before anybody sees it; all nodes come to hold
 * the same messages in the same order, whoever was cut off in between. Any thread.
 */
public final class Chat implements AutoCloseable {
    /** Its number on the links. */
    public static final int SERVICE = 3;

    private static final int DELETIONS_SERVICE = 6;
    private static final Duration RETAIN_EVERY = Duration.ofSeconds(1);

    private final Mesh mesh;
    private final ClusterKnowledge cluster;
    private final Author self;
    private final LongSupplier nanos;
    private final LongSupplier epochMillis;
    private final RoomRetention retention;
    private final ChatClock clock;
    private final MajorityTime time;

    /** Guards {@link #sequences} and {@link #lastErased}, and keeps the journal in the order of the stamps. */
    private final Mutex numbering = new Mutex();

    private final Map<String, Long> sequences = new HashMap<>();
    private final KeyClaims claims;
    private final Rooms rooms;
    private final ChatHistory history;
    private final TableRepair tableRepair;
    private final HistoryWriter writer;
    private final ChatHealth health;
    private final ChatReplication links;
    private final Deletions deletions;
    private final ClockSurvey survey;
    private final MemoryAccount catchUpMemory = MemoryAccount.limitedTo(MemoryBudget.CHAT_CATCH_UP.bytes());
    private final AtomicBoolean closed = new AtomicBoolean();
    private long retainAtNanos;
    private long settleAtNanos;

    /** New rooms number this node's messages from here on, so that a position in a deleted room covers none of them. */
    private long lastErased;

    private Chat(
            Mesh mesh,
            ClusterKnowledge cluster,
            ChatHistory history,
            IncompleteMark mark,
            ChatConfig config,
            LongSupplier nanos,
            LongSupplier epochMillis) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.self = new Author(mesh.self().node(), mesh.self().incarnation().getMostSignificantBits());
        this.nanos = nanos;
        this.epochMillis = epochMillis;
        this.retention = config.retention();
        this.clock = new ChatClock(epochMillis.getAsLong(), history.clock());
        this.time = new MajorityTime(mesh::peers, nanos, epochMillis);
        this.claims = new KeyClaims(nanos);
        this.rooms = new Rooms(history);
        this.history = history;
        this.tableRepair = new TableRepair(history, rooms);
        this.writer = new HistoryWriter(history, clock, this::maintain);
        this.deletions =
                new Deletions(mesh, DELETIONS_SERVICE, CountedLimit.ROOM_DELETIONS, new Eraser(history), nanos);
        this.health = new ChatHealth(mesh, cluster, rooms, mark, history, writer, time);
        this.links =
                new ChatReplication(mesh, cluster, self, clock, time, rooms, tableRepair, writer, deletions, health);
        this.survey = new ClockSurvey(mesh, clock, links::completeUpTo, nanos);
        this.settleAtNanos = nanos.getAsLong() + RETAIN_EVERY.toNanos();
        this.retainAtNanos = nanos.getAsLong() + config.patience().toNanos();
    }

    /**
     * Opens before the mesh starts, with the messages of the last run.
     *
     * @param nanos a monotonic clock
     * @param epochMillis the wall clock, for people
     * @throws java.io.UncheckedIOException when the disk fails; dev.parley.store.replica.StoreFailure likewise
     */
    public static Chat open(Mesh mesh, Path directory, LongSupplier nanos, LongSupplier epochMillis) {
        return open(mesh, ClusterKnowledge.STATIC, directory, ChatConfig.DEFAULT, nanos, epochMillis);
    }

    /** As the other one. */
    public static Chat open(
            Mesh mesh,
            ClusterKnowledge cluster,
            Path directory,
            ChatConfig config,
            LongSupplier nanos,
            LongSupplier epochMillis) {
        ChatHistory history = ChatHistory.open(directory, config.tables(), mesh.self()::incarnation);
        Chat chat = new Chat(mesh, cluster, history, new IncompleteMark(directory), config, nanos, epochMillis);
        for (Erasure erasure : history.erasures()) {
            chat.rooms.erase(erasure);
            chat.deletions.resume(erasure);
        }
        mesh.register(DELETIONS_SERVICE, chat.deletions);
        mesh.register(ClockSurvey.SERVICE, chat.survey);
        chat.links.start();
        chat.writer.start();
        return chat;
    }

    /** The node this is. */
    public String node() {
        return self.node();
    }

    public ChatHealth health() {
        return health;
    }

    /** The owner of the history does it. */
    private void maintain() {
        long now = nanos.getAsLong();
        if (now - settleAtNanos >= 0) {
            settleAtNanos = now + RETAIN_EVERY.toNanos();
            long stable = links.stable();
            rooms.forEach((name, room) -> room.settle(stable));
        }
        if (now - retainAtNanos >= 0) {
            retainAtNanos = now + RETAIN_EVERY.toNanos();
            rooms.retain(retention, time.millis(), links.stable());
            if (writer.isIdle()) {
                rooms.removeBlank();
            }
        }
        tableRepair.advance(now);
        rooms.maintain(now);
        if (tableRepair.isScanning()) {
            writer.wake();
        }
    }

    // -- posting ------------------------------------------------------------------------------------------------------

    /** On how many disks a message must be before it is acknowledged. */
    public enum Acks {
        LOCAL,
        /** One more, when another node answers. */
        ONE_PEER,
        MAJORITY
    }

    /** Identifies a client, so that it can recognize its own messages. Recent messages retain their origin, so it holds only a name. */
    public static final class Origin {
        private final String authenticatedUser;

        /** A client without credentials. */
        public Origin() {
            this("");
        }

        public Origin(String authenticatedUser) {
            this.authenticatedUser = authenticatedUser;
        }
    }

    /** @param key see {@link PostKeys} */
    public record Draft(String room, String user, String text, long key) {}

    /** What became of a message. */
    public sealed interface Result {
        /**
         * @param durableOn on how many disks it is known to be
         * @param isReplay whether an earlier post with the same key has stored the message
         */
        record Posted(ChatMessage message, int durableOn, boolean isReplay) implements Result {}

        /** The message was not accepted because another text was posted with its key. */
        record KeyReused() implements Result {}

        /** The message was not accepted because the node is overloaded. A retry may succeed. */
        record Refused(String why) implements Result {}

        /** The message was not accepted because the node cannot write its chat history until it restarts. */
        record Broken() implements Result {}

        /** The message was not accepted because the peers do not treat this node as a member yet. A retry may succeed. */
        record NotJoined() implements Result {}

        /** The message was not accepted because it would create another room. A retry will not help. */
        record TooManyRooms(Shortage shortage) implements Result {}

        /** It may be there, or come to be. */
        record Unknown() implements Result {}
    }

    /**
     * Posts a message and waits until it is kept as {@code acks} wants.
     *
     * @param origin who posts it, to know it by in {@link Follower#await}
     */
    public Result post(String room, String user, String text, Acks acks, Duration timeout, Origin origin) {
        return post(new Draft(room, user, text, PostKeys.NONE), acks, timeout, origin, () -> Claimant.ANONYMOUS);
    }

    /** Posts for a user, who is looked up only if the room is new, and who may then draw on the reserve of rooms. */
    public Result post(Draft draft, Acks acks, Duration timeout, Origin origin, Supplier<Claimant> creator) {
        long deadline = nanos.getAsLong() + timeout.toNanos();
        if (!links.awaitClock(timeout.dividedBy(2))) {
            return new Result.NotJoined();
        }
        if (rooms.find(draft.room()).isEmpty()) {
            Claimant claimant = creator.get();
            if (!rooms.admit(draft.room(), claimant)) {
                return new Result.TooManyRooms(rooms.shortage(claimant));
            }
        }
        // A message dated by a clock that is far behind would expire at once.
        long atMillis = Math.max(epochMillis.getAsLong(), time.millis());
        if (draft.key() != PostKeys.NONE) {
            if (!claims.tryClaim(draft.room(), draft.key(), deadline)) {
                return new Result.Unknown();
            }
            List<ChatMessage> earlier = earlierOrKeepClaim(draft, atMillis);
            if (!earlier.isEmpty()) {
                return earlier.stream()
                        .filter(message -> message.text().equals(draft.text()))
                        .findFirst()
                        .map(message -> await(links.repeat(message), acks, deadline, true))
                        .orElseGet(Result.KeyReused::new);
            }
        }
        Optional<Pending> posted = write(draft, atMillis, origin);
        if (posted.isEmpty()) {
            releaseKey(draft.room(), draft.key());
            return writer.isBroken()
                    ? new Result.Broken()
                    : new Result.Refused("too many messages are waiting to be written");
        }
        return await(posted.get(), acks, deadline, false);
    }

    /** The stored messages with the draft's key. The claim on the key remains only if there are none. */
    private List<ChatMessage> earlierOrKeepClaim(Draft draft, long atMillis) {
        boolean isNew = false;
        try (ChatHistory.View view = history.view()) {
            List<ChatMessage> earlier = view.messages(draft.room()).withKey(draft.key(), atMillis, ChatId.LOWEST);
            isNew = earlier.isEmpty();
            return earlier;
        } finally {
            if (!isNew) {
                releaseKey(draft.room(), draft.key());
            }
        }
    }

    private void releaseKey(String room, long key) {
        if (key != PostKeys.NONE) {
            claims.release(room, key);
        }
    }

    private Result await(Pending pending, Acks acks, long deadlineNanos, boolean isReplay) {
        int disks = pending.await(() -> wanted(acks), Duration.ofNanos(deadlineNanos - nanos.getAsLong()), nanos);
        links.expectNoMore(pending);
        boolean enough = disks >= wanted(acks) || disks >= 1 && acks == Acks.ONE_PEER;
        return enough ? new Result.Posted(pending.message(), disks, isReplay) : new Result.Unknown();
    }

    private int wanted(Acks acks) {
        return switch (acks) {
            case LOCAL -> 1;
            case ONE_PEER -> mesh.reachable().isEmpty() ? 1 : 2;
            case MAJORITY -> cluster.knowsMembers() ? (mesh.peers().size() + 1) / 2 + 1 : Integer.MAX_VALUE;
        };
    }

    /**
     * Numbers and stamps a message, both in the order in which the journal gets them.
     *
     * @return empty when too much waits to be written
     */
    private Optional<Pending> write(Draft draft, long atMillis, Origin origin) {
        String name = draft.room();
        return numbering.get(() -> {
            long sequence = sequences.getOrDefault(name, lastErased) + 1;
            ChatMessage message = new ChatMessage(
                    name,
                    new ChatId(clock.tick(), self),
                    sequence,
                    draft.user(),
                    draft.text(),
                    atMillis,
                    origin.authenticatedUser,
                    draft.key());
            Pending pending = links.expect(message);
            if (!writer.offer(new HistoryWriter.Work(List.of(message), () -> durable(pending, origin)))) {
                links.expectNoMore(pending);
                clock.arrived(message.id().stamp());
                return Optional.empty();
            }
            sequences.put(name, sequence);
            return Optional.of(pending);
        });
    }

    /** Only now does anybody see it. */
    private void durable(Pending pending, Origin origin) {
        ChatMessage message = pending.message();
        rooms.roomToChange(message.room()).arrive(message, Optional.of(origin));
        clock.arrived(message.id().stamp());
        releaseKey(message.room(), message.key());
        pending.keptBy(self.node());
        links.tell(message);
    }

    public Deletions deletions() {
        return deletions;
    }

    private final class Eraser implements Deletions.Store {
        private final ChatHistory history;

        Eraser(ChatHistory history) {
            this.history = history;
        }

        @Override
        public SortedMap<Author, Long> newest(String name) {
            SortedMap<Author, Long> newest = new TreeMap<>();
            rooms.find(name).ifPresent(room -> room.held()
                    .coverage()
                    .numbers()
                    .forEach((author, numbers) -> newest.put(author, numbers.last())));
            return newest;
        }

        @Override
        public void erase(Erasure erasure, Runnable done) {
            writer.offer(new HistoryWriter.Work(List.of(), List.of(erasure), () -> {
                numbering.run(() -> {
                    lastErased = Math.max(lastErased, erasure.lastOf(self));
                    sequences.remove(erasure.name(), erasure.lastOf(self));
                });
                if (rooms.erase(erasure)) {
                    done.run();
                }
            }));
        }

        /** If the queue is full, the erasure stays on the disk, and is forgotten after the next start. */
        @Override
        public void forget(Erasure erasure) {
            writer.offer(new HistoryWriter.Work(List.of(), () -> history.forget(erasure)));
        }
    }

    // -- reading ------------------------------------------------------------------------------------------------------

    /** @param dropped messages given up for want of room */
    public record RoomInfo(String room, long messages, long dropped, long lastAtMillis) {}

    /** Rooms with messages, in the order of their names. */
    public List<RoomInfo> rooms() {
        return allRooms().stream().filter(info -> info.messages() > 0).toList();
    }

    /** Includes the rooms whose messages have all expired, which still count toward the limit. */
    public List<RoomInfo> allRooms() {
        return rooms.all().stream().map(Room::info).toList();
    }

    /** Of the rooms that were created through this process. */
    public List<Holding> largestRoomHolders() {
        return rooms.largestHolders();
    }

    public int roomCount() {
        return rooms.count();
    }

    /** Which messages. */
    public sealed interface Reading {
        record Last() implements Reading {}

        record Before(ChatId id) implements Reading {}

        record After(ChatPosition position) implements Reading {}
    }

    /**
     * Messages, oldest first.
     *
     * @param more whether there are others
     * @param gap as in {@link CatchUp}
     * @param position of who has read these and what was before them
     */
    public record Page(List<ChatMessage> messages, boolean more, boolean gap, String position) {}

    public Page read(String room, Reading reading, int limit) {
        return rooms.roomToRead(room).page(reading, limit);
    }

    /** Reads a room from a point in its history on: nothing is missing and nothing comes twice between the two. One thread. */
    public interface Follower {
        /** What the client gets first. Its messages count against {@code MemoryBudget.CHAT_CATCH_UP} until they are released. */
        CatchUp start();

        /** Frees the messages of {@link #start}. Must be called once they are sent, or cannot be sent. May be called twice. */
        void releaseStart();

        /** Who are new, waiting for a moment; empty when the reader was too slow and missed some. */
        Optional<List<Followed>> await(Duration patience) throws InterruptedException;
    }

    /** @param own whether the follower itself posted it */
    public record Followed(ChatMessage message, boolean own, String position) {}

    /** @param origin as in {@link #post} */
    public Follower follow(String name, Optional<ChatPosition> after, int lastMax, int missedMax, Origin origin) {
        return rooms.roomToFollow(name).follow(after, lastMax, missedMax, origin, catchUpMemory);
    }

    /** See {@link ChatHistory#checkpoint}. The timeout applies twice: to the first copy of a node that began empty, and to the flush. */
    public ChatCheckpoint checkpoint(Duration timeout) {
        return history.checkpoint(health.awaitCopy(timeout, nanos), timeout, nanos);
    }

    public ChatBackupSource backupSource() {
        return new ChatBackupSource(mesh, cluster, rooms, deletions, health, survey);
    }

    /** See {@link ChatHistory#scrub}. */
    public Optional<Scrub.Damage> scrub(IntConsumer pace) {
        return history.scrub(pace);
    }

    /** What was acknowledged is on disk. May be called twice. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            links.close();
            writer.close();
        }
    }
}
