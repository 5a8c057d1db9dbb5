package dev.parley.coordination.plugin;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of loading one extension from a plug-in's JAR.
 *
 * @param file the JAR, or the directory if it could not be listed
 * @param className empty if the failure concerns the whole file
 * @param error empty if the extension was loaded
 */
public record PluginStatus(Path file, Optional<String> className, Optional<String> error) {}
