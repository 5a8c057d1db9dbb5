package dev.parley.coordination.zookeeper.server;

import dev.parley.store.storage.FullDiskWait;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ZooKeeper server in this process: alone, or as a member of an ensemble. It answers clients once it is started
 * (alone) or once the ensemble has a leader and this member has its data.
 *
 * <p>Before it starts, its transaction logs are looked through. What ZooKeeper would take for the end of a file and
 * silently go on without is refused here, or fetched from the other members.
 */
public final class EmbeddedZooKeeper implements AutoCloseable {
    /** A server whose {@link #unwrittenBytes} exceed this limit must stand aside. ZooKeeper holds each such byte about three times. */
    public static final long UNWRITTEN_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedZooKeeper.class);

    private static final long SPACE_CHECKED_EVERY_MILLIS = 200;

    private final Mutex lock = new Mutex();
    private final EmbeddedConfig config;
    private final LocalDisk disk;
    private final MembershipStore memberships;
    private final Consumer<String> onFault;
    private final IntConsumer exitListener = this::exitRequested;
    private final AtomicBoolean faultTold = new AtomicBoolean();
    private final AtomicBoolean diskFull = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final CountDownLatch started = new CountDownLatch(1);
    private final DigestMismatchCounter digestMismatches = new DigestMismatchCounter(this::isServing);
    private final QuorumCheck quorumCheck;
    private volatile Server server;

    private EmbeddedZooKeeper(
            EmbeddedConfig config,
            MembershipStore memberships,
            QuorumCheck quorumCheck,
            LocalDisk disk,
            Consumer<String> onFault) {
        this.memberships = memberships;
        this.quorumCheck = quorumCheck;
        this.disk = disk;
        this.onFault = onFault;
        this.server = startServer(config);
        this.config = config.clientPort() == 0 ? config.withClientPort(server.clientPort()) : config;
        JvmSettings.onExitRequested(exitListener);
        started.countDown();
    }

    /** What became of an attempt to start. */
    public sealed interface Opening {
        /** @param setAside where this member's damaged data went; it copies the others' before it votes */
        record Started(EmbeddedZooKeeper server, Optional<Path> setAside) implements Opening {}

        /**
         * Not started: the only copy of the data is damaged. Nothing was changed on disk.
         *
         * @param message one sentence for the operator
         */
        record Refused(LogScanResult.Damaged damage, String message) implements Opening {}
    }

    /**
     * Starts it. Returns once it listens for clients; a member of an ensemble may still be looking for a leader.
     *
     * @param firstFormation whether this is known to be the beginning: then an empty directory counts as an empty
     *     database. When false, an empty member waits for the others' data, and an empty server alone has forgotten
     *     everything, which the log's own identity check will say.
     * @param backups a directory whose newest entry is named when the data is damaged
     * @param onFault called at most once, from one of ZooKeeper's threads, when it cannot go on (its disk failed). With a full disk it
     *     waits for space instead, and serves nobody until then
     * @throws ServerStartException when a port is taken, the directory cannot be used, or something else keeps it from starting
     */
    public static Opening open(
            EmbeddedConfig config, boolean firstFormation, Optional<Path> backups, Consumer<String> onFault) {
        return open(config, firstFormation, backups, onFault, LocalDisk.REAL);
    }

    /** Starts a server whose voters can change. A stored membership takes the place of the configured peers. */
    public static Opening open(
            EmbeddedConfig config,
            MembershipStore memberships,
            QuorumCheck quorumCheck,
            boolean firstFormation,
            Optional<Path> backups,
            Consumer<String> onFault) {
        return open(config, memberships, quorumCheck, firstFormation, backups, onFault, LocalDisk.REAL);
    }

    static Opening open(
            EmbeddedConfig config,
            boolean firstFormation,
            Optional<Path> backups,
            Consumer<String> onFault,
            LocalDisk disk) {
        return open(config, MembershipStore.FOUNDING_ONLY, QuorumCheck.NONE, firstFormation, backups, onFault, disk);
    }

    private static Opening open(
            EmbeddedConfig config,
            MembershipStore memberships,
            QuorumCheck quorumCheck,
            boolean firstFormation,
            Optional<Path> backups,
            Consumer<String> onFault,
            LocalDisk disk) {
        JvmSettings.apply();
        config.tls().ifPresent(ZooKeeperTls::apply);
        try {
            return openData(config, memberships, quorumCheck, firstFormation, backups, onFault, disk);
        } catch (UncheckedIOException failure) {
            throw ServerStartException.of(config, failure);
        }
    }

    private static Opening openData(
            EmbeddedConfig config,
            MembershipStore memberships,
            QuorumCheck quorumCheck,
            boolean firstFormation,
            Optional<Path> backups,
            Consumer<String> onFault,
            LocalDisk disk) {
        ZooKeeperDirectory directory = new ZooKeeperDirectory(config.dataDir());
        directory.create();
        Optional<LogScanResult.Damaged> damage = directory.inspect();
        Optional<Path> setAside = Optional.empty();
        if (damage.isPresent()) {
            boolean isOnlyVoter = memberships
                    .load()
                    .map(state -> state.committed().ids().equals(Set.of(config.myId())))
                    .orElse(config.isAlone());
            if (isOnlyVoter) {
                return new Opening.Refused(damage.get(), refusal(damage.get(), backups));
            }
            Path aside = directory.setAside("damaged");
            LOG.atWarn()
                    .addKeyValue("detail", describe(damage.get()))
                    .addKeyValue("set_aside", aside)
                    .log("this node's ZooKeeper data is damaged and will be copied from the other servers");
            setAside = Optional.of(aside);
        }
        prepare(config, memberships, firstFormation && setAside.isEmpty());
        return new Opening.Started(new EmbeddedZooKeeper(config, memberships, quorumCheck, disk, onFault), setAside);
    }

    /** Whether the directory holds no ZooKeeper data yet: one of the conditions of a first formation. */
    public static boolean isFresh(EmbeddedConfig config) {
        return new ZooKeeperDirectory(config.dataDir()).isFresh();
    }

    /**
     * Whether this member never acknowledged anything to its ensemble. As {@link #isFresh}, but also true after a first
     * formation that was interrupted before there was a quorum.
     */
    public static boolean holdsNoTransaction(EmbeddedConfig config) {
        return new ZooKeeperDirectory(config.dataDir()).holdsNoTransaction();
    }

    /**
     * Reads all transaction logs and snapshots in a directory that no server has open, and changes nothing.
     *
     * @return one sentence for each finding, including damaged snapshots that a server could do without
     */
    public static List<String> damage(Path dataDir) {
        var directory = new ZooKeeperDirectory(dataDir);
        Optional<LogScanResult.Damaged> fatal = directory.damage();
        Stream<String> snapshots = directory.damagedSnapshots().stream()
                .filter(file -> !fatal.map(LogScanResult.Damaged::file).equals(Optional.of(file)))
                .map(file -> file + " does not match its checksum");
        return Stream.concat(fatal.map(EmbeddedZooKeeper::describe).stream(), snapshots)
                .toList();
    }

    /** Moves the data of a directory that no server has open out of the way, so that the next server there starts empty. */
    public static void setAsideData(Path dataDir) {
        var directory = new ZooKeeperDirectory(dataDir);
        if (!directory.isFresh()) {
            directory.setAside("former");
        }
    }

    /**
     * Empties a directory that no server has open for a new ensemble, and returns the membership in which this server is the only voter.
     *
     * <p>Servers of the former ensemble may come back and contact this one, and a server adopts any membership with a higher version than
     * its own. So the new ensemble continues far above every epoch that the former one can have reached.
     *
     * @param former the membership that this server knew last
     */
    public static Membership beginAlone(Path dataDir, EmbeddedConfig.Peer self, Optional<Membership> former) {
        var directory = new ZooKeeperDirectory(dataDir);
        long known = Math.max(
                directory.acceptedEpoch(),
                former.map(voters -> voters.version() >>> 32).orElse(0L));
        setAsideData(dataDir);
        directory.startAfterEpoch(known + Membership.EPOCHS_SKIPPED);
        return Membership.ofOnly(self, known + Membership.EPOCHS_SKIPPED);
    }

    private static boolean isStandalone(EmbeddedConfig config, MembershipStore memberships) {
        return config.isAlone() && memberships.load().isEmpty();
    }

    private static void prepare(EmbeddedConfig config, MembershipStore memberships, boolean firstFormation) {
        var directory = new ZooKeeperDirectory(config.dataDir());
        boolean standalone = isStandalone(config, memberships);
        if (!standalone) {
            directory.writeMyId(config.myId());
        }
        // Alone there is nobody else to copy from and nobody to outvote.
        if (directory.isFresh() && (firstFormation || standalone)) {
            directory.allowEmptyOnce();
        } else {
            directory.forbidEmpty();
        }
    }

    private Server startServer(EmbeddedConfig wanted) {
        // ZooKeeper starts although its first snapshot could not be written, and only asks for the end of the process.
        List<IOException> failures = new CopyOnWriteArrayList<>();
        var starting = new AtomicBoolean(true);
        Consumer<IOException> listener = failure -> {
            if (starting.get()) {
                failures.add(failure);
            } else {
                writeFailed(failure);
            }
        };
        boolean standalone = isStandalone(wanted, memberships);
        if (!standalone) {
            MemberPorts.awaitFree(wanted);
        }
        try {
            var storage = new DurableSnapLog(wanted.dataDir(), disk, listener);
            Server begun = standalone
                    ? StandaloneServer.start(wanted, storage, digestMismatches)
                    : QuorumMember.start(wanted, storage, digestMismatches, memberships, quorumCheck, this::memberDied);
            starting.set(false);
            if (!failures.isEmpty()) {
                begun.close();
                throw failures.getFirst();
            }
            return begun;
        } catch (IOException | RuntimeException failure) {
            throw ServerStartException.of(wanted, failure);
        }
    }

    /**
     * Restarts a standalone server as an ensemble of one, which other servers can join. Sessions survive. Does nothing for any other server.
     *
     * @param self this server as the others will reach it
     * @throws ServerStartException if one of its ports is taken; it then continues as it was
     */
    public void leaveStandalone(EmbeddedConfig.Peer self) {
        lock.run(() -> {
            if (closed.get() || diskFull.get() || !isStandalone(config, memberships)) {
                return;
            }
            MemberPorts.awaitFree(self);
            memberships.save(MembershipStore.Agreement.of(
                    Membership.ofOnly(self, new ZooKeeperDirectory(config.dataDir()).acceptedEpoch())));
            try {
                server.close();
                prepare(config, memberships, false);
                server = startServer(config);
            } catch (RuntimeException failure) {
                fault(String.valueOf(failure.getMessage()));
            }
        });
    }

    // -- when ZooKeeper cannot go on --------------------------------------------------------------------------------

    private void exitRequested(int code) {
        if (!diskFull.get()) {
            fault("exit code " + code);
        }
    }

    private void memberDied() {
        if (!diskFull.get()) {
            fault("its main thread ended unexpectedly");
        }
    }

    private void fault(String why) {
        if (!closed.get() && faultTold.compareAndSet(false, true)) {
            onFault.accept("ZooKeeper stopped after a fatal error: " + why);
        }
    }

    /** Called by ZooKeeper's own threads, which end soon after. */
    private void writeFailed(IOException failure) {
        if (!FullDiskWait.isDiskFull(failure)) {
            if (!diskFull.get()) {
                fault("its data cannot be written: " + failure);
            }
        } else if (diskFull.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("zookeeper-disk-full").start(() -> startAgain(failure));
        }
    }

    /** Everything that was acknowledged is on disk, so the server can begin anew from there when there is space. */
    private void startAgain(IOException failure) {
        LOG.error(
                "event=zookeeper_disk_full why=\"{}\" effect=\"writes are paused until space is available\"",
                failure.getMessage());
        try {
            started.await();
            lock.run(() -> server.close());
            while (!closed.get() && disk.freeBytes(config.dataDir()) < 2 * DurableSnapLog.SPACE_BYTES_MIN) {
                Thread.sleep(SPACE_CHECKED_EVERY_MILLIS);
            }
            lock.run(() -> {
                if (!closed.get()) {
                    var directory = new ZooKeeperDirectory(config.dataDir());
                    Optional<LogScanResult.Damaged> damage = directory.inspect();
                    if (damage.isPresent()) {
                        fault(describe(damage.get()));
                        return;
                    }
                    prepare(config, memberships, false);
                    diskFull.set(false);
                    server = startServer(config);
                    LOG.atInfo().log("this node's ZooKeeper server restarted");
                }
            });
        } catch (RuntimeException unexpected) {
            fault(String.valueOf(unexpected.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static String refusal(LogScanResult.Damaged damage, Optional<Path> backups) {
        String hint = backups.flatMap(ZooKeeperDirectory::newestIn)
                .map(backup -> "the newest backup is " + backup)
                .orElse("no backup was found");
        return "ZooKeeper's log is damaged and there is no other copy: " + describe(damage) + "; " + hint;
    }

    static String describe(LogScanResult.Damaged damage) {
        return damage.file() + " at byte " + damage.offset() + ": " + damage.what();
    }

    /** What the server is in its ensemble right now. */
    public enum Mode {
        STANDALONE,
        LEADER,
        FOLLOWER,
        /** Without a leader; clients are not served. */
        LOOKING
    }

    public Mode mode() {
        return server.mode();
    }

    /** Empty while it serves no clients. */
    public Optional<ServingMember> serving() {
        return server.serving();
    }

    /** ZooKeeper's threads may ask before the constructor has finished. */
    private boolean isServing() {
        return started.getCount() == 0 && serving().isPresent();
    }

    /** How many transactions have left this server's data different from its leader's, not counting those of a synchronization. */
    public long digestMismatches() {
        return digestMismatches.count();
    }

    /**
     * While {@code aside} is true, the server neither leads, follows nor takes part in elections. This method waits for nothing, and works
     * even if the server's threads are blocked on the disk.
     */
    public void standAside(boolean aside) {
        server.standAside(aside);
    }

    /** The size of the transactions that the ensemble has committed and this server has not written yet. */
    public long unwrittenBytes() {
        return server.unwrittenBytes();
    }

    public int clientPort() {
        return config.clientPort();
    }

    /** Where this node's own clients connect, {@code host:port}. */
    public String connectString() {
        return config.clientHost() + ":" + clientPort();
    }

    /** Stops the server and its threads; clients lose their connection. May be called twice. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            JvmSettings.forgetExitListener(exitListener);
            lock.run(() -> server.close());
        }
    }
}
