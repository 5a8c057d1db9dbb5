package dev.parley.http.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of an audit log. The client package reads them too, and lacks the libraries that their writer needs. */
final class AuditDirectory {
    static final int COUNT_MAX = 10;
    static final String CURRENT = "audit.log";

    private static final Pattern FULL = Pattern.compile("audit-\\d{6}\\.log");

    private AuditDirectory() {}

    /** The files of a directory, oldest first. */
    static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>(fullFiles(directory));
        Path current = directory.resolve(CURRENT);
        if (Files.exists(current)) {
            files.add(current);
        }
        return files;
    }

    static List<Path> fullFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(
                            file -> FULL.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }
}
