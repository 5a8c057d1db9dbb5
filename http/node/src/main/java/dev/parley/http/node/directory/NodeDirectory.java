package dev.parley.http.node.directory;

import dev.parley.http.node.process.ProcessDirectories;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.http.node.runtime.StopSignal;
import dev.parley.store.disk.FileKind;
import dev.parley.store.storage.DurableDirectories;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one node, for one process at a time.
 *
 * <pre>
 *   tables/      the state of the agreed plane
 *   zookeeper/   of the embedded server; never touched by anything else
 *   gossip/      who the others are, and what the gossiped plane keeps
 *   identity/    who this node is
 *   audit/       who asked for what
 *   tls/         copies of the certificates, for ZooKeeper
 *   lock         held while the process lives; says which one it is
 *   parley.log   unless configured elsewhere
 * </pre>
 *
 * Other users of the machine can read none of it.
 */
public final class NodeDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);

    /** What is set aside, such as {@code tables.damaged-1}, has one of these names and an addition. */
    private static final Set<String> OWN =
            Set.of("identity", "lock", "tables", "zookeeper", "gossip", "processes", "audit", "tls", "parley.log");

    private static final Duration RESTRICTED_EVERY = Duration.ofSeconds(5);

    /**
     * The output of processes can be thousands of files, so only one round in five minutes visits them. The node creates those files
     * private, and every round restricts the directory that holds them.
     */
    private static final int ROUNDS_PER_VISIT_OF_OUTPUT = 60;

    private final AtomicBoolean isExposureLogged = new AtomicBoolean();
    private final Path path;
    private final boolean continued;
    private final FileChannel lockFile;

    private NodeDirectory(Path path, boolean continued, FileChannel lockFile) {
        this.path = path;
        this.continued = continued;
        this.lockFile = lockFile;
    }

    /**
     * Creates the directory if it does not exist.
     *
     * @throws StartFailure if another process has it, it cannot be written, or an {@link OfflineTool} was interrupted in it
     */
    public static NodeDirectory open(Path path) {
        return open(path, Set.of());
    }

    /** @param resumed the tools whose unfinished work the caller can continue */
    static NodeDirectory open(Path path, Set<OfflineTool> resumed) {
        try {
            DurableDirectories.create(path);
            boolean continued = Files.exists(path.resolve("identity"));
            FileChannel lockFile = FileChannel.open(
                    path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (!lock(lockFile)) {
                String holder = holder(lockFile);
                lockFile.close();
                throw new StartFailure("the data directory " + path + " is in use" + holder
                        + "; stop that process, or choose another directory with --data");
            }
            Optional<OfflineTool> unfinished = OfflineTool.unfinishedIn(path);
            if (unfinished.isPresent() && !resumed.contains(unfinished.get())) {
                lockFile.close();
                throw new StartFailure(unfinished.get().remedy(path));
            }
            lockFile.truncate(0)
                    .write(bytes(Long.toString(ProcessHandle.current().pid())), 0);
            DurableDirectories.create(path.resolve("identity"));
            NodeDirectory directory = new NodeDirectory(path, continued, lockFile);
            directory.restrictFiles(true);
            return directory;
        } catch (IOException failure) {
            throw unusable(path, failure);
        }
    }

    /** Of the directory, or of a file that the node keeps elsewhere: whose it is, when that is the reason. */
    public static StartFailure unusable(Path path, IOException failure) {
        Optional<String> owner = failure instanceof AccessDeniedException denied
                ? Optional.ofNullable(denied.getFile()).map(Path::of).flatMap(NodeDirectory::owner)
                : Optional.empty();
        return new StartFailure(
                owner.map(whose -> "the data directory " + path + " cannot be used: " + whose
                                + ", but this process runs as " + System.getProperty("user.name")
                                + "; change the owner, or choose another directory with --data")
                        .orElse("the data directory " + path + " cannot be used (" + failure
                                + "); choose another directory with --data"),
                failure);
    }

    /** What is not there yet could not be made in the nearest directory that is. */
    private static Optional<String> owner(Path denied) {
        Path there = denied.toAbsolutePath();
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        try {
            return Optional.of(there + " belongs to " + Files.getOwner(there).getName());
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean lock(FileChannel file) throws IOException {
        try {
            FileLock lock = file.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    private static String holder(FileChannel lockFile) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(20);
        lockFile.read(content, 0);
        String pid = new String(content.array(), 0, content.position(), StandardCharsets.US_ASCII);
        return pid.matches("\\d+") ? " by process " + pid : "";
    }

    private static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    public Path path() {
        return path;
    }

    /** Whether a node lived here before. */
    public boolean isContinued() {
        return continued;
    }

    public Path tables() {
        return path.resolve("tables");
    }

    public Path zookeeper() {
        return path.resolve("zookeeper");
    }

    public Path gossip() {
        return path.resolve("gossip");
    }

    public ProcessDirectories forProcesses() {
        return new ProcessDirectories(path, path.resolve("processes"), path.resolve("processes.access"));
    }

    public Path audit() {
        return path.resolve("audit");
    }

    public Path certificates() {
        return path.resolve("tls");
    }

    /** The kind of the files in each directory that the running node writes. */
    public Map<Path, FileKind> fileKinds() {
        return Map.of(
                zookeeper(), FileKind.ZOOKEEPER,
                tables(), FileKind.TABLES,
                path.resolve("identity"), FileKind.IDENTITY,
                gossip(), FileKind.CHAT,
                audit(), FileKind.AUDIT,
                forProcesses().output(), FileKind.PROCESS_OUTPUT,
                forProcesses().access(), FileKind.PROCESS_OUTPUT);
    }

    public NodeIdentity identity() {
        return new NodeIdentity(path.resolve("identity"));
    }

    /**
     * Takes the permissions of other users from new files, until the node stops. Libraries make files without a way to say who may read them.
     * Nobody else reaches these meanwhile, but a copy of the directory would keep their permissions.
     */
    public void keepPrivate(StopSignal pause) {
        long round = 0;
        do {
            restrictInRound(round++);
        } while (pause.of(RESTRICTED_EVERY));
    }

    void restrictInRound(long round) {
        restrictFiles(round % ROUNDS_PER_VISIT_OF_OUTPUT == 0);
    }

    /** A directory that holds others beside the node's own may be one that other programs use, so it is left as it is. */
    private void restrictFiles(boolean visitsOutput) {
        try (Stream<Path> files = Files.list(path)) {
            boolean isShared = false;
            for (Path file : files.toList()) {
                if (!visitsOutput && file.equals(forProcesses().output())) {
                    restrict(() -> PrivateFiles.restrict(file));
                } else if (isOwn(path.relativize(file).toString())) {
                    restrict(() -> PrivateFiles.restrictAll(file));
                } else {
                    isShared |= Files.isDirectory(file) && !file.endsWith("lost+found");
                }
            }
            if (!isShared && !isMountOfAnotherUser()) {
                restrict(() -> PrivateFiles.restrict(path));
            }
        } catch (IOException | UncheckedIOException unreadable) {
            tellOnce(unreadable);
        }
    }

    /** The top of a volume often belongs to root, as in Kubernetes. The node's own files are private regardless. */
    private boolean isMountOfAnotherUser() throws IOException {
        return !Files.getOwner(path).equals(Files.getOwner(path.resolve("lock")));
    }

    private interface Step {
        void run() throws IOException;
    }

    /** What belongs to somebody else does not keep the rest open. */
    private void restrict(Step step) {
        try {
            step.run();
        } catch (IOException failure) {
            tellOnce(failure);
        }
    }

    private void tellOnce(Exception why) {
        if (isExposureLogged.compareAndSet(false, true)) {
            LOG.atWarn()
                    .addKeyValue("directory", path)
                    .addKeyValue("why", why)
                    .log("other users on this machine may be able to read this node's data");
        }
    }

    private static boolean isOwn(String name) {
        return OWN.contains(name) || OWN.stream().anyMatch(own -> name.startsWith(own + "."));
    }

    /** Lets another process have it. */
    @Override
    public void close() {
        restrictFiles(true);
        try {
            lockFile.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
