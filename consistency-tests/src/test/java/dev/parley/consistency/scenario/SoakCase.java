package dev.parley.consistency.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.cluster.NodeBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Some rounds of a soak, on real nodes.
 *
 * @param rate operations a second of all clients together
 */
record SoakCase(Soak soak, int rounds, int rate) {
    /** As many as clients of the suite begin. Two cores do not do more beside other tests. */
    static final int RATE = 120;

    private static final int LOG_LINES = 10;
    private static final int LOG_LINE_CHARS = 300;
    private static final Path JAR = Path.of("../http/target/parley.jar").toAbsolutePath();
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    @Override
    public String toString() {
        return soak.name();
    }

    void mustBeValid(Path directory) throws InterruptedException {
        assertTrue(Files.isRegularFile(JAR), "package the module http/cli first");
        List<String> told = new ArrayList<>();
        Soak.Result result =
                soak.run(NodeBuild.right(JAVA, JAR), directory.resolve("soak"), rounds, rate, 1, told::add);
        assertEquals(
                Validity.VALID,
                result.answer(),
                () -> result.remark() + " " + told + endOfLogs(directory.resolve("soak")));
        assertEquals(rounds, result.shown());
        assertTrue(result.acknowledged() >= 40, "too little was written");
    }

    /** JUnit deletes the directory of a failed soak, so the failure message is the only place where the nodes' logs survive. */
    static String endOfLogs(Path report) {
        StringBuilder text = new StringBuilder();
        try (var logs = Files.newDirectoryStream(report, "*.log")) {
            for (Path log : logs) {
                List<String> lines = Files.readAllLines(log);
                text.append("\n-- ").append(log.getFileName());
                for (String line : lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())) {
                    text.append('\n').append(line, 0, Math.min(line.length(), LOG_LINE_CHARS));
                }
            }
        } catch (IOException unreadable) {
            text.append("\nthe logs cannot be read: ").append(unreadable);
        }
        return text.toString();
    }
}
