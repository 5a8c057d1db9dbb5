package dev.parley.http.cli.run;

import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The last stable configuration, stored as the node answered it, so that it is still usable when the options of {@code run} change. A
 * cache that cannot be read or written is a warning, and never keeps the program from running.
 */
final class ConfigCacheFile {
    private final Path file;
    private final Consumer<String> log;

    private ConfigCacheFile(Path file, Consumer<String> log) {
        this.file = file;
        this.log = log;
    }

    /** Creates the directory if it is missing. The file's name leaves out the client, since a container's host name changes. */
    static ConfigCacheFile in(Path directory, RunOptions options, Consumer<String> log) {
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException failure) {
            log.accept("cannot create the cache directory: " + FileFailure.sentence(failure));
        }
        String name = options.application() + "@" + String.join(",", options.profiles()) + ".json";
        return new ConfigCacheFile(directory.resolve(name), log);
    }

    Optional<ProgramConfig> load(Function<String, ProgramConfig> parser) {
        try {
            return Optional.of(parser.apply(Files.readString(file)));
        } catch (NoSuchFileException firstStart) {
            return Optional.empty();
        } catch (IOException | CommandFailure unusable) {
            log.accept("ignoring the cache " + file + ", which is damaged or unreadable");
            return Optional.empty();
        }
    }

    /** The rejections that the previous process could not deliver. */
    JsonNode loadRejections() {
        try {
            return Endpoint.JSON.readTree(Files.readString(rejectionsFile()));
        } catch (NoSuchFileException none) {
            return MissingNode.getInstance();
        } catch (IOException | JacksonException unusable) {
            log.accept("ignoring " + rejectionsFile() + ", which is damaged or unreadable");
            return MissingNode.getInstance();
        }
    }

    void saveRejections(JsonNode rejections) {
        try {
            if (rejections.isEmpty()) {
                Files.deleteIfExists(rejectionsFile());
            } else {
                AtomicFiles.replace(rejectionsFile(), rejections.toString());
            }
        } catch (IOException failure) {
            log.accept("the cache cannot be written: " + FileFailure.sentence(failure));
        }
    }

    private Path rejectionsFile() {
        return file.resolveSibling(file.getFileName() + ".rejected");
    }

    void save(ProgramConfig config) {
        try {
            AtomicFiles.replace(file, config.answer());
        } catch (IOException failure) {
            log.accept("the cache cannot be written: " + FileFailure.sentence(failure));
        }
    }
}
