package dev.parley.http.node.network;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.store.FreshJvm;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java reads the settings of its cache once, so the lookups run in a new JVM, where a file replaces the name service. */
@Tag("extended")
final class NameServiceTest {
    private static final String HOSTS = "hosts";

    @Test
    void newAddressesAreFoundAfterASecondAndALostNameKeepsItsAddress(@TempDir Path directory) throws Exception {
        FreshJvm.run(directory, List.of("-Djdk.net.hosts.file=" + HOSTS), NameServiceTest.class);
    }

    public static void main(String[] arguments) throws Exception {
        NameService.configure();
        NameService.retryUnknownNamesSoon();
        Files.write(Path.of(HOSTS), List.of("127.0.0.1 moved.test", "127.0.0.2 lost.test"));
        assertEquals("127.0.0.1", addressOf("moved.test"));
        assertEquals("127.0.0.2", addressOf("lost.test"));
        assertThrows(UnknownHostException.class, () -> addressOf("new.test"));

        Files.write(Path.of(HOSTS), List.of("127.0.0.3 moved.test", "127.0.0.4 new.test"));
        // The expiry is what is tested. Java's own times are ten seconds and more, and a longer pause does no harm.
        Thread.sleep(1_200);

        assertAll(
                () -> assertEquals("127.0.0.3", addressOf("moved.test")),
                () -> assertEquals("127.0.0.2", addressOf("lost.test")),
                () -> assertEquals("127.0.0.4", addressOf("new.test")));
    }

    private static String addressOf(String name) throws UnknownHostException {
        return InetAddress.getAllByName(name)[0].getHostAddress();
    }
}
