package dev.parley.http.cli.config.files;

import dev.parley.http.cli.config.files.format.FileFormat;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.node.config.ConfigException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the bytes of files, pipes and imports, within one budget for the whole command. */
final class FileLoader implements SpringDocuments.Imports {
    static final Path STANDARD_INPUT = Path.of("-");

    private static final int TOTAL_BYTES_MAX = 4 * FileFormat.BYTES_MAX;
    private static final int FILES_MAX = 100_000;

    private final List<Path> arguments;
    private final InputStream standardInput;
    private long totalBytes;
    private int files;

    FileLoader(List<Path> arguments, InputStream standardInput) {
        this.arguments = arguments;
        this.standardInput = standardInput;
    }

    byte[] read(String name, Path file) throws IOException {
        if (++files > FILES_MAX) {
            throw new ConfigException(name + ": one command reads at most " + FILES_MAX + " files");
        }
        try (InputStream in = file.equals(STANDARD_INPUT) ? standardInput : Files.newInputStream(file)) {
            // One byte past the limit is enough for the parser to refuse the file.
            byte[] content = in.readNBytes(FileFormat.BYTES_MAX + 1);
            totalBytes += content.length;
            if (totalBytes > TOTAL_BYTES_MAX) {
                throw new ConfigException(name + ": with this file, the files are larger than "
                        + (TOTAL_BYTES_MAX >> 20) + " MiB in total");
            }
            return content;
        }
    }

    @Override
    public Optional<ConfigFile> load(ConfigFile importer, String location, FileFormat format) {
        try {
            Path file = importer.directory().resolve(location).normalize();
            if (!Files.isRegularFile(importer.path()) || !Files.isRegularFile(file)) {
                return Optional.empty();
            }
            if (!isBelowArguments(file.toRealPath())) {
                throw new ConfigException(importer.name() + ": spring.config.import names " + location
                        + ", which is outside the directories of the command's arguments");
            }
            String name = Path.of(importer.name())
                    .resolveSibling(location)
                    .normalize()
                    .toString();
            return Optional.of(new ConfigFile(
                    name,
                    file,
                    importer.stem(),
                    format,
                    importer.scope(),
                    read(name, file),
                    importer.expandsVariables()));
        } catch (InvalidPathException noFileName) {
            return Optional.empty();
        } catch (IOException unreadable) {
            throw new ConfigException(importer.name() + ": " + FileFailure.sentence(unreadable));
        }
    }

    /** A plan prints what it imports, so an import must not reach the other files of the machine that runs the pipeline. */
    private boolean isBelowArguments(Path file) throws IOException {
        for (Path argument : arguments) {
            if (Files.isDirectory(argument) && file.startsWith(argument.toRealPath())
                    || Files.isRegularFile(argument)
                            && file.startsWith(argument.toAbsolutePath()
                                    .resolveSibling(".")
                                    .toRealPath())) {
                return true;
            }
        }
        return false;
    }
}
