package dev.parley.consistency.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds lines in the log files of a node. */
public final class LogSearch {
    private static final List<String> OLDEST_FIRST =
            List.of("parley.log.3", "parley.log.2", "parley.log.1", "parley.log");

    private LogSearch() {}

    /** Searches the log file in a data directory, and the files that it was rotated to. */
    static List<String> inDataDirectory(Path data, String text) {
        List<String> found = new ArrayList<>();
        OLDEST_FIRST.forEach(name -> found.addAll(inFile(data.resolve(name), text)));
        return found;
    }

    public static List<String> inFile(Path file, String text) {
        // A kill or a full disk can cut a character in two, which a UTF-8 decoder would refuse.
        try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(text)).toList();
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
