package dev.parley.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the links of Markdown pages to files and headings. Links with a scheme, such as https, are ignored. */
final class MarkdownLinks {
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)]*))?\\)");

    private MarkdownLinks() {}

    static List<Path> pagesBelow(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    /** Returns the files that a page links to. */
    static Set<Path> targets(Path page) {
        return links(page).stream().map(link -> target(page, link)).collect(Collectors.toSet());
    }

    /** Fails unless every link of the pages leads to an existing file below the root, and to an existing heading. */
    static void assertAllResolve(Path root, List<Path> pages) {
        List<String> dead = new ArrayList<>();
        Map<Path, Set<String>> anchors = new HashMap<>();
        int links = 0;
        for (Path page : pages) {
            for (MatchResult link : links(page)) {
                links++;
                Path target = target(page, link);
                if (!target.startsWith(root)
                        || !Files.exists(target)
                        || (link.group(2) != null
                                && !anchors.computeIfAbsent(target, MarkdownLinks::anchors)
                                        .contains(link.group(2)))) {
                    dead.add(root.relativize(page) + ": " + link.group());
                }
            }
        }
        assertTrue(links > 100, "the manual was not found below " + root);
        assertEquals(List.of(), dead);
    }

    private static List<MatchResult> links(Path page) {
        return LINK.matcher(read(page)).results().toList();
    }

    private static Path target(Path page, MatchResult link) {
        return link.group(1).isEmpty()
                ? page
                : page.resolveSibling(link.group(1)).normalize();
    }

    /** Returns the anchors that GitHub gives the headings of a page. */
    private static Set<String> anchors(Path page) {
        return read(page)
                .lines()
                .filter(line -> line.startsWith("#"))
                .map(heading -> heading.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
