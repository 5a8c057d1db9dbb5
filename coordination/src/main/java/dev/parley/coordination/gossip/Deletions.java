package dev.parley.coordination.gossip;

import dev.parley.store.chat.Author;
import dev.parley.store.chat.Erasure;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Claimant;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.HolderAccount;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Malformed;
import dev.parley.store.data.Reserve;
import dev.parley.store.data.Shortage;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Deletes channels, or chat rooms, on all nodes, although nodes keep sending each other the messages that they lack.
 *
 * <p>The deleting node first asks the reachable nodes which messages they have, and combines the replies into an {@link Erasure}. Every node
 * that learns of the erasure applies it, rejects those messages from then on, and repeats the erasure to each member until that member
 * confirms it. Once all members have confirmed, nobody can bring the messages back, and the node forgets the erasure. A deleted name
 * therefore costs nothing in the end. A node passes an erasure on only after applying it, so its request is also its confirmation.
 * Otherwise, a late request would remind the nodes that have just forgotten the erasure, and they could keep reminding each other.
 *
 * <p>Thread-safe. The store is never called under this object's lock, so it may call {@link #covers} under its own.
 */
public final class Deletions implements PeerService {
    /** Covers messages that a member had picked for sending just before it confirmed. */
    private static final Duration KEEP_AFTER_CONFIRMATION = Duration.ofSeconds(10);

    private static final long RESEND_MILLIS = 250;
    private static final int RESENT_AT_ONCE_MAX = 500;

    private static final int ASK = 1;
    private static final int HOLDS = 2;
    private static final int ERASE = 3;
    private static final int ERASED = 4;

    /** This node's channels or rooms. */
    public interface Store {
        /** The highest sequence number that this node knows from each author. */
        SortedMap<Author, Long> newest(String name);

        /** Runs {@code done} once the messages are gone for good. Until then, the call is repeated from time to time. */
        void erase(Erasure erasure, Runnable done);

        default void forget(Erasure erasure) {}
    }

    public enum Result {
        /** No reachable node has the messages any more. */
        DELETED,
        /** Nothing was deleted, because a reachable node did not say in time which messages it has. */
        UNANSWERED,
        /** Nothing was deleted, because too many earlier deletions are still remembered. */
        TOO_MANY,
        /** The deletion has begun, but a reachable node did not confirm it in time. */
        UNCONFIRMED
    }

    private record Survey(Replies replies, Map<Author, Long> newest) {}

    /**
     * @param holder the user who has asked this process for the deletion; empty if the deletion began elsewhere
     * @param incompleteAtNanos when a confirmation was last seen to be missing
     */
    private record Pending(Erasure erasure, String holder, Replies confirmations, AtomicLong incompleteAtNanos) {}

    private final Mesh mesh;
    private final String self;
    private final int service;
    private final Reserve reserve;
    private final Store store;
    private final LongSupplier nanos;
    private final AtomicLong lastSurvey;
    private final Map<Long, Survey> surveys = new ConcurrentHashMap<>();
    private final Map<String, Map<Erasure, Pending>> byName = new HashMap<>();
    private final HolderAccount account = new HolderAccount();

    /** @param service the number under which the caller registers this object with the mesh */
    public Deletions(Mesh mesh, int service, CountedLimit limit, Store store, LongSupplier nanos) {
        this.mesh = mesh;
        this.self = mesh.self().node();
        this.service = service;
        this.reserve = Reserve.above(limit);
        this.store = store;
        this.nanos = nanos;
        // A late reply to this node's previous process must not match a new survey.
        this.lastSurvey = new AtomicLong(mesh.self().incarnation().getLeastSignificantBits());
    }

    /** Deletes all messages that the reachable nodes have under the name. */
    public Result delete(String name, Claimant claimant, Duration timeout) {
        if (reserve.check(claimant, account.of(claimant.user()), count(), 1).isPresent()) {
            return Result.TOO_MANY;
        }
        long deadline = nanos.getAsLong() + timeout.toNanos();
        Optional<Erasure> erasure = survey(name, deadline);
        if (erasure.isEmpty()) {
            return Result.UNANSWERED;
        }
        List<Pending> parts = erasure.get().parts().stream()
                .map(part -> remember(part, claimant.user()))
                .toList();
        return parts.stream().allMatch(part -> erase(part, deadline)) ? Result.DELETED : Result.UNCONFIRMED;
    }

    private boolean erase(Pending pending, long deadline) {
        Consumer<String> request = node -> requestErasure(node, pending);
        return ask(() -> Set.of(self), pending.confirmations(), request, deadline)
                && ask(this::unsuspectedPeers, pending.confirmations(), request, deadline);
    }

    private Optional<Erasure> survey(String name, long deadline) {
        long id = lastSurvey.incrementAndGet();
        var survey = new Survey(new Replies(), new ConcurrentHashMap<>(store.newest(name)));
        surveys.put(id, survey);
        try {
            return ask(
                            this::unsuspectedPeers,
                            survey.replies(),
                            node -> send(node, message(ASK).i64(id).text(name)),
                            deadline)
                    ? Optional.of(new Erasure(name, new TreeMap<>(survey.newest())))
                    : Optional.empty();
        } finally {
            surveys.remove(id);
        }
    }

    /** Repeats a request until the nodes have replied. Returns false if they have not by the deadline. */
    private boolean ask(Supplier<Set<String>> nodes, Replies replies, Consumer<String> request, long deadline) {
        boolean isDue = true;
        while (true) {
            List<String> missing = replies.missing(nodes.get());
            long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadline - nanos.getAsLong());
            if (missing.isEmpty() || leftMillis <= 0) {
                return missing.isEmpty();
            }
            if (isDue) {
                missing.forEach(request);
            }
            try {
                isDue = !replies.awaitNext(
                        replied -> !Collections.disjoint(replied, missing),
                        Duration.ofMillis(Math.min(leftMillis, RESEND_MILLIS)));
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    /** Includes the peers that have not been heard yet, or a node that has just started would delete nothing and report success. */
    private Set<String> unsuspectedPeers() {
        Set<String> peers = new HashSet<>(mesh.peers());
        peers.removeAll(mesh.suspected());
        return peers;
    }

    private Set<String> withSelf(Set<String> peers) {
        Set<String> nodes = new HashSet<>(peers);
        nodes.add(self);
        return nodes;
    }

    private void requestErasure(String node, Pending pending) {
        if (node.equals(self)) {
            store.erase(pending.erasure(), () -> pending.confirmations().add(self));
        } else if (pending.confirmations().has(self)) {
            send(node, pending.erasure().writeTo(message(ERASE)));
        }
    }

    /** Continues a deletion that was stored before this node restarted. */
    public void resume(Erasure erasure) {
        remember(erasure, "");
    }

    /** Repeats the unconfirmed erasures and forgets the finished ones. Call it about twice a second. */
    public void maintain() {
        if (all().isEmpty()) {
            return;
        }
        long now = nanos.getAsLong();
        Set<String> members = withSelf(mesh.peers());
        Set<String> reachable = withSelf(mesh.reachable());
        Map<String, Integer> resent = new HashMap<>();
        for (Pending pending : all()) {
            List<String> missing = pending.confirmations().missing(members);
            for (String node : missing) {
                if (reachable.contains(node) && resent.merge(node, 1, Integer::sum) <= RESENT_AT_ONCE_MAX) {
                    requestErasure(node, pending);
                }
            }
            if (!missing.isEmpty()) {
                pending.incompleteAtNanos().set(now);
            } else if (now - pending.incompleteAtNanos().get() > KEEP_AFTER_CONFIRMATION.toNanos()) {
                store.forget(pending.erasure());
                forget(pending.erasure());
            }
        }
    }

    @Override
    public void received(PeerIdentity from, Bytes content) {
        var in = new BinaryReader(content);
        switch (in.u8()) {
            case ASK -> {
                long id = in.i64();
                String name = in.text();
                send(
                        from.node(),
                        new Erasure(name, store.newest(name))
                                .writeTo(message(HOLDS).i64(id)));
            }
            case HOLDS ->
                Optional.ofNullable(surveys.get(in.i64())).ifPresent(survey -> {
                    Erasure.read(in).upTo().forEach((author, last) -> survey.newest()
                            .merge(author, last, Math::max));
                    survey.replies().add(from.node());
                });
            case ERASE -> eraseFor(from.node(), remember(Erasure.read(in), ""));
            case ERASED ->
                find(Erasure.read(in))
                        .ifPresent(pending -> pending.confirmations().add(from.node()));
            default -> throw new Malformed("unknown type of message about a deletion");
        }
    }

    private void eraseFor(String peer, Pending pending) {
        pending.confirmations().add(peer);
        Runnable confirm = () -> {
            pending.confirmations().add(self);
            send(peer, pending.erasure().writeTo(message(ERASED)));
        };
        if (pending.confirmations().has(self)) {
            confirm.run();
        } else {
            store.erase(pending.erasure(), confirm);
        }
    }

    /** The peer may have restarted without its erasures, and would then accept the messages from a member that still has them. */
    @Override
    public void connected(PeerIdentity peer, LinkType lane) {
        if (lane == LinkType.DATA) {
            all().forEach(pending -> pending.confirmations().remove(peer.node()));
        }
    }

    private static BinaryWriter message(int type) {
        return new BinaryWriter(64).u8(type);
    }

    /** With the lowest priority, a confirmation does not overtake deleted messages that are still queued on its connection. */
    private void send(String node, BinaryWriter message) {
        mesh.send(node, service, Priority.BULK, message.toBytes());
    }

    /** Whether the message has been deleted, and must not be accepted from another node. */
    public synchronized boolean covers(String name, Author author, long sequence) {
        Map<Erasure, Pending> erasures = byName.get(name);
        return erasures != null && erasures.keySet().stream().anyMatch(erasure -> sequence <= erasure.lastOf(author));
    }

    /** Why a deletion of the claimant has just ended with {@link Result#TOO_MANY}. */
    public Shortage shortage(Claimant claimant) {
        return reserve.explain(claimant, account.of(claimant.user()), count());
    }

    /** Of the deletions that began in this process. */
    public List<Holding> largestHolders() {
        return account.largestUsers();
    }

    /** The number of erasures that this node still remembers. */
    public int count() {
        return (int) account.total();
    }

    private synchronized Pending remember(Erasure erasure, String holder) {
        return byName.computeIfAbsent(erasure.name(), name -> new HashMap<>(2)).computeIfAbsent(erasure, unknown -> {
            account.add(holder, 1);
            return new Pending(erasure, holder, new Replies(), new AtomicLong(nanos.getAsLong()));
        });
    }

    private synchronized void forget(Erasure erasure) {
        byName.computeIfPresent(erasure.name(), (name, erasures) -> {
            Pending forgotten = erasures.remove(erasure);
            if (forgotten != null) {
                account.add(forgotten.holder(), -1);
            }
            return erasures.isEmpty() ? null : erasures;
        });
    }

    private synchronized Optional<Pending> find(Erasure erasure) {
        return Optional.ofNullable(byName.get(erasure.name())).map(erasures -> erasures.get(erasure));
    }

    private synchronized List<Pending> all() {
        return byName.values().stream()
                .flatMap(erasures -> erasures.values().stream())
                .toList();
    }
}
