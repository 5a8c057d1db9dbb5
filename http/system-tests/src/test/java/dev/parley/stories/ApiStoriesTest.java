package dev.parley.stories;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.stories.ApiStory.Paragraph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sends the requests of each story to a node, and compares the responses. The README beside the stories describes their format. */
@Tag("extended")
final class ApiStoriesTest {
    private static final Path STORIES = Path.of("src/test/resources/stories/api");

    /** These stories expect no Prometheus, which adds a component to {@code /v1/system}. */
    private static final Set<String> WITHOUT_SERVICES = Set.of("core", "access", "applications");

    static List<String> folders() throws IOException {
        try (Stream<Path> folders = Files.list(STORIES)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Each folder gets a node of its own, because a story may enforce access control or drain the node. */
    @ParameterizedTest
    @MethodSource("folders")
    void everyResponseIsAsInTheStory(String folder, @TempDir Path directory) throws IOException {
        List<String> differences = new ArrayList<>();
        try (var services = new FakeServices(0);
                var node = StoryNode.start(directory, settings(folder, services));
                var replay = new StoryReplay(node, services)) {
            for (ApiStory story : stories(STORIES.resolve(folder))) {
                replay.tell(story).forEach((paragraph, answer) -> differences(paragraph, answer)
                        .forEach(difference -> differences.add(story.nameOf(paragraph) + "\n    " + difference)));
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    private static List<String> differences(Paragraph paragraph, StoryAnswer answer) {
        List<String> expected = paragraph.behind('<');
        return expected.isEmpty()
                ? List.of("the story lacks the response:\n" + String.join("\n", answer.write()))
                : StoryAnswer.parse(expected).differences(answer);
    }

    private static List<String> settings(String folder, FakeServices services) {
        if (WITHOUT_SERVICES.contains(folder)) {
            return List.of("--hooks.hosts=127.0.0.1:9");
        }
        return List.of(
                "--hooks.hosts=" + services.host(),
                "--hooks.networks=127.0.0.0/8",
                "--processes.callback-hosts=" + services.host(),
                "--prometheus.url=" + services.url());
    }

    private static List<ApiStory> stories(Path folder) throws IOException {
        List<ApiStory> stories = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                stories.add(ApiStory.read(file));
            }
        }
        stories.sort(Comparator.comparingLong(ApiStory::begin));
        return stories;
    }
}
