import com.sun.tools.attach.VirtualMachine;
import java.lang.management.MemoryPoolMXBean;
import javax.management.MBeanServerConnection;
import dev.parley.coordination.gossip.chat.ChatConfig;
import dev.parley.store.backup.OfflineTables;
import dev.parley.store.chat.Author;
import dev.parley.store.chat.ChatEntry;
import dev.parley.store.chat.ChatHistory;
import dev.parley.store.chat.ChatId;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.chat.RoomState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Measures whether the heap of backing up and copying the chat grows with the chat. Each sample is the heap in use after a full collection.
 * The backup is also restored, with a fixed heap of 24 MB.
 *
 * <pre>java -cp http/target/parley.jar consistency-tests/benchmarks/ChatHeapBench.java 20000 200000</pre>
 */
public final class ChatHeapBench {
    private static final int ROOMS = 200;
    private static final int PORT = Integer.getInteger("port", 24781);
    private static final Pattern COUNT = Pattern.compile("\"messages\":(\\d+)");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final List<Process> processes = new ArrayList<>();
    private final long deadline = System.nanoTime() + TIMEOUT.toNanos();
    private final Path work;
    private final int messages;

    private ChatHeapBench(int messages) throws IOException {
        this.messages = messages / ROOMS * ROOMS;
        this.work = Files.createTempDirectory("chat-heap-");
    }

    public static void main(String[] sizes) throws Exception {
        for (String size : sizes) {
            var bench = new ChatHeapBench(Integer.parseInt(size));
            try {
                bench.run();
            } finally {
                bench.processes.forEach(process -> process.destroyForcibly().onExit().join());
            }
            OfflineTables.delete(bench.work);
        }
    }

    private void run() throws Exception {
        fill();
        Files.writeString(work.resolve("secret"), UUID.randomUUID().toString());
        MBeanServerConnection source = node(1);
        while (get(1, "/readyz").isEmpty()) {
            pause();
        }
        Thread.sleep(3_000);
        var idle = new LongSummaryStatistics();
        idle.accept(liveBytes(source));
        report("idle", idle);
        backUp(source);
        copy(source);
        if (start("restore", "-Xmx24m", List.of("restore", "backup", "--data=restored")).waitFor() != 0) {
            throw new IllegalStateException("the restore failed; see " + work);
        }
    }

    private void fill() throws InterruptedException {
        var author = new Author("n1", 1);
        try (var history = ChatHistory.open(work.resolve("n1/gossip/chat"), ChatConfig.DEFAULT.tables(), UUID::randomUUID)) {
            for (int number = 0; number < ROOMS; number++) {
                String name = "room-" + number;
                List<ChatMessage> group = new ArrayList<>();
                for (int sequence = 1; sequence <= messages / ROOMS; sequence++) {
                    var id = new ChatId(history.clock() + sequence, author);
                    group.add(new ChatMessage(name, id, sequence, "ann", "x".repeat(400), System.currentTimeMillis()));
                }
                history.write(group.stream().<ChatEntry>map(ChatEntry.Posted::new).toList());
                var room = new RoomState(history.messages(name));
                group.forEach(room::add);
                history.maintain(Map.of(name, room), 0);
            }
            var flushed = CompletableFuture.supplyAsync(() -> history.checkpoint(true, TIMEOUT, System::nanoTime));
            while (!flushed.isDone()) {
                history.maintain(Map.of(), 0);
                pause();
            }
            flushed.join().close();
        }
    }

    /** Samples while the node waits for this reader. */
    private void backUp(MBeanServerConnection source) throws IOException {
        var samples = new LongSummaryStatistics();
        int step = messages * 50;
        try (InputStream in = open(1, "/v1/backup");
                OutputStream out = Files.newOutputStream(work.resolve("backup"))) {
            for (byte[] part = in.readNBytes(step); part.length > 0; part = in.readNBytes(step)) {
                out.write(part);
                samples.accept(liveBytes(source));
            }
        }
        report("backup of " + Files.size(work.resolve("backup")) / 1_000_000 + " MB", samples);
    }

    private void copy(MBeanServerConnection source) throws Exception {
        var sending = new LongSummaryStatistics();
        var receiving = new LongSummaryStatistics();
        MBeanServerConnection target = node(2, "--join=http://127.0.0.1:" + PORT);
        for (long copied = 0; copied < messages; pause()) {
            copied = COUNT.matcher(get(2, "/v1/chat/rooms")).results().mapToLong(room -> Long.parseLong(room.group(1))).sum();
            if (copied > 0) {
                sending.accept(liveBytes(source));
                receiving.accept(liveBytes(target));
            }
        }
        report("copy, sender", sending);
        report("copy, receiver", receiving);
    }

    private MBeanServerConnection node(int number, String... flags) throws Exception {
        String id = "n" + number;
        List<String> arguments = new ArrayList<>(List.of("node", "--id=" + id, "--data=" + id, "--port=" + (PORT + number - 1), "--cluster.secret-file=secret"));
        arguments.addAll(List.of(flags));
        Process process = start(id, "-Xmx128m", arguments);
        // A JVM that has only just started cannot be attached to.
        while (!Files.exists(work.resolve(id).resolve("lock"))) {
            pause();
        }
        var address = new JMXServiceURL(VirtualMachine.attach(Long.toString(process.pid())).startLocalManagementAgent());
        return JMXConnectorFactory.connect(address, Map.of("jmx.remote.x.client.connection.check.period", 0L)).getMBeanServerConnection();
    }

    private Process start(String name, String heap, List<String> arguments) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath().toString();
        List<String> command = new ArrayList<>(List.of(java, heap, "-XX:+UseSerialGC", "-XX:MarkSweepDeadRatio=0", "-XX:TieredStopAtLevel=1", "-Djava.rmi.server.hostname=127.0.0.1", "-jar", jar));
        command.addAll(arguments);
        processes.add(new ProcessBuilder(command).directory(work.toFile()).redirectErrorStream(true).redirectOutput(work.resolve(name + ".out").toFile()).start());
        return processes.getLast();
    }

    /** Reads what the collection has left, because a busy node allocates megabytes before the next call arrives. */
    private static long liveBytes(MBeanServerConnection node) throws IOException {
        ManagementFactory.getPlatformMXBean(node, MemoryMXBean.class).gc();
        return ManagementFactory.newPlatformMXBeanProxy(node, "java.lang:type=MemoryPool,name=Tenured Gen", MemoryPoolMXBean.class).getCollectionUsage().getUsed();
    }

    private static InputStream open(int node, String path) throws IOException {
        return URI.create("http://127.0.0.1:" + (PORT + node - 1) + path).toURL().openStream();
    }

    private static String get(int node, String path) {
        try (InputStream in = open(node, path)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException notYet) {
            return "";
        }
    }

    private void pause() throws InterruptedException {
        if (System.nanoTime() - deadline > 0 || !processes.stream().allMatch(Process::isAlive)) {
            throw new IllegalStateException("a node has ended or is stuck; see " + work);
        }
        Thread.sleep(200);
    }

    private void report(String phase, LongSummaryStatistics bytes) {
        System.out.printf("%7d messages  %-18s mean %5.1f MB  max %5.1f MB  (%d samples)%n", messages, phase, bytes.getAverage() / 1e6, bytes.getMax() / 1e6, bytes.getCount());
    }
}
