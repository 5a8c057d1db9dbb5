package dev.parley.http.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.http.api.route.Route;
import dev.parley.http.message.ProblemType;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the reference with the routes and problems in the code. */
class ReferenceTest {
    private static final Pattern REQUEST = Pattern.compile("`(GET|HEAD|PUT|POST|DELETE|PATCH) (/[^` ?]*)[^`]*`");

    private static final Pattern PROBLEM = Pattern.compile("`([a-z]+(?:-[a-z]+)*)`");

    private static Path reference() {
        Path fromModule = Path.of("../..", "docs", "reference");
        return Files.isDirectory(fromModule) ? fromModule : Path.of("docs", "reference");
    }

    private static Set<String> documented() throws IOException {
        try (Stream<Path> pages = Files.list(reference())) {
            return pages.filter(page -> page.toString().endsWith(".md"))
                    .map(ReferenceTest::read)
                    .flatMap(text -> REQUEST.matcher(text).results())
                    .map(request -> request.group(1) + " " + request.group(2))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException failure) {
            throw new java.io.UncheckedIOException(failure);
        }
    }

    private static Set<String> routed() {
        List<Route> routes = TestServer.routes();
        return routes.stream()
                .filter(route -> !route.template().startsWith("/internal")) // not a part of the contract
                .flatMap(route -> route.handlers().keySet().stream()
                        .filter(method -> !method.equals("HEAD"))
                        .map(method -> method + " " + route.template()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyRouteIsInTheReferenceAndEveryRequestOfTheReferenceIsARoute() throws IOException {
        Set<String> documented = documented();
        documented.removeIf(request -> request.startsWith("HEAD "));
        assertFalse(documented.isEmpty());
        assertEquals(routed(), documented);
    }

    @Test
    void everyProblemIsInTheTableOfErrorsInItsPlace() {
        String page = read(reference().resolve("errors.md"));
        String table = page.substring(page.indexOf("| status | type | when |"), page.indexOf("## Web pages"));
        List<String> named = table.lines()
                .filter(line -> line.matches("\\| \\d{3} .*"))
                .flatMap(line -> PROBLEM.matcher(line.split("\\|")[2])
                        .results()
                        .map((MatchResult name) -> line.substring(2, 5) + " " + name.group(1)))
                .toList();
        List<String> known = Stream.of(ProblemType.values())
                .map(type -> type.status() + " " + type.typeName())
                .toList();
        assertEquals(known, named);
    }
}
