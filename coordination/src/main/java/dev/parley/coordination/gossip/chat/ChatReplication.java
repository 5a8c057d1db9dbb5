package dev.parley.coordination.gossip.chat;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.coordination.gossip.RepeatSchedule;
import dev.parley.coordination.gossip.Replies;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.RoomState;
import dev.parley.store.chat.Stability;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.merkle.Sha256;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What nodes tell each other about chat: new messages at once, and now and then what they hold, so that whoever lacks something
 * gets it, and all know up to where everybody has everything. Any thread.
 *
 * <p>A message, or the word that it is kept, may be lost with its connection. Who posted it then learns from the next comparison
 * that it is kept, and does not wait in vain.
 */
final class ChatReplication implements PeerService {
    private static final Logger LOG = LoggerFactory.getLogger(ChatReplication.class);
    private static final Duration COMPARE_EVERY = Duration.ofMillis(500);
    private static final int ROUNDS_PER_IDLE_COMPARISON = 6;
    private static final Duration FIRST_DIGEST_TIMEOUT = Duration.ofSeconds(3);

    private final Mesh mesh;
    private final ClusterKnowledge cluster;
    private final Author self;
    private final ChatClock clock;
    private final MajorityTime time;
    private final Rooms rooms;
    private final TableRepair tableRepair;
    private final HistoryWriter writer;
    private final Deletions deletions;
    private final ChatHealth health;
    private final Map<MessageName, Pending> pending = new ConcurrentHashMap<>();
    private final Map<String, PeerRepair> repairs = new ConcurrentHashMap<>();
    private final AtomicBoolean sawDifference = new AtomicBoolean();
    private final Stability stability = new Stability();
    private final Map<String, UUID> incarnations = new HashMap<>();
    private final CountDownLatch firstDigest = new CountDownLatch(1);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Thread comparing =
            Thread.ofPlatform().daemon().name("chat-compare").unstarted(this::compare);

    private record MessageName(String room, ChatId id) {
        static MessageName of(ChatMessage message) {
            return new MessageName(message.room(), message.id());
        }
    }

    /** A message that was posted here, and on whose disks it is. Any thread. */
    static final class Pending {
        private static final long ASK_EVERY_MILLIS = 100;

        private final ChatMessage message;
        private final Replies disks = new Replies();

        /** A post and its retries can wait at once. Changes only within an update of the map that holds this object. */
        private int waiters;

        private Pending(ChatMessage message) {
            this.message = message;
        }

        ChatMessage message() {
            return message;
        }

        void keptBy(String node) {
            disks.add(node);
        }

        /**
         * Waits until it is on so many disks, or the time is over.
         *
         * @param wanted asked again and again: others may go, and then nobody waits for them
         * @return on how many it is
         */
        int await(IntSupplier wanted, Duration patience, LongSupplier nanos) {
            long end = nanos.getAsLong() + patience.toNanos();
            try {
                for (long left = patience.toNanos(); left > 0; left = end - nanos.getAsLong()) {
                    Duration pause = Duration.ofMillis(Math.min(left / 1_000_000 + 1, ASK_EVERY_MILLIS));
                    if (disks.awaitNext(nodes -> nodes.size() >= wanted.getAsInt(), pause)) {
                        break;
                    }
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            return disks.count();
        }
    }

    ChatReplication(
            Mesh mesh,
            ClusterKnowledge cluster,
            Author self,
            ChatClock clock,
            MajorityTime time,
            Rooms rooms,
            TableRepair tableRepair,
            HistoryWriter writer,
            Deletions deletions,
            ChatHealth health) {
        this.mesh = mesh;
        this.cluster = cluster;
        this.self = self;
        this.clock = clock;
        this.time = time;
        this.rooms = rooms;
        this.tableRepair = tableRepair;
        this.writer = writer;
        this.deletions = deletions;
        this.health = health;
    }

    void start() {
        mesh.register(Chat.SERVICE, this);
        mesh.register(MajorityTime.SERVICE, time);
        mesh.register(ChatHealth.SERVICE, health);
        comparing.start();
    }

    /** Up to which stamp every member has every message. */
    long stable() {
        if (!cluster.knowsMembers()) {
            return 0;
        }
        long promised = clock.promised();
        synchronized (stability) {
            return stability.everywhere(mesh.peers(), promised);
        }
    }

    /** This node has everything that the peer had when its clock had this stamp. */
    long completeUpTo(String peer) {
        synchronized (stability) {
            return stability.here(Set.of(peer), Long.MAX_VALUE);
        }
    }

    // -- a message of this node -----------------------------------------------------------------------------------

    /**
     * Lets a node hear a peer's clock before it stamps its first message. Otherwise the stamp could lie in the part of a room that has
     * settled or has been dropped: the wall clock of an empty node may be behind, and the peers do not wait for a removed member.
     *
     * @return false if the peers respond but send nothing, which is how they treat a node that is no member
     */
    boolean awaitClock(Duration timeout) {
        if (firstDigest.getCount() == 0
                || clock.isSet() && mesh.reachable().isEmpty()
                || cluster.knowsMembers() && mesh.peers().isEmpty()) {
            return true;
        }
        // A node that joins during the wait has not given its peers enough time to connect.
        boolean hadJoined = cluster.hasJoined();
        if (awaitFirstDigest(timeout)) {
            return true;
        }
        if (hadJoined) {
            // No digest will come, and none is needed: the peers wait for every member before they settle a room.
            firstDigest.countDown();
        } else if (!mesh.reachable().isEmpty()) {
            return false;
        }
        if (!clock.isSet()) {
            LOG.info("no peer has reported its chat clock, so this node's stamps start at its wall clock");
        }
        return true;
    }

    private boolean awaitFirstDigest(Duration timeout) {
        try {
            return firstDigest.await(Math.min(timeout.toNanos(), FIRST_DIGEST_TIMEOUT.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Others will say that they keep it. */
    Pending expect(ChatMessage message) {
        return pending.compute(MessageName.of(message), (name, known) -> {
            Pending expected = known == null ? new Pending(message) : known;
            expected.waiters++;
            return expected;
        });
    }

    void expectNoMore(Pending expected) {
        pending.computeIfPresent(
                MessageName.of(expected.message()), (name, known) -> --known.waiters == 0 ? null : known);
    }

    void tell(ChatMessage message) {
        mesh.sendToAll(Chat.SERVICE, Priority.CHAT, new ChatGossip.Live(List.of(message)).encode());
    }

    /** Finds out again which nodes have a message that is on this node's disk, and sends it to those that lack it. */
    Pending repeat(ChatMessage message) {
        Pending expected = expect(message);
        expected.keptBy(self.node());
        mesh.sendToAll(Chat.SERVICE, Priority.CHAT, new ChatGossip.Repeated(message).encode());
        return expected;
    }

    // -- what others say ------------------------------------------------------------------------------------------

    @Override
    public void received(PeerIdentity from, Bytes content) {
        if (closed.get()) {
            return;
        }
        switch (ChatGossip.decode(content)) {
            case ChatGossip.Live(List<ChatMessage> messages) ->
                keep(from, messages, false, () -> acknowledge(from, messages));
            case ChatGossip.Missing(List<ChatMessage> messages, boolean more) -> keep(from, messages, more, () -> {});
            case ChatGossip.Repeated(ChatMessage message) ->
                keep(from, List.of(message), false, () -> confirm(from, message));
            case ChatGossip.Acknowledged(List<ChatGossip.Kept> kept) ->
                kept.forEach(own -> keptBy(from, own.room(), new ChatId(own.stamp(), self)));
            case ChatGossip.Confirmed(String room, ChatId id) -> keptBy(from, room, id);
            case ChatGossip.Digest digest -> compareWith(from, digest);
            case ChatGossip.Have have -> {
                learn(from, have);
                repairOf(from).sendMissing(have);
            }
        }
    }

    private void keptBy(PeerIdentity peer, String room, ChatId id) {
        Optional.ofNullable(pending.get(new MessageName(room, id))).ifPresent(awaited -> awaited.keptBy(peer.node()));
    }

    private void acknowledge(PeerIdentity author, List<ChatMessage> messages) {
        List<ChatGossip.Kept> kept = messages.stream()
                .filter(this::isHeld)
                .map(message -> new ChatGossip.Kept(message.room(), message.id().stamp()))
                .toList();
        mesh.send(author.node(), Chat.SERVICE, Priority.CHAT, new ChatGossip.Acknowledged(kept).encode());
    }

    private void confirm(PeerIdentity peer, ChatMessage message) {
        if (isHeld(message)) {
            mesh.send(
                    peer.node(),
                    Chat.SERVICE,
                    Priority.CHAT,
                    new ChatGossip.Confirmed(message.room(), message.id()).encode());
        }
    }

    /** @param reply runs once the messages are on the disk */
    private void keep(PeerIdentity from, List<ChatMessage> messages, boolean more, Runnable reply) {
        List<ChatMessage> fresh = messages.stream()
                .filter(this::isUsable)
                .filter(message -> !isHeld(message) && rooms.admit(message.room(), Claimant.NODE))
                .toList();
        List<ChatMessage> restored = messages.stream()
                .filter(message -> tableRepair.awaits(message) && message.isSound())
                .toList();
        Runnable durable = () -> {
            boolean hasAdvanced = tableRepair.restore(restored);
            for (ChatMessage message : fresh) {
                hasAdvanced |= !isDeleted(message)
                        && rooms.roomToChange(message.room()).arrive(message, Optional.empty());
            }
            reply.run();
            // All peers answer an inventory with the same batch, and the copy continues with the fastest one.
            if (more && hasAdvanced) {
                repairOf(from).requestMore(messages.getLast().room());
            }
        };
        List<ChatMessage> all = Stream.concat(fresh.stream(), restored.stream()).toList();
        writer.offer(new HistoryWriter.Work(all, durable)); // what is not taken now is compared and sent again
    }

    /** There may be too many rooms for it. */
    private boolean isHeld(ChatMessage message) {
        return isDeleted(message)
                || rooms.find(message.room())
                        .filter(room -> room.covers(message))
                        .isPresent();
    }

    private boolean isDeleted(ChatMessage message) {
        return deletions.covers(message.room(), message.author(), message.sequence());
    }

    /** Whether the sender had not applied a deletion yet. Nothing is learned from such a room. */
    private boolean isOutdated(String room, RoomState.Held held) {
        return held.coverage().numbers().entrySet().stream()
                .anyMatch(author -> deletions.covers(
                        room, author.getKey(), author.getValue().first()));
    }

    private void adopt(String room, RoomState.Held held) {
        if (!isOutdated(room, held) && rooms.admit(room, Claimant.NODE)) {
            rooms.roomToChange(room).adopt(held.floor(), held.forgotten());
            tableRepair.droppedByPeer(room, held.forgotten());
        }
    }

    private boolean isUsable(ChatMessage message) {
        boolean own = message.author().equals(self);
        if (message.isSound() && !own && clock.witness(message.id().stamp())) {
            return true;
        }
        if (!own || !isHeld(message)) { // our own come back from who was told a moment too early what we have
            LOG.warn(
                    "event=chat_message_refused id={} reason=\"invalid content, origin or timestamp\"",
                    message.id().text());
        }
        return false;
    }

    // -- comparing ------------------------------------------------------------------------------------------------

    private void compareWith(PeerIdentity from, ChatGossip.Digest digest) {
        clock.witness(digest.clock());
        firstDigest.countDown();
        // Before the hash: what is held now is in it.
        List<Pending> held = pending.values().stream()
                .filter(awaited -> isHeld(awaited.message()))
                .toList();
        boolean equal = digest.hash().equals(hash());
        if (equal) {
            held.forEach(awaited -> awaited.keptBy(from.node()));
            updateBacklog(from, backlog -> backlog.finishPass(digest.clock()));
        }
        synchronized (stability) {
            stability.told(from.node(), digest.complete());
        }
        if (!equal || tableRepair.awaitsMessages()) {
            sawDifference.set(true);
            repairOf(from).sendInventory();
        }
    }

    private PeerRepair repairOf(PeerIdentity peer) {
        return repairs.computeIfAbsent(peer.node(), node -> new PeerRepair(rooms, tableRepair, clock, mesh, node));
    }

    /** What another one gave up is given up here, too, and not asked for. */
    private void learn(PeerIdentity from, ChatGossip.Have have) {
        clock.witness(have.clock());
        pending.values().stream()
                .filter(awaited -> have.coverageOf(awaited.message().room()).contains(awaited.message()))
                .forEach(awaited -> awaited.keptBy(from.node()));
        for (Map.Entry<String, RoomState.Held> theirs : have.rooms().entrySet()) {
            Room room = rooms.roomToRead(theirs.getKey());
            RoomState.Held held = theirs.getValue();
            if (room.learnsFrom(held) && clock.witness(held.floor().stamp())) {
                writer.offer(new HistoryWriter.Work(List.of(), () -> adopt(theirs.getKey(), held)));
            }
        }
        updateBacklog(from, backlog -> backlog.add(have));
    }

    private void updateBacklog(PeerIdentity peer, Consumer<Backlog> news) {
        health.update(peer.node(), news).ifPresent(stamp -> {
            synchronized (stability) {
                stability.complete(peer.node(), stamp);
            }
        });
    }

    private ChatGossip.Digest digest() {
        long promised = clock.promised();
        boolean knowsMembers = cluster.knowsMembers();
        long complete;
        synchronized (stability) {
            complete = knowsMembers ? stability.here(mesh.peers(), promised) : 0;
        }
        return new ChatGossip.Digest(promised, complete, hash());
    }

    private Bytes hash() {
        BinaryWriter out = new BinaryWriter(1 << 10);
        rooms.forEach((name, room) -> {
            Bytes digest = room.digest();
            if (!digest.equals(Bytes.EMPTY)) {
                out.text(name).raw(digest.unsafeArray());
            }
        });
        return Bytes.wrap(Sha256.begin().digest(out.toBytes().unsafeArray()));
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        synchronized (stability) {
            UUID before = incarnations.put(peer.node(), peer.incarnation());
            if (before != null && !before.equals(peer.incarnation())) {
                stability.forget(peer.node());
            }
        }
        if (lane == LinkType.DATA) {
            mesh.send(peer.node(), MajorityTime.SERVICE, Priority.CHAT, time.report());
            mesh.send(peer.node(), Chat.SERVICE, Priority.CHAT, digest().encode());
        }
    }

    @Override
    public void removed(String node) {
        repairs.remove(node);
        synchronized (stability) {
            incarnations.remove(node);
            stability.forget(node);
        }
    }

    /** A message may be lost with its connection, so everybody says now and then what he has, in one hash. */
    private void compare() {
        var schedule = new RepeatSchedule(ROUNDS_PER_IDLE_COMPARISON);
        while (!closed.get()) {
            if (!mesh.peers().isEmpty()) {
                ChatGossip.Digest digest = digest();
                boolean differs = sawDifference.getAndSet(false);
                if (schedule.isDue(digest, mesh.reachable()) || differs) {
                    mesh.sendToAll(MajorityTime.SERVICE, Priority.CHAT, time.report());
                    mesh.sendToAll(Chat.SERVICE, Priority.CHAT, digest.encode());
                    health.report();
                }
            }
            deletions.maintain();
            health.countRound();
            LockSupport.parkNanos(COMPARE_EVERY.toNanos());
        }
    }

    void close() {
        closed.set(true);
        LockSupport.unpark(comparing);
    }
}
