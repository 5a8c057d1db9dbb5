/**
 * An application's configuration as pure functions: which layers it has, how they merge, and the forms in which programs read the result.
 * Nodes and the command line share this code, so that both merge and render identically.
 */
@NullMarked
package dev.parley.coordination.config.layer;

import org.jspecify.annotations.NullMarked;
