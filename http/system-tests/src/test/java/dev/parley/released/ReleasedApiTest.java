package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.released.ReleasedApiReplay.Routes;
import dev.parley.released.ReleasedApiStory.Paragraph;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds this build to what the released one answers. The stories in src/test/resources/released/api have the requests and the
 * answers; the README there says how to read them.
 */
@Tag("extended")
final class ReleasedApiTest {
    private static final Path STORIES = Path.of("src", "test", "resources", "released", "api");
    private static final Path REFERENCE = Path.of("../..", "docs", "reference");

    /** Each folder is replayed on a node of its own, because its last story drains the node. */
    private static final List<Path> FOLDERS = Stream.concat(
                    Stream.of(STORIES),
                    Recordings.WITH_INTERFACES.stream().skip(1).map(STORIES::resolve))
            .toList();

    /** An operation in the OpenAPI description. */
    private static final Pattern OPERATION = Pattern.compile("(?m)^  ([A-Z]+ /\\S*):$");

    /** How the reference names a request: as code in a written page, or as a heading of the generated page. */
    private static final Pattern REQUEST = Pattern.compile("(?:`|### )((?:GET|PUT|POST|DELETE|PATCH) /[^`\\s?]*)");

    private static final List<String> DIFFERENCES = new ArrayList<>();
    private static final Set<String> ANSWERED = new TreeSet<>();
    private static final Set<String> SERVED = new TreeSet<>();

    @BeforeAll
    static void replay(@TempDir Path directory) throws IOException {
        for (Path folder : FOLDERS) {
            if (Recordings.releaseToRecord().filter(folder::endsWith).isPresent()) {
                List<String> released =
                        ReleasedApiNode.released(folder.getFileName().toString());
                record(answers(released, folder, directory), answers(released, folder, directory));
            }
            answers(ReleasedApiNode.today(), folder, directory).forEach(ReleasedApiTest::compare);
        }
    }

    @Test
    void everyAnswerIsAsItWasReleased() {
        assertEquals("", String.join("\n", DIFFERENCES));
    }

    /** The list comes from the release itself, so routes that were added since then need no story yet. */
    @Test
    void everyReleasedOperationIsInAStory() throws IOException {
        Set<String> released = OPERATION
                .matcher(releasedOperations())
                .results()
                .map(operation -> operation.group(1))
                .collect(Collectors.toSet());
        assertTrue(released.contains("PUT /v1/kv/<key>"), "the description was not understood");
        assertEquals(Set.of(), without(released, ANSWERED), "released, but in no story");
    }

    private static String releasedOperations() throws IOException {
        String file = Recordings.WITH_INTERFACES.getLast() + ":http/server/src/main/resources/openapi/operations.yaml";
        Process git = new ProcessBuilder("git", "show", file)
                .redirectErrorStream(true)
                .start();
        String output = git.inputReader(StandardCharsets.UTF_8).lines().collect(Collectors.joining("\n"));
        assertEquals(0, git.onExit().join().exitValue(), output);
        return output;
    }

    @Test
    void everyRequestOfAStoryIsInTheReference() throws IOException {
        Set<String> documented;
        try (Stream<Path> pages = Files.list(REFERENCE)) {
            documented = pages.filter(page -> page.toString().endsWith(".md"))
                    .flatMap(page -> REQUEST.matcher(read(page)).results())
                    .map(request -> request.group(1).replace('{', '<').replace('}', '>'))
                    .collect(Collectors.toSet());
        }
        assertEquals(Set.of(), without(SERVED, documented), "in a story, but not in the reference");
    }

    private static Set<String> without(Set<String> all, Set<String> known) {
        return all.stream().filter(each -> !known.contains(each)).collect(Collectors.toSet());
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void compare(ReleasedApiStory story, Map<Paragraph, ReleasedApiAnswer> answers) {
        answers.forEach((paragraph, answer) -> {
            List<String> released = paragraph.behind('<');
            List<String> found = released.isEmpty()
                    ? List.of("no answer is recorded")
                    : ReleasedApiAnswer.parse(released).differences(answer);
            if (!found.isEmpty()) {
                DIFFERENCES.add(story.nameOf(paragraph) + "\n    " + String.join("\n    ", found));
            }
        });
    }

    /** Writes what two fresh nodes answer alike. */
    private static void record(
            Map<ReleasedApiStory, Map<Paragraph, ReleasedApiAnswer>> first,
            Map<ReleasedApiStory, Map<Paragraph, ReleasedApiAnswer>> second)
            throws IOException {
        for (ReleasedApiStory story : first.keySet()) {
            story.write(paragraph -> {
                ReleasedApiAnswer one = first.get(story).get(paragraph);
                ReleasedApiAnswer other = second.get(story).get(paragraph);
                if (one == null) {
                    return paragraph;
                }
                if (one.isBroken() || one.status() != other.status()) {
                    DIFFERENCES.add(story.nameOf(paragraph) + "\n    not recorded, two fresh nodes answer "
                            + one.write() + " and " + other.write());
                    return paragraph;
                }
                List<String> former = paragraph.behind('<');
                ReleasedApiAnswer answer = one.inCommon(other);
                return paragraph.answered(
                        (former.isEmpty() ? answer : answer.markedAs(ReleasedApiAnswer.parse(former))).write());
            });
        }
    }

    /** What a fresh node of a program answers, story by story. */
    private static Map<ReleasedApiStory, Map<Paragraph, ReleasedApiAnswer>> answers(
            List<String> program, Path folder, Path directory) throws IOException {
        Map<ReleasedApiStory, Map<Paragraph, ReleasedApiAnswer>> answers = new LinkedHashMap<>();
        try (var services = new ReleasedServices(0);
                var node = ReleasedApiNode.start(
                        program, Files.createTempDirectory(directory, "node"), settings(folder, services));
                var replay = new ReleasedApiReplay(node, services)) {
            for (ReleasedApiStory story : stories(folder)) {
                answers.put(story, replay.tell(story));
            }
            Routes routes = replay.routes();
            ANSWERED.addAll(routes.answered());
            SERVED.addAll(routes.served());
        }
        return answers;
    }

    /** Older stories keep the settings with which they were recorded, because Prometheus adds a component to {@code /v1/system}. */
    private static List<String> settings(Path folder, ReleasedServices services) {
        if (FOLDERS.indexOf(folder) < FOLDERS.indexOf(STORIES.resolve("d2b292a0"))) {
            return List.of("--hooks.hosts=127.0.0.1:9");
        }
        return List.of(
                "--hooks.hosts=" + services.host(),
                "--hooks.networks=127.0.0.0/8",
                "--processes.callback-hosts=" + services.host(),
                "--prometheus.url=" + services.url());
    }

    private static List<ReleasedApiStory> stories(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .map(ReleasedApiStory::read)
                    .sorted(Comparator.comparingLong(ReleasedApiStory::begin))
                    .toList();
        }
    }
}
