package dev.parley.coordination.gossip.channel;

import dev.parley.coordination.gossip.Deletions;
import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.NameShares;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.coordination.gossip.RepeatSchedule;
import dev.parley.coordination.gossip.RetentionLimit;
import dev.parley.coordination.gossip.WaitingReaders;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.Erasure;
import dev.parley.store.chat.PostKeys;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.MemoryBudget;
import dev.parley.store.data.Shortage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Channels: topics to which any node publishes and which all nodes get, at least once, each publisher's messages in
 * order. A node keeps the last messages of each topic in memory; one that was cut off gets what it missed out of
 * another's. Any thread.
 */
public final class Channels implements PeerService, AutoCloseable {
    /** Its number on the links. */
    public static final int SERVICE = 2;

    /** Messages of a topic that can be resumed. */
    public static final int KEPT_MAX = 10_000;

    /** Of a message's data. */
    public static final int DATA_BYTES_MAX = 64 << 10;

    private static final int DELETIONS_SERVICE = 5;

    private static final int KEPT_BYTES_MAX = 8 << 20;
    private static final int ROUND_MESSAGES_MAX = 500;
    private static final int ROUND_BYTES_MAX = 256 << 10;
    private static final Duration COMPARE_EVERY = Duration.ofMillis(500);
    private static final int ROUNDS_PER_IDLE_COMPARISON = 6;

    /** After each round of letters, so that what is published meanwhile shares the next: a letter costs more than its messages. */
    private static final Duration SEND_PAUSE = Duration.ofMillis(5);

    /** A node counts as caught up once it has met no peer and copied no old message for several rounds of comparison. */
    private static final Duration CAUGHT_UP_AFTER = Duration.ofSeconds(3);

    private final Mesh mesh;
    private final LongSupplier nanos;
    private final Publisher self;
    private final LongSupplier epochMillis;
    private final SortedMap<String, Topic> topics = new TreeMap<>();
    private final RetentionLimit retained = new RetentionLimit(MemoryBudget.CHANNELS.bytes());
    private final WaitingReaders readers = new WaitingReaders();

    /** Wakes the sending loop. */
    private final Semaphore wakeUps = new Semaphore(0);

    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Optional<Thread> comparing = Optional.empty();

    private final NameShares shares = new NameShares(CountedLimit.CHANNELS);
    private final PeerHoldings holdings = new PeerHoldings();
    private final Deletions deletions;
    private final BooleanSupplier knowsMembers;

    /** Whether every other member is linked to this node in both directions, and has reported what it holds. */
    private volatile boolean hearsAllMembers;

    /** The last known process of each member. */
    private final Map<String, Publisher> processes = new HashMap<>();

    private Set<Publisher> running = Set.of();
    private long catchingUpNanos;

    /** New topics number this node's messages from here on, so that a position in a deleted topic covers none of them. */
    private long lastErased;

    private Channels(Mesh mesh, BooleanSupplier knowsMembers, LongSupplier nanos, LongSupplier epochMillis) {
        this.knowsMembers = knowsMembers;
        this.nanos = nanos;
        this.deletions = new Deletions(mesh, DELETIONS_SERVICE, CountedLimit.CHANNEL_DELETIONS, new Eraser(), nanos);
        this.mesh = mesh;
        this.self = Publisher.of(mesh.self());
        this.epochMillis = epochMillis;
        met(self);
    }

    /**
     * Before the mesh starts.
     *
     * @param knowsMembers whether a mesh without peers means that the node is alone
     * @param epochMillis the wall clock, for people
     * @param loops runs what goes on until {@link #close}, and again when it crashed
     */
    public static Channels open(
            Mesh mesh, BooleanSupplier knowsMembers, LongSupplier nanos, LongSupplier epochMillis, Executor loops) {
        Channels channels = new Channels(mesh, knowsMembers, nanos, epochMillis);
        mesh.register(SERVICE, channels);
        mesh.register(DELETIONS_SERVICE, channels.deletions);
        loops.execute(channels::compare);
        loops.execute(channels::send);
        return channels;
    }

    /** What steers the cluster goes before what reports, and that before what is moved. */
    static Priority priority(String topic) {
        return switch (topic) {
            case "control" -> Priority.CONTROL;
            case "config" -> Priority.CONFIG;
            case "events" -> Priority.EVENTS;
            case "telemetry" -> Priority.TELEMETRY;
            default -> Priority.DATA;
        };
    }

    /** Publishes a message of the node itself. */
    public Optional<ChannelMessage> publish(String name, Bytes data) {
        return publish(name, data, Claimant.NODE);
    }

    /** Returns the message, or nothing if its topic is new and the claimant may not create another one. */
    public Optional<ChannelMessage> publish(String name, Bytes data, Claimant claimant) {
        synchronized (topics) {
            return topic(name, claimant)
                    .map(topic -> append(name, topic, data, PostKeys.NONE, epochMillis.getAsLong()));
        }
    }

    /** What became of a client's message. */
    public sealed interface Result {
        /** @param isReplay whether an earlier post with the same key has published the message */
        record Published(String id, boolean isReplay) implements Result {}

        /** Other data was published with the key. */
        record KeyReused() implements Result {}

        record TooManyChannels(Shortage shortage) implements Result {}
    }

    /** Publishes a message unless this node knows its {@linkplain PostKeys key}. */
    public Result publish(String name, Bytes data, long key, Claimant claimant) {
        synchronized (topics) {
            Optional<Topic> topic = topic(name, claimant);
            if (topic.isEmpty()) {
                return new Result.TooManyChannels(shortage(claimant));
            }
            long now = epochMillis.getAsLong();
            List<TopicKeys.Use> earlier = topic.get().usesOf(key, now);
            if (earlier.isEmpty()) {
                return new Result.Published(
                        append(name, topic.get(), data, key, now).id(), false);
            }
            long content = TopicKeys.hash(data);
            return earlier.stream()
                    .filter(use -> use.content() == content)
                    .findFirst()
                    .<Result>map(use -> new Result.Published(
                            Position.of(use.publisher(), use.sequence()).text(), true))
                    .orElseGet(Result.KeyReused::new);
        }
    }

    private ChannelMessage append(String name, Topic topic, Bytes data, long key, long atMillis) {
        long sequence = topic.nextOwnSequence(self, lastErased);
        var message = new ChannelMessage(self, sequence, atMillis, data, key);
        take(name, topic, message, sequence);
        wakeUps.release();
        return message;
    }

    private void take(String name, Topic topic, ChannelMessage message, long floor) {
        if (topic.take(message, floor)) {
            retained.added(message.bytes(), topics.values());
            if (!running.contains(message.publisher())) {
                catchingUpNanos = nanos.getAsLong();
            }
            readers.wake(name);
        }
    }

    private Optional<Topic> topic(String name, Claimant claimant) {
        if (!topics.containsKey(name) && !shares.tryAdd(name, claimant, topics.size())) {
            return Optional.empty();
        }
        return Optional.of(topics.computeIfAbsent(name, none -> new Topic(KEPT_MAX, KEPT_BYTES_MAX)));
    }

    private void removeIfEmpty(String name, Topic topic) {
        if (topic.isEmpty()) {
            topics.remove(name);
            shares.remove(name);
        }
    }

    /** Why the claimant could not create a topic just now. */
    public Shortage shortage(Claimant claimant) {
        synchronized (topics) {
            return shares.shortage(claimant, topics.size());
        }
    }

    /** Of the topics that were created through this process. */
    public List<Holding> largestHolders() {
        return shares.largestHolders();
    }

    public Deletions deletions() {
        return deletions;
    }

    private final class Eraser implements Deletions.Store {
        @Override
        public SortedMap<Author, Long> newest(String name) {
            SortedMap<Author, Long> newest = new TreeMap<>();
            synchronized (topics) {
                topicOrEmpty(name).newest().seen().forEach((publisher, last) -> newest.put(publisher.author(), last));
            }
            return newest;
        }

        @Override
        public void erase(Erasure erasure, Runnable done) {
            synchronized (topics) {
                lastErased = Math.max(lastErased, erasure.lastOf(self.author()));
                Topic topic = topics.get(erasure.name());
                if (topic != null) {
                    topic.erase(erasure);
                    removeIfEmpty(erasure.name(), topic);
                }
            }
            done.run();
        }
    }

    // -- reading ------------------------------------------------------------------------------------------------------

    public boolean exists(String name) {
        synchronized (topics) {
            return topics.containsKey(name);
        }
    }

    /** The number of messages that this node has in each topic. */
    public SortedMap<String, Integer> sizes() {
        synchronized (topics) {
            SortedMap<String, Integer> sizes = new TreeMap<>();
            topics.forEach((name, topic) -> sizes.put(name, topic.size()));
            return sizes;
        }
    }

    /** Behind the newest message this node has. */
    public Position newest(String name) {
        synchronized (topics) {
            return read(name, topicOrEmpty(name).newest(), 0).next();
        }
    }

    private Topic topicOrEmpty(String name) {
        Topic topic = topics.get(name);
        return topic == null ? new Topic(0, 0) : topic;
    }

    /** The text of a position for a stream. It is never empty, because clients do not send an empty id back. */
    public String eventId(Position position) {
        return (position.equals(Position.START) ? Position.of(self, 0) : position).text();
    }

    /**
     * Unread messages.
     *
     * @param start the position before the first of them
     * @param next the position after the last of them
     * @param hasGap whether the reader may have missed messages that it will never get
     */
    public record Page(Position start, List<ChannelMessage> messages, Position next, boolean hasGap) {}

    public Page read(String name, Position after, int limit) {
        synchronized (topics) {
            boolean isCaughtUp = nanos.getAsLong() - catchingUpNanos >= CAUGHT_UP_AFTER.toNanos();
            Predicate<Publisher> isLost =
                    publisher -> hearsAllMembers && !holdings.isHeld(name, publisher) && !isNewProcess(publisher);
            return topicOrEmpty(name).read(after, limit, new TopicReader.Peers(running, isCaughtUp, isLost));
        }
    }

    /** Whether a member has restarted without this node noticing yet, as while this node was paused. */
    private boolean isNewProcess(Publisher publisher) {
        Publisher known = processes.get(publisher.node());
        return known != null && publisher.startMillis() > known.startMillis();
    }

    /** {@link #read}; waits for a message when there is none, up to {@code patience}. */
    public Page await(String name, Position after, int limit, Duration patience) {
        // Registers before reading, so that a message between the read and the wait is not missed.
        CountDownLatch arrival = readers.add(name);
        try {
            Page page = read(name, after, limit);
            if (!page.messages().isEmpty() || page.hasGap() || closed.get()) {
                return page;
            }
            return arrival.await(patience.toMillis(), TimeUnit.MILLISECONDS) ? read(name, after, limit) : page;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return read(name, after, limit);
        } finally {
            readers.remove(name, arrival);
        }
    }

    // -- between nodes ------------------------------------------------------------------------------------------------

    @Override
    public void received(PeerIdentity from, Bytes content) {
        switch (TopicMessage.decode(content)) {
            case TopicMessage.Published(String name, var messages, Position dropped) -> {
                synchronized (topics) {
                    topic(name, Claimant.NODE).ifPresent(topic -> receive(name, topic, messages, dropped));
                }
            }
            case TopicMessage.Newest theirs -> sendMissing(from.node(), theirs);
        }
    }

    private void receive(String name, Topic topic, List<Topic.Sent> messages, Position dropped) {
        dropped.seen().forEach((publisher, last) -> {
            if (!deletions.covers(name, publisher.author(), last) && topic.skip(publisher, last)) {
                readers.wake(name);
            }
        });
        for (Topic.Sent sent : messages) {
            ChannelMessage message = sent.message();
            if (!deletions.covers(name, message.publisher().author(), message.sequence())) {
                take(name, topic, message, sent.floor());
            }
        }
        removeIfEmpty(name, topic);
    }

    private void sendMissing(String node, TopicMessage.Newest theirs) {
        SortedMap<String, TopicMessage> replies = new TreeMap<>();
        synchronized (topics) {
            holdings.record(
                    node, theirs, (name, publisher) -> topicOrEmpty(name).knows(publisher));
            topics.forEach((name, topic) -> {
                if (!theirs.includes(name)) {
                    return;
                }
                Position position = theirs.positions().getOrDefault(name, Position.START);
                List<Topic.Sent> missing = topic.missing(position, ROUND_MESSAGES_MAX, ROUND_BYTES_MAX);
                Position dropped = topic.droppedAfter(position);
                if (!missing.isEmpty() || !dropped.equals(Position.START)) {
                    replies.put(name, new TopicMessage.Published(name, missing, dropped));
                }
            });
        }
        replies.forEach((name, reply) -> mesh.send(node, SERVICE, priority(name), reply.encode()));
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        met(Publisher.of(peer));
        Priority priority = lane == LinkType.CONTROL ? Priority.EVENTS : Priority.DATA;
        newest().forEach(part -> mesh.send(peer.node(), SERVICE, priority, part));
    }

    private void met(Publisher process) {
        synchronized (topics) {
            processes.put(process.node(), process);
            running = Set.copyOf(processes.values());
            catchingUpNanos = nanos.getAsLong();
        }
    }

    @Override
    public void removed(String node) {
        synchronized (topics) {
            holdings.forget(node);
            processes.remove(node);
            running = Set.copyOf(processes.values());
        }
    }

    private List<Bytes> newest() {
        SortedMap<String, Position> positions = new TreeMap<>();
        synchronized (topics) {
            topics.forEach((name, topic) -> {
                topic.refresh(running);
                positions.put(name, topic.newest());
            });
        }
        return TopicMessage.Newest.split(positions, LinkType.MESSAGE_BYTES_MAX / 4 * 3).stream()
                .map(TopicMessage::encode)
                .toList();
    }

    /** Not by who publishes: that may be the thread that applies the log. What was published before {@link #close} still goes out. */
    private void send() {
        try {
            for (boolean last = false; !last; Thread.sleep(SEND_PAUSE)) {
                last = closed.get();
                awaitUnsent()
                        .forEach((name, sent) -> mesh.sendToAll(
                                SERVICE,
                                priority(name),
                                new TopicMessage.Published(name, sent, Position.START).encode()));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Nothing once it is closed and all was sent. */
    private SortedMap<String, List<Topic.Sent>> awaitUnsent() throws InterruptedException {
        while (true) {
            wakeUps.drainPermits();
            boolean isClosed = closed.get();
            SortedMap<String, List<Topic.Sent>> unsent;
            synchronized (topics) {
                unsent = takeUnsent();
            }
            if (!unsent.isEmpty() || isClosed) {
                return unsent;
            }
            wakeUps.acquire();
        }
    }

    private SortedMap<String, List<Topic.Sent>> takeUnsent() {
        SortedMap<String, List<Topic.Sent>> unsent = new TreeMap<>();
        topics.forEach((name, topic) -> {
            List<ChannelMessage> messages = topic.takeUnsent(self, ROUND_MESSAGES_MAX, ROUND_BYTES_MAX);
            if (!messages.isEmpty()) {
                unsent.put(
                        name,
                        messages.stream()
                                .map(message -> new Topic.Sent(message, topic.firstOwn()))
                                .toList());
            }
        });
        return unsent;
    }

    /** A message may be lost with its connection, or for want of room: so everybody says now and then how far he is. */
    private void compare() {
        comparing = Optional.of(Thread.currentThread());
        var schedule = new RepeatSchedule(ROUNDS_PER_IDLE_COMPARISON);
        while (!closed.get()) {
            List<Bytes> positions = newest();
            if (schedule.isDue(positions, mesh.reachable())) {
                positions.forEach(part -> mesh.sendToAll(SERVICE, Priority.DATA, part));
            }
            deletions.maintain();
            hearsAllMembers = knowsMembers.getAsBoolean() && hearsAll(mesh.peers());
            LockSupport.parkNanos(COMPARE_EVERY.toNanos());
        }
    }

    private boolean hearsAll(Set<String> peers) {
        boolean areLinked = mesh.reachable().containsAll(peers) && mesh.oneWay().isEmpty();
        synchronized (topics) {
            return areLinked && holdings.haveAllReported(peers);
        }
    }

    /** Ends waiting reads. May be called twice. */
    @Override
    public void close() {
        closed.set(true);
        readers.wakeAll();
        comparing.ifPresent(LockSupport::unpark);
        wakeUps.release();
    }
}
