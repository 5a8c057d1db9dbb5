package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.edit.FileValue;
import dev.parley.http.cli.config.files.format.FileFormat;
import java.nio.file.Path;

/**
 * A file that has been loaded but not parsed.
 *
 * @param name what plans and messages call the file: its path below the directory that was searched
 * @param stem the file name without the part that names the format; empty for {@code .env} and for a pipe
 * @param expandsVariables whether the references in an env file are replaced
 */
public record ConfigFile(
        String name,
        Path path,
        String stem,
        FileFormat format,
        FileScope scope,
        byte[] content,
        boolean expandsVariables) {
    /** A file whose name alone decides its format and its layer. */
    public ConfigFile(String name, byte[] content) {
        this(
                name,
                Path.of(name),
                FileFormat.stemOf(name),
                FileFormat.of(name).orElseThrow(),
                FileScope.NONE,
                content,
                false);
    }

    FileValue.Origin origin() {
        return new FileValue.Origin(name, format.syntax());
    }

    ConfigFile expanded() {
        return new ConfigFile(name, path, stem, format, scope, content, true);
    }

    /** The order of the formats ranks two files only if their paths differ in nothing else. */
    boolean differsOnlyInFormat(ConfigFile other) {
        return format != other.format && stem.equals(other.stem) && directory().equals(other.directory());
    }

    Path directory() {
        return path.toAbsolutePath().resolve("..").normalize();
    }
}
