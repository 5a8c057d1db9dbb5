package dev.parley.monitors;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.client.ParleyClient;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.http.cli.Main;
import dev.parley.http.message.Request;
import dev.parley.http.node.Node;
import dev.parley.spring.PendingRestart;
import dev.parley.store.turns.Mutex;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Type;

/**
 * On JDK 21, a virtual thread that blocks inside a monitor keeps its carrier, so a few such threads freeze a node or an application. This
 * test reads the bytecode, so it finds them on any JDK.
 */
final class BlockingInMonitorsTest {
    private static final List<Class<?>> ONE_CLASS_OF_EACH_MODULE = List.of(
            Mutex.class,
            Channels.class,
            Request.class,
            Node.class,
            Main.class,
            ParleyClient.class,
            PendingRestart.class);

    private static final String MAIN_THREAD = "Only the main thread of a command uses the object.";
    private static final String CHILD = "The commands that run a child process start no virtual threads.";
    private static final String OWN_THREAD = "Only the object's own platform thread waits.";

    /** Classes or methods that may block inside a monitor, each with its reason. */
    private static final Map<String, String> ALLOWED = Map.ofEntries(
            entry("DurableSnapLog", "ZooKeeper's own platform threads write its log and snapshots."),
            entry("ReconfigurablePeer", "ZooKeeper's own platform threads store the voters."),
            entry("QuorumMember", "A platform thread starts the peer of ZooKeeper."),
            entry("LogQueue.awaitLine", OWN_THREAD),
            entry("LogQueue.flush", "One thread waits briefly for a platform thread, when the node ends."),
            entry("RunningNode", "The main thread and the shutdown hook open and close the node."),
            entry("ProgressLine", "The main thread of a command and one platform thread draw the line."),
            entry("WaitNotice", OWN_THREAD),
            entry("GitHubTokens", "The monitor creates an object that no other thread knows yet, and sends nothing."),
            entry("OwnPermissions", MAIN_THREAD),
            entry("StoredEntries", MAIN_THREAD),
            entry("LeaseKeeper", CHILD),
            entry("LockedJob", CHILD),
            entry("ProgramRunner", CHILD),
            entry("SampledTree", CHILD),
            entry("SharedTerminal", CHILD));

    /** The buffers that a channel passes to {@code RetentionLimit} are never rooms. */
    private static final Map<String, String> IMPOSSIBLE = Map.of(Type.getInternalName(Channels.class), "Room.shrinkTo");

    @Test
    void nothingThatCanRunOnAVirtualThreadBlocksInsideAMonitor() throws IOException, URISyntaxException {
        var code = new Bytecode();
        for (Class<?> type : ONE_CLASS_OF_EACH_MODULE) {
            addModuleOf(type, code);
        }
        SortedMap<String, String> found = new MonitorAnalysis(code, IMPOSSIBLE).blockingMonitors();

        Set<String> unused = new TreeSet<>();
        for (String allowed : ALLOWED.keySet()) {
            if (!found.keySet().removeIf(method -> method.matches(allowed + "([.$].*)?"))) {
                unused.add(allowed);
            }
        }
        assertEquals(
                "",
                found.entrySet().stream().map(path -> "\n" + path).collect(Collectors.joining()),
                "Move the call out of the monitor, or use a Mutex (in the client and the starter, a ReentrantLock)");
        assertEquals(Set.of(), unused, "These exceptions are no longer needed");
    }

    private static void addModuleOf(Class<?> type, Bytecode code) throws IOException, URISyntaxException {
        Path location =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(location)) {
            addClasses(location, code);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(location)) {
                addClasses(jar.getPath("/"), code);
            }
        }
    }

    private static void addClasses(Path root, Bytecode code) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("dev/parley"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                code.add(Files.readAllBytes(file));
            }
        }
    }

    @Test
    void theAnalysisTellsBlockingMonitorsFromTheirHarmlessNeighbours() throws IOException {
        var code = new Bytecode();
        for (Class<?> type : List.of(Shapes.class, Pause.class, Parking.class)) {
            try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                code.add(in.readAllBytes());
            }
        }
        assertEquals(
                List.of("inBlock", "inLambda", "inMapUpdate", "inMethod", "throughCallback", "throughInterface"),
                new MonitorAnalysis(code, Map.of())
                        .blockingMonitors().keySet().stream()
                                .map(method -> method.substring(method.indexOf('.') + 1))
                                .toList());
    }

    interface Pause {
        void pause();
    }

    static final class Parking implements Pause {
        @Override
        public void pause() {
            LockSupport.park();
        }
    }

    static final class Shapes {
        private final Map<String, String> shared = new ConcurrentHashMap<>();
        private final Map<String, String> confined = new HashMap<>();
        private final BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        private final CompletableFuture<String> future = new CompletableFuture<>();
        private final Runnable callback = future::join;

        synchronized void inMethod() throws InterruptedException {
            while (confined.isEmpty()) {
                wait();
            }
        }

        void inBlock(boolean early) {
            synchronized (this) {
                if (early) {
                    return;
                }
                queue.add("");
            }
        }

        void besideBlock() {
            future.join();
            synchronized (this) {
                confined.clear();
            }
            future.join();
        }

        synchronized void inLambda() {
            confined.values().forEach(value -> future.join());
        }

        synchronized void onAnotherThread() {
            Thread.startVirtualThread(() -> future.join());
        }

        void inMapUpdate() {
            shared.computeIfAbsent("", key -> future.join());
        }

        void inUpdateOfConfinedMap() {
            confined.computeIfAbsent("", key -> future.join());
        }

        synchronized void throughInterface(Pause pause) {
            pause.pause();
        }

        synchronized void throughCallback() {
            callback.run();
        }
    }
}
