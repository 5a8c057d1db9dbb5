package dev.parley.http.node.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the directory from which a node loads plug-ins. */
final class PluginSettings {
    private PluginSettings() {}

    static Optional<Path> directory(ConfigSources sources) {
        return sources.text(Setting.PLUGINS_DIRECTORY).map(Path::of).or(PluginSettings::installed);
    }

    /**
     * The archive, the Debian package and the image all have {@code plugins} next to the directory of {@code lib/parley.jar}. A class's code
     * source cannot locate that jar, because the JVM's start-up cache keeps the path at which the package was built.
     */
    private static Optional<Path> installed() {
        return Optional.of(Path.of(System.getProperty("java.class.path")).toAbsolutePath())
                .filter(jar -> jar.endsWith("lib/parley.jar"))
                .map(Path::getParent)
                .map(lib -> lib.resolveSibling("plugins"))
                .filter(Files::isDirectory);
    }
}
