package dev.parley.http.node.process;

import java.nio.file.Path;

/**
 * Where a node keeps what belongs to its processes.
 *
 * @param data all of the node's data
 * @param output what instances say
 * @param access the tokens of programs that run as the node's own user
 */
public record ProcessDirectories(Path data, Path output, Path access) {}
