import dev.parley.client.ClientSettings;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyWatch;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.WatchEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * An application of the Java client, which behaves like {@code parley lock} or {@code parley kv watch}. The suite compiles it against the build
 * under test, because no class of Parley may be on the suite's own class path.
 */
public final class JavaClientProgram {
    private JavaClientProgram() {}

    /** The arguments are {@code watch PREFIX REVISION}, {@code singleton NAME} or {@code lock NAME TTL WAIT JOURNAL HOLD}, with times in seconds. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        ClientSettings settings = ClientSettings.fromEnvironment();
        if (arguments[0].equals("watch")) {
            watch(ParleyClient.of(settings), arguments[1], Long.parseLong(arguments[2]));
            return;
        }
        if (arguments[0].equals("singleton")) {
            runSingleton(ParleyClient.of(settings), arguments[1]);
            return;
        }
        ParleyClient parley = ParleyClient.of(settings.withLockTtl(seconds(arguments[2])));
        try (HeldLock lock = parley.lock(arguments[1], seconds(arguments[3])).orElseThrow()) {
            work(lock, Path.of(arguments[4]), seconds(arguments[5]));
        }
    }

    private static void runSingleton(ParleyClient parley, String name) {
        var ended = new CompletableFuture<Void>();
        try (parley) {
            parley.singleton(name, term -> {
                System.out.println(term.token());
                try {
                    while (true) {
                        parley.keys().fencedBy(term).put(name, "working");
                        Thread.sleep(500);
                    }
                } catch (InterruptedException | RuntimeException failure) {
                    ended.completeExceptionally(failure);
                }
            });
            ended.join();
        }
    }

    private static Duration seconds(String text) {
        return Duration.ofSeconds(Long.parseLong(text));
    }

    private static void work(HeldLock lock, Path journal, Duration time) throws IOException, InterruptedException {
        System.out.println(lock.token());
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            if (!lock.isHeld()) {
                throw new IllegalStateException("the lock was lost");
            }
            Files.writeString(journal, lock.token() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Thread.sleep(200);
        }
    }

    private static void watch(ParleyClient parley, String prefix, long from) {
        try (KeyWatch watch = parley.keys().watch(Keys.withPrefix(prefix), from)) {
            for (WatchEvent event : watch) {
                if (!(event instanceof WatchEvent.Changed changed)) {
                    throw new IllegalStateException("the history was compacted");
                }
                for (KeyChange change : changed.changes()) {
                    String value = ((KeyChange.Stored) change).entry().value().text();
                    System.out.println("{\"mod_revision\":" + changed.revision() + ",\"value\":\"" + value + "\"}");
                }
            }
        }
    }
}
