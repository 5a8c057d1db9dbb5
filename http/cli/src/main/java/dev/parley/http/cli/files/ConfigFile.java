package dev.parley.http.cli.files;

import dev.parley.http.cli.files.format.FileFormat;

/** @param name without a directory; it must have the extension of a {@link FileFormat} */
public record ConfigFile(String name, byte[] content) {
    FileFormat format() {
        return FileFormat.of(name).orElseThrow();
    }

    /** The name without its extension. */
    String stem() {
        return name.substring(0, name.length() - format().extension().length());
    }
}
