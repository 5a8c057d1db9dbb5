package dev.parley.coordination.zookeeper.recipe;

import dev.parley.coordination.zookeeper.connection.EnsembleConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this process as long as its session lives, and shows who else is there. What is shown lags: a killed node
 * stays until its session times out.
 *
 * <p>Any thread. The listener is called on Curator's threads and must not block.
 */
public final class MemberAnnouncement implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAnnouncement.class);

    /** Below the cluster's namespace. It has one ephemeral child for each node with a session. */
    public static final String PATH = "/members";

    private static final Duration WITHDRAWN_WITHIN = Duration.ofMillis(500);

    private final AnnouncedMember self;
    private final String parent;
    private final PersistentNode node;
    private final CuratorCache cache;
    private final Consumer<List<AnnouncedMember>> onChange;
    private final AtomicBoolean closed = new AtomicBoolean();

    private MemberAnnouncement(
            EnsembleConnection connection, AnnouncedMember self, Consumer<List<AnnouncedMember>> onChange) {
        this.self = self;
        this.onChange = onChange;
        this.parent = connection.path(PATH);
        // A path per incarnation: the recipe adopts an existing znode without asking whose it is.
        this.node = new PersistentNode(
                connection.curator(), CreateMode.EPHEMERAL, false, parent + "/" + self.incarnation(), self.encode());
        this.cache = CuratorCache.build(connection.curator(), parent);
    }

    /**
     * Starts announcing and watching; returns at once.
     *
     * @param onChange told everybody present, this process included, whenever that may have changed
     */
    public static MemberAnnouncement open(
            EnsembleConnection connection, AnnouncedMember self, Consumer<List<AnnouncedMember>> onChange) {
        MemberAnnouncement presence = new MemberAnnouncement(connection, self, onChange);
        presence.cache.listenable().addListener((type, before, after) -> presence.tell());
        presence.node.start();
        presence.cache.start();
        return presence;
    }

    /**
     * Who is announced at this moment, for a node that does not announce itself yet. Waits for the ensemble.
     *
     * @return empty when it did not answer
     */
    public static Optional<List<AnnouncedMember>> read(EnsembleConnection connection) {
        String parent = connection.path(PATH);
        try {
            List<AnnouncedMember> announced = new ArrayList<>();
            for (String incarnation : connection.curator().getChildren().forPath(parent)) {
                contentOf(connection, parent + "/" + incarnation)
                        .flatMap(content -> AnnouncedMember.decode(incarnation, content))
                        .ifPresent(announced::add);
            }
            return Optional.of(List.copyOf(announced));
        } catch (KeeperException.NoNodeException nobodyEverWas) {
            return Optional.of(List.of());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (Exception unanswered) {
            return Optional.empty();
        }
    }

    private static Optional<byte[]> contentOf(EnsembleConnection connection, String path) throws Exception {
        try {
            return Optional.of(connection.curator().getData().forPath(path));
        } catch (KeeperException.NoNodeException goneMeanwhile) {
            return Optional.empty();
        }
    }

    /** Who is there as far as known, by node and incarnation. */
    public List<AnnouncedMember> present() {
        return cache.stream()
                .map(this::memberAt)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(AnnouncedMember::node)
                        .thenComparing(member -> member.incarnation().toString()))
                .toList();
    }

    private void tell() {
        if (!closed.get()) {
            onChange.accept(present());
        }
    }

    private Optional<AnnouncedMember> memberAt(ChildData child) {
        if (!child.getPath().startsWith(parent + "/")) {
            return Optional.empty();
        }
        return AnnouncedMember.decode(child.getPath().substring(parent.length() + 1), child.getData());
    }

    /** Says that this process leaves on purpose; {@link #close} then ends the announcement. */
    public void leave() {
        try {
            node.setData(self.asLeaving().encode());
        } catch (Exception failure) {
            // Only the reason is lost: the others see it go all the same.
            LOG.atInfo()
                    .addKeyValue("reason", failure.getMessage())
                    .log("could not notify the other nodes that this node is leaving");
        }
    }

    /**
     * Withdraws the announcement. Without a quorum it does not wait for that: the announcement goes with the session then. May be
     * called twice.
     */
    @Override
    public void close() {
        close(Thread.ofVirtual().name("withdraw")::start);
    }

    /** @param startThread starts the thread that withdraws the announcement */
    void close(Function<Runnable, Thread> startThread) {
        if (closed.compareAndSet(false, true)) {
            cache.close();
            // Curator's own close tries again and again, for longer than a node has to stop.
            Thread withdrawing = startThread.apply(this::withdraw);
            try {
                withdrawing.join(WITHDRAWN_WITHIN);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void withdraw() {
        try {
            node.close();
        } catch (IOException | IllegalStateException failure) {
            LOG.debug("event=announcement_left_to_the_session reason=\"{}\"", failure.getMessage());
        }
    }
}
