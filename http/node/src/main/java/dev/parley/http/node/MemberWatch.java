package dev.parley.http.node;

import dev.parley.coordination.gossip.PeerAddress;
import dev.parley.coordination.gossip.chat.ClusterKnowledge;
import dev.parley.http.node.directory.MemberFile;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.replica.Replica;
import dev.parley.store.storage.DamagedTables;
import dev.parley.store.storage.StateStore.Position;
import dev.parley.store.storage.StateView;
import dev.parley.store.turns.Mutex;
import dev.parley.store.turns.Turns;
import dev.parley.store.view.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells who is registered: at first as of the last run, then as the tables say. */
final class MemberWatch implements ClusterKnowledge, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberWatch.class);
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);

    /** A founder that is down must not block the start of the others. */
    static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(10);

    private final Mutex lock = new Mutex();
    private final MemberFile file;
    private final Replica replica;
    private final Consumer<List<PeerAddress>> told;
    private final Predicate<Set<String>> hasEveryPeer;
    private final LongSupplier nanos;
    private final StopSignal pause = new StopSignal();
    private List<PeerAddress> known;
    private List<PeerAddress> saved;
    private volatile boolean knowsMembers;
    private OptionalLong readySinceNanos = OptionalLong.empty();
    private Position readAt = Position.START;
    private List<PeerAddress> read = List.of();

    /** @param hasEveryPeer whether these members include all other nodes that are about to register */
    MemberWatch(
            MemberFile file,
            Replica replica,
            Consumer<List<PeerAddress>> told,
            Predicate<Set<String>> hasEveryPeer,
            LongSupplier nanos) {
        this.hasEveryPeer = hasEveryPeer;
        this.nanos = nanos;
        this.file = file;
        this.replica = replica;
        this.told = told;
        this.known = file.read();
        this.saved = known;
    }

    /** @param loops runs what goes on until {@link #close}, and again when it crashed */
    void start(Executor loops) {
        lock.run(() -> {
            told.accept(known);
            knowsMembers = !saved.isEmpty();
            loops.execute(this::run);
        });
    }

    @Override
    public boolean knowsMembers() {
        if (!knowsMembers && replica.status().ready()) {
            refreshEarly();
        }
        return knowsMembers;
    }

    @Override
    public boolean hasJoined() {
        return replica.status().ready();
    }

    /** The node's readiness should not have to wait for the next round. */
    private void refreshEarly() {
        try {
            Turns.exempt(this::refresh);
        } catch (DamagedTables damage) {
            LOG.debug("the chat continues with the last known members while the tables are replaced", damage);
        }
    }

    private void run() {
        do {
            refresh().filter(now -> !now.equals(saved)).ifPresent(this::save);
        } while (pause.of(LOOK_EVERY));
    }

    /** Returns the members, unless the list may be partial because the log is being replayed or the founders are still registering. */
    private Optional<List<PeerAddress>> refresh() {
        return lock.get(() -> {
            boolean isCurrent = replica.status().ready();
            registered().filter(now -> !now.equals(known)).ifPresent(now -> {
                known = now;
                told.accept(now);
            });
            if (isCurrent && !knowsMembers) {
                long now = nanos.getAsLong();
                readySinceNanos = OptionalLong.of(readySinceNanos.orElse(now));
                knowsMembers =
                        hasEveryPeer.test(known.stream().map(PeerAddress::node).collect(Collectors.toSet()))
                                || now - readySinceNanos.getAsLong() >= REGISTRATION_TIMEOUT.toNanos();
            }
            return knowsMembers ? Optional.of(known) : Optional.empty();
        });
    }

    private void save(List<PeerAddress> now) {
        saved = now;
        try {
            file.write(now);
        } catch (java.io.UncheckedIOException failure) {
            // Only the next start without ZooKeeper would miss it.
            LOG.atWarn().setCause(failure).log("could not save the member list");
        }
    }

    /** Empty while the tables cannot be read, or know nobody. A stale read would have a barrier appended, once a second for ever. */
    private Optional<List<PeerAddress>> registered() {
        return replica.view().map(this::members).filter(members -> !members.isEmpty());
    }

    private List<PeerAddress> members(StateView newest) {
        try (newest) {
            if (!newest.position().equals(readAt)) {
                read = Members.all(newest).stream()
                        .map(member -> new PeerAddress(member.node(), member.url()))
                        .toList();
                readAt = newest.position();
            }
            return read;
        }
    }

    @Override
    public void close() {
        pause.end();
    }
}
