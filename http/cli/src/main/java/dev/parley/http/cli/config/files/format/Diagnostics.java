package dev.parley.http.cli.config.files.format;

import dev.parley.http.node.config.ConfigException;
import java.util.function.Consumer;

/** Words errors and warnings so that they name their file, and their line where it is known. Lines count from 1. */
public record Diagnostics(String file, Consumer<String> warnings, Consumer<Conversion> conversions) {
    public Diagnostics(String file, Consumer<String> warnings) {
        this(file, warnings, unused -> {});
    }

    Diagnostics withoutWarnings() {
        return new Diagnostics(file, unused -> {}, conversions);
    }

    public ConfigException error(String cause) {
        return new ConfigException(file + ": " + cause);
    }

    ConfigException error(int line, String cause) {
        return new ConfigException(file + ", line " + line + ": " + cause);
    }

    public void warn(String cause) {
        warnings.accept(file + ": " + cause);
    }

    void warn(int line, String cause) {
        warnings.accept(file + ", line " + line + ": " + cause);
    }
}
