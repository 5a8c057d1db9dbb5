package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the sources of all modules so that somebody new finds a place by its name. */
class SourceLayoutTest {
    private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();

    private static List<Path> sources() {
        return Stream.of(
                        "store",
                        "coordination",
                        "http/server",
                        "http/node",
                        "http/cli",
                        "http/client",
                        "http/spring-boot-starter",
                        "consistency-tests")
                .map(module -> REPOSITORY.resolve(module).resolve("src/main/java"))
                .flatMap(SourceLayoutTest::filesBelow)
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
    }

    private static Stream<Path> filesBelow(Path directory) {
        try {
            return Files.walk(directory).filter(Files::isRegularFile);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Map<String, List<String>> grouped(Function<Path, Path> by) {
        return sources().stream()
                .collect(Collectors.groupingBy(
                        file -> by.apply(file).toString(),
                        TreeMap::new,
                        Collectors.mapping(file -> REPOSITORY.relativize(file).toString(), Collectors.toList())));
    }

    @Test
    void noTwoClassesHaveOneName() {
        Map<String, List<String>> names = grouped(Path::getFileName);
        assertTrue(names.size() > 100, "the sources were not found below " + REPOSITORY);
        names.remove("package-info.java");
        names.remove("Main.java"); // both programs begin in one
        names.values().removeIf(files -> files.size() == 1);
        assertEquals(Map.of(), names);
    }

    @Test
    void everyLinkOfTheManualLeadsSomewhere() {
        Stream<Path> readmes = Stream.of("", "store", "coordination", "http", "consistency-tests", ".ci")
                .map(directory -> REPOSITORY.resolve(directory).resolve("README.md"));
        List<Path> pages = Stream.concat(readmes, filesBelow(REPOSITORY.resolve("docs")))
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
        MarkdownLinks.assertAllResolve(REPOSITORY, pages);
    }

    @Test
    void theIndexLinksToEveryPageOfTheManual() throws IOException {
        Path index = REPOSITORY.resolve("docs/README.md");
        Set<Path> linked = MarkdownLinks.targets(index);
        assertEquals(
                List.of(),
                MarkdownLinks.pagesBelow(index.getParent()).stream()
                        .filter(page -> !page.equals(index) && !linked.contains(page))
                        .toList());
    }
}
