package dev.parley.coordination.gossip.group;

import dev.parley.coordination.gossip.LinkType;
import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.PeerIdentity;
import dev.parley.coordination.gossip.PeerService;
import dev.parley.coordination.gossip.Priority;
import dev.parley.coordination.gossip.RepeatSchedule;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Shortage;
import dev.parley.store.turns.Mutex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Groups: who is in which, as this node sees it, and messages to all in one. Answers from what this node knows, without
 * asking anybody; only {@link #leave} and {@link #renew} wait for the other nodes. Any thread.
 */
public final class Groups implements PeerService, AutoCloseable {
    /** Its number on the links. */
    public static final int SERVICE = 1;

    /** Members that may have joined through one node. */
    public static final int OWN_MAX = CountedLimit.GROUP_MEMBERS.max();

    /** The size of their names and data, without the reserve. */
    public static final int OWN_BYTES_MAX = CountedLimit.GROUP_MEMBER_BYTES.max();

    /** Of what a member brings with it, in JSON. */
    public static final int DATA_BYTES_MAX = 4 << 10;

    /** Of a message to a group, in JSON. */
    public static final int MESSAGE_BYTES_MAX = 64 << 10;

    private static final Duration TTL_DEFAULT = Duration.ofSeconds(30);

    /** Well below the shortest time to live, so that a silent peer does not let a member expire while its renewal waits. */
    private static final Duration RENEWAL_WAIT_MAX = Duration.ofMillis(250);

    private static final int PART_BYTES_MAX = 256 << 10;
    private static final long LOOK_EVERY_NANOS = 50_000_000;
    private static final long SAY_EVERY_NANOS = 1_000_000_000;
    private static final int ROUNDS_PER_IDLE_COMPARISON = 3;

    private final Mutex lock = new Mutex();
    private final Mesh mesh;
    private final LongSupplier nanos;
    private final LongSupplier epochMillis;
    private final GroupState state;
    private final PeerBarrier barrier;
    private final Map<String, List<Consumer<List<GroupEvent>>>> listeners = new ConcurrentHashMap<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile Thread keeper = Thread.currentThread();

    /** One connection of a member. The member leaves the group when its last connection, to any node, is closed. */
    public interface Membership extends AutoCloseable {
        /** Leaves. May be called twice. */
        @Override
        void close();
    }

    private Groups(Mesh mesh, LongSupplier nanos, LongSupplier epochMillis) {
        this.mesh = mesh;
        this.nanos = nanos;
        this.epochMillis = epochMillis;
        this.state = new GroupState(mesh.self().node());
        this.barrier = new PeerBarrier(mesh, nanos);
    }

    /**
     * Before the mesh starts.
     *
     * @param nanos a monotonic clock
     * @param epochMillis the wall clock, for people
     * @param loops runs what goes on until {@link #close}, and again when it crashed
     */
    public static Groups open(Mesh mesh, LongSupplier nanos, LongSupplier epochMillis, Executor loops) {
        Groups groups = new Groups(mesh, nanos, epochMillis);
        mesh.register(SERVICE, groups);
        mesh.register(PeerBarrier.SERVICE, groups.barrier);
        loops.execute(groups::keep);
        return groups;
    }

    // -- for those who join -------------------------------------------------------------------------------------------

    /** Joins until the membership is closed, or this process ends. The same member may join again, and leaves as often. */
    public Membership join(String group, String member, Bytes data) {
        settle(() -> state.join(group, member, "", data, OptionalLong.empty(), 0, epochMillis.getAsLong()));
        AtomicBoolean left = new AtomicBoolean();
        return () -> {
            if (left.compareAndSet(false, true)) {
                settle(() -> state.leaveOnce(group, member));
            }
        };
    }

    /** The number of members that have joined through this node. */
    public int ownCount() {
        return lock.get(state::ownCount);
    }

    /** The size of the names and data of the members that have joined through this node. */
    public int ownBytes() {
        return lock.get(state::ownBytes);
    }

    public List<Holding> largestHoldersOfMembers() {
        return state.shares().members.largestUsers();
    }

    public List<Holding> largestHoldersOfBytes() {
        return state.shares().bytes.largestUsers();
    }

    /** What became of a member. */
    public sealed interface Kept {
        record Joined() implements Kept {}

        record KeptAlive() implements Kept {}

        record Refused(Shortage shortage) implements Kept {}
    }

    /** What a client sends to join or to stay. A member keeps what the client leaves out. */
    public record Renewal(Optional<Bytes> data, Optional<Duration> ttl) {}

    /**
     * Joins or stays, whichever node the member used before.
     *
     * @param user as for {@link #keepAlive}
     * @param checkOwner gets the member's owner, if it has one, and throws to refuse the renewal
     */
    public Kept renew(
            String group, String member, String user, Renewal renewal, Claimant claimant, Consumer<String> checkOwner) {
        boolean isComplete = renewal.data().isPresent() && renewal.ttl().isPresent();
        if (!isComplete) {
            // What the member last told another node may still be on its way here.
            barrier.await(RENEWAL_WAIT_MAX);
        }
        userOf(group, member).ifPresent(checkOwner);
        return lock.get(() -> {
            Optional<GroupMember> before = state.find(group, member);
            Bytes data = renewal.data().or(() -> before.map(GroupMember::data)).orElse(Bytes.EMPTY);
            Duration ttl = renewal.ttl()
                    .or(() -> before.map(GroupMember::ttlMillis)
                            .filter(millis -> millis > 0)
                            .map(Duration::ofMillis))
                    .orElse(TTL_DEFAULT);
            return keepAlive(group, member, user, data, ttl, claimant);
        });
    }

    /**
     * Joins, or stays, for {@code ttl} from now on.
     *
     * @param user whose member it is when it joins; empty when nobody said
     */
    Kept keepAlive(String group, String member, String user, Bytes data, Duration ttl, Claimant claimant) {
        return lock.get(() -> {
            boolean known = state.find(group, member).isPresent();
            Optional<Shortage> shortage = state.shortage(new GroupEntry.Name(group, member), user, data, claimant);
            if (shortage.isPresent()) {
                return new Kept.Refused(shortage.get());
            }
            boolean isKeeperPolling = state.expires();
            long end = nanos.getAsLong() + ttl.toNanos();
            settle(() -> state.join(
                    group,
                    member,
                    user,
                    data,
                    OptionalLong.of(end),
                    Math.toIntExact(ttl.toMillis()),
                    epochMillis.getAsLong()));
            if (!isKeeperPolling) {
                LockSupport.unpark(keeper);
            }
            return known ? new Kept.KeptAlive() : new Kept.Joined();
        });
    }

    /**
     * Removes a member, whichever reachable node it joined through. Does nothing if there is no such member.
     *
     * @param checkOwner gets the member's owner, if it has one, and throws to refuse the removal
     */
    public void leave(String group, String member, Consumer<String> checkOwner) {
        // The news of a join through another node may still be on its way here.
        barrier.await();
        userOf(group, member).ifPresent(checkOwner);
        if (settle(() -> state.leave(group, member)).toPeers().isPresent()) {
            // Otherwise this removal could arrive after the member's next join, and undo it.
            barrier.await();
        }
    }

    /** Removes those of the members that still have the same owner, whichever reachable node they joined through. Returns how many. */
    public int leaveAll(List<OwnedMember> members) {
        barrier.await();
        int removed = 0;
        for (OwnedMember owned : members) {
            removed += lock.get(() -> {
                if (!userOf(owned.group(), owned.member()).equals(Optional.of(owned.identity()))) {
                    return 0;
                }
                settle(() -> state.leave(owned.group(), owned.member()));
                return 1;
            });
        }
        barrier.await();
        return removed;
    }

    // -- for those who look -------------------------------------------------------------------------------------------

    /** A live view of the number of members of each group that has any, by the group's name. */
    public NavigableMap<String, Integer> sizes() {
        return state.sizes();
    }

    /** Members that joined through any reachable node, in the order of their names. */
    public List<GroupMember> members(String group) {
        return lock.get(() -> state.members(group, false));
    }

    public Optional<GroupMember> find(String group, String member) {
        return lock.get(() -> state.find(group, member));
    }

    /** Whose member it is; empty when there is none, or nobody said. */
    public Optional<String> userOf(String group, String member) {
        return find(group, member).map(GroupMember::user).filter(user -> !user.isEmpty());
    }

    /** The members of a user, and of deleted users of the same name, that joined through any reachable node. */
    public List<OwnedMember> ownedBy(String user) {
        return lock.get(() -> state.ownedBy(user));
    }

    /** Members that joined through this node. */
    public List<GroupMember> localMembers(String group) {
        return lock.get(() -> state.members(group, true));
    }

    /**
     * From now on told what happens in a group, in order. Events with one cause, such as the death of a node, come as one list,
     * which all listeners share. The listener must not block.
     *
     * @return ends it
     */
    public AutoCloseable listen(String group, Consumer<List<GroupEvent>> listener) {
        lock.run(() -> listeners
                .computeIfAbsent(group, none -> new CopyOnWriteArrayList<>())
                .add(listener));
        return () -> {
            lock.run(() -> {
                listeners.computeIfPresent(group, (name, list) -> {
                    list.remove(listener);
                    return list.isEmpty() ? null : list;
                });
            });
        };
    }

    /** Sends a message to all who listen to the group, on every reachable node. @return how many members it has */
    public int broadcast(String group, Bytes data) {
        return lock.get(() -> {
            mesh.sendToAll(SERVICE, Priority.EVENTS, new GroupMessage.Broadcast(group, data).encode());
            tell(Map.of(group, List.of(new GroupEvent.Message(mesh.self().node(), data))));
            return state.sizes().getOrDefault(group, 0);
        });
    }

    // -- between nodes ------------------------------------------------------------------------------------------------

    /** A change of the state. */
    private interface Step {
        GroupState.Outcome take();
    }

    private GroupState.Outcome settle(Step step) {
        // Under the lock, changes are sent and reported in the order of their versions.
        return lock.get(() -> {
            GroupState.Outcome outcome = step.take();
            outcome.toPeers().ifPresent(message -> mesh.sendToAll(SERVICE, Priority.CONTROL, message.encode()));
            tell(outcome.events());
            return outcome;
        });
    }

    private void tell(Map<String, List<GroupEvent>> events) {
        events.forEach((group, happened) -> Optional.ofNullable(listeners.get(group))
                .ifPresent(listening -> listening.forEach(listener -> listener.accept(happened))));
    }

    @Override
    public void received(PeerIdentity from, Bytes content) {
        GroupMessage message = GroupMessage.decode(content);
        if (message instanceof GroupMessage.Ask) {
            sendEverything(from.node());
            return;
        }
        if (settle(() -> state.received(from.node(), from.incarnation(), message))
                .ask()) {
            mesh.send(from.node(), SERVICE, Priority.CONTROL, new GroupMessage.Ask().encode());
        }
    }

    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        if (lane == LinkType.CONTROL) {
            settle(() -> state.connected(peer.node(), peer.incarnation()));
            sendEverything(peer.node());
        }
    }

    private void sendEverything(String node) {
        barrier.announce(node);
        lock.run(() -> {
            List<GroupMessage> parts = new ArrayList<>();
            List<GroupEntry> part = new ArrayList<>();
            int bytes = 0;
            for (GroupEntry entry : state.everything()) {
                if (bytes + entry.bytes() > PART_BYTES_MAX) {
                    parts.add(new GroupMessage.Whole(state.version(), parts.isEmpty(), false, List.copyOf(part)));
                    part.clear();
                    bytes = 0;
                }
                part.add(entry);
                bytes += entry.bytes();
            }
            parts.add(new GroupMessage.Whole(state.version(), parts.isEmpty(), true, part));
            // A peer cannot tell that a part is missing, and all parts together can exceed the link's outbox.
            mesh.sendInParts(node, SERVICE, Priority.CONTROL, parts, GroupMessage::encode, PART_BYTES_MAX);
        });
    }

    @Override
    public void reachable(String node, boolean reachable) {
        settle(() -> state.reachable(node, reachable));
    }

    @Override
    public void removed(String node) {
        settle(() -> state.removed(node));
    }

    /** Ends what is not kept alive, and says now and then which version there is: a change may have been lost. */
    private void keep() {
        keeper = Thread.currentThread();
        long saidNanos = nanos.getAsLong();
        var schedule = new RepeatSchedule(ROUNDS_PER_IDLE_COMPARISON);
        while (!closed.get()) {
            settle(() -> state.expire(nanos.getAsLong()));
            if (nanos.getAsLong() - saidNanos >= SAY_EVERY_NANOS) {
                saidNanos = nanos.getAsLong();
                lock.run(() -> {
                    settle(state::dropSettledFarewells);
                    if (schedule.isDue(state.version(), mesh.reachable())) {
                        mesh.sendToAll(SERVICE, Priority.CONTROL, new GroupMessage.Newest(state.version()).encode());
                    }
                });
            }
            LockSupport.parkNanos(lock.get(state::expires) ? LOOK_EVERY_NANOS : SAY_EVERY_NANOS);
        }
    }

    @Override
    public void close() {
        closed.set(true);
        LockSupport.unpark(keeper);
    }
}
