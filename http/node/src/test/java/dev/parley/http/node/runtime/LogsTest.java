package dev.parley.http.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Logging is configured once per process, so each case has its own JVM. */
@Tag("extended")
class LogsTest {
    public static void main(String[] arguments) {
        LoggerFactory.getLogger("org.apache.zookeeper.server.quorum.QuorumPeer").info("LEADING");
        LoggerFactory.getLogger("org.apache.zookeeper.server.quorum.LearnerHandler")
                .warn("******* GOODBYE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyASeparateZooKeeperLogsItsElectionsAndLostPeers(boolean separate) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dparley.zookeeper-only=" + separate,
                        "-cp",
                        System.getProperty("java.class.path"),
                        LogsTest.class.getName())
                .redirectErrorStream(true)
                .start();
        String log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), log);
        assertEquals(separate, log.contains("LEADING"), log);
        assertEquals(separate, log.contains("GOODBYE"), log);
    }
}
