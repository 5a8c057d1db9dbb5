package dev.parley.http.cli.files;

import dev.parley.http.cli.console.FileFailure;
import dev.parley.http.cli.files.format.FileFormat;
import dev.parley.http.node.config.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Loads the files that a command line names, directly or by their directory. */
final class FileFinder {
    private static final int TOTAL_BYTES_MAX = 4 * FileFormat.BYTES_MAX;

    private final List<ConfigFile> files = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private long totalBytes;

    /** @throws ConfigException when a file is missing or unreadable */
    FileFinder(List<Path> arguments) {
        try {
            for (Path argument : arguments) {
                if (Files.isDirectory(argument)) {
                    addDirectory(argument);
                } else if (Files.exists(argument)) {
                    add(argument);
                } else {
                    throw new NoSuchFileException(argument.toString());
                }
            }
        } catch (IOException unreadable) {
            throw new ConfigException(FileFailure.sentence(unreadable));
        }
    }

    List<ConfigFile> files() {
        return files;
    }

    /** The names of the files that were not read. */
    List<String> skipped() {
        return skipped;
    }

    /** Hidden files, such as {@code .gitlab-ci.yml} or a developer's own {@code .env}, are read only when they are named. */
    private void addDirectory(Path directory) throws IOException {
        try (Stream<Path> listing = Files.list(directory)) {
            for (Path file :
                    listing.filter(path -> !Files.isDirectory(path)).sorted().toList()) {
                if (name(file).startsWith(".")) {
                    skipped.add(name(file));
                } else {
                    add(file);
                }
            }
        }
    }

    private void add(Path file) throws IOException {
        if (FileFormat.of(name(file)).isEmpty()) {
            skipped.add(name(file));
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            // One byte past the limit is enough for the parser to refuse the file.
            byte[] content = in.readNBytes(FileFormat.BYTES_MAX + 1);
            totalBytes += content.length;
            if (totalBytes > TOTAL_BYTES_MAX) {
                throw new ConfigException("the files are larger than " + (TOTAL_BYTES_MAX >> 20) + " MiB in total");
            }
            files.add(new ConfigFile(name(file), content));
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
