package dev.parley.http.node.config;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;

/** Finds the directory from which a node loads plug-ins. */
final class PluginSettings {
    private PluginSettings() {}

    static Optional<Path> directory(ConfigSources sources) {
        return sources.text(Setting.PLUGINS_DIRECTORY).map(Path::of).or(PluginSettings::installed);
    }

    /** The archive, the Debian package and the image all have {@code plugins} next to {@code lib/parley.jar}'s directory. */
    private static Optional<Path> installed() {
        return Optional.ofNullable(PluginSettings.class.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .filter(url -> url.getProtocol().equals("file") && url.getPath().endsWith("/lib/parley.jar"))
                .map(url -> Path.of(URI.create(url.toString()).resolve("../plugins")))
                .filter(Files::isDirectory);
    }
}
