package dev.parley.coordination.process.host;

import dev.parley.coordination.process.ProcessHost.LogLine;
import dev.parley.store.disk.DiskMonitor;
import dev.parley.store.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lines of one process, in files named by the number of their first line: {@code <number> <Unix ms> <stream> <text>}. A
 * file of the configured size is followed by a new one, the oldest go. A disk that fails costs lines, never the process.
 * One thread.
 */
final class OutputFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OutputFiles.class);
    private static final String SUFFIX = ".log";

    private static final int NAME_CHARS_MAX = 150;

    private final OutputConfig config;
    private final Path directory;

    private OutputFiles(OutputConfig config, Path directory) {
        this.config = config;
        this.directory = directory;
    }

    static OutputFiles of(OutputConfig config, String process) {
        return new OutputFiles(config, config.directory().resolve(fileName(process)));
    }

    /** Readable as far as file systems allow; different for different processes. */
    static String fileName(String process) {
        var name = new StringBuilder();
        for (byte each : process.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = each >= 'a' && each <= 'z' || each >= '0' && each <= '9' || each == '-' || each == '_';
            name.append(plain ? Character.toString(each) : String.format("%%%02x", each));
        }
        return name.length() <= NAME_CHARS_MAX
                ? name.toString()
                : name.substring(0, NAME_CHARS_MAX) + "%" + Integer.toHexString(process.hashCode()) + "-"
                        + process.length();
    }

    /** Deletes the output of all processes but the given ones, which are looked up only if there is any output. */
    static void deleteAllBut(Path all, Supplier<Optional<Set<String>>> processes) {
        try (Stream<Path> found = Files.isDirectory(all) ? Files.list(all) : Stream.empty()) {
            Set<Path> unused = found.filter(Files::isDirectory).collect(Collectors.toCollection(HashSet::new));
            if (!unused.isEmpty()) {
                processes.get().ifPresent(names -> {
                    names.forEach(name -> unused.remove(all.resolve(fileName(name))));
                    unused.forEach(OutputFiles::delete);
                });
            }
        } catch (IOException | RuntimeException unreadable) {
            LOG.atWarn().setCause(unreadable).log("could not delete the output of removed processes");
        }
    }

    /** A node accepts a data directory that holds other files, so a directory with more than output may be somebody else's. */
    private static void delete(Path directory) {
        try (Stream<Path> found = Files.list(directory)) {
            List<Path> files = found.toList();
            if (files.stream().allMatch(OutputFiles::isOutput)) {
                for (Path file : files) {
                    Files.delete(file);
                }
                Files.delete(directory);
            }
        } catch (IOException failure) {
            LOG.atWarn().setCause(failure).log("could not delete old process output");
        }
    }

    /** 0 when there are none. */
    long lastNumber() {
        List<Path> files = files();
        for (Path file : files.reversed()) {
            List<LogLine> lines = read(file);
            if (!lines.isEmpty()) {
                return lines.getLast().number();
            }
            return firstNumber(file) - 1;
        }
        return 0;
    }

    void append(List<LogLine> lines) {
        try {
            DiskMonitor.callsAt(directory).write(() -> write(lines));
        } catch (IOException failure) {
            LOG.atWarn()
                    .setCause(failure)
                    .addKeyValue("directory", directory)
                    .log("could not write process output; some output is lost");
        }
    }

    private void write(List<LogLine> lines) throws IOException {
        PrivateFiles.createDirectories(directory);
        List<Path> files = files();
        Optional<Path> current =
                files.isEmpty() || isFull(files.getLast()) ? Optional.empty() : Optional.of(files.getLast());
        Path file = current.orElseGet(() -> fileFrom(lines.getFirst().number()));
        for (int from = 0; from < lines.size(); ) {
            if (Files.notExists(file)) {
                PrivateFiles.create(file);
            }
            var text = new StringBuilder(endOfTornLine(file));
            long room = config.fileBytes() - sizeOf(file);
            int to = from;
            do {
                text.append(format(lines.get(to++)));
            } while (to < lines.size() && text.length() < room);
            Files.write(file, text.toString().getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
            from = to;
            if (from < lines.size()) {
                file = fileFrom(lines.get(from).number());
            }
        }
        dropOldest();
    }

    private static String endOfTornLine(Path file) throws IOException {
        if (sizeOf(file) == 0) {
            return "";
        }
        try (var channel = Files.newByteChannel(file)) {
            var last = java.nio.ByteBuffer.allocate(1);
            channel.position(channel.size() - 1).read(last);
            return last.get(0) == '\n' ? "" : "\n";
        }
    }

    private boolean isFull(Path file) {
        return sizeOf(file) >= config.fileBytes();
    }

    private static long sizeOf(Path file) {
        try {
            return Files.size(file);
        } catch (IOException none) {
            return 0;
        }
    }

    private Path fileFrom(long number) {
        return directory.resolve(String.format("%019d%s", number, SUFFIX));
    }

    private static boolean isOutput(Path file) {
        return file.getFileName().toString().matches("\\d{19}\\.log");
    }

    private static long firstNumber(Path file) {
        String name = file.getFileName().toString();
        return Long.parseLong(name.substring(0, name.length() - SUFFIX.length()));
    }

    private void dropOldest() throws IOException {
        List<Path> files = files();
        for (Path file : files.subList(0, Math.max(0, files.size() - config.files()))) {
            Files.delete(file);
        }
    }

    /** Oldest first. */
    private List<Path> files() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(OutputFiles::isOutput).sorted().toList();
        } catch (IOException | UncheckedIOException unreadable) {
            LOG.atWarn().setCause(unreadable).log("could not read process output");
            return List.of();
        }
    }

    /** At most {@code count} lines, oldest first. */
    List<LogLine> newest(int count) {
        List<LogLine> lines = new ArrayList<>();
        for (Path file : files().reversed()) {
            if (lines.size() >= count) {
                break;
            }
            lines.addAll(0, read(file));
        }
        return List.copyOf(lines.subList(Math.max(0, lines.size() - count), lines.size()));
    }

    private static List<LogLine> read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .lines()
                    .map(OutputFiles::parse)
                    .flatMap(Optional::stream)
                    .toList();
        } catch (IOException unreadable) {
            LOG.atWarn().setCause(unreadable).log("could not read process output");
            return List.of();
        }
    }

    private static String format(LogLine line) {
        return line.number() + " " + line.atMillis() + " " + line.stream() + " " + line.text() + "\n";
    }

    /** Empty for a line that a crash has torn. */
    private static Optional<LogLine> parse(String line) {
        String[] parts = line.split(" ", 4);
        try {
            return parts.length < 4
                    ? Optional.empty()
                    : Optional.of(new LogLine(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2], parts[3]));
        } catch (NumberFormatException torn) {
            return Optional.empty();
        }
    }
}
