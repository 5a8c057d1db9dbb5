package dev.parley.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.fixture.KvClient;
import dev.parley.stories.ScriptRunner.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what scripts rely on: the permissions that suffice for a command, its exit code, and what it prints into a pipe. */
@Tag("extended")
@Tag("shift-1")
final class CommandStoryTest {
    private static final Path SCRIPT = Path.of("src/test/resources/stories/commands.txt");

    @Test
    void everyCommandBehavesAsInTheStory(@TempDir Path home) throws IOException {
        var differences = new StringBuilder();
        try (var services = new FakeServices(0);
                var node = StoryNode.start(
                        home, List.of("--hooks.hosts=" + services.host(), "--hooks.networks=127.0.0.0/8"));
                var client = new KvClient()) {
            Files.writeString(home.resolve("jwks.json"), services.keys());
            var runner = new ScriptRunner(
                    client,
                    node.port(),
                    Files.createTempFile(home, "user", ".access"),
                    Map.of("services", services.url(), "home", home.toString()));
            runner.prepare();
            for (ScriptStep step : ScriptStep.read(SCRIPT)) {
                Answer answer = runner.execute(step);
                if (!step.matches(answer)) {
                    differences.append("\n%s:%d\n%s\nbut got: exit %d\n%s%s"
                            .formatted(
                                    SCRIPT,
                                    step.lineNumber(),
                                    String.join("\n", step.lines()),
                                    answer.exitCode(),
                                    answer.out(),
                                    answer.err()));
                }
            }
        }
        assertEquals("", differences.toString());
    }
}
