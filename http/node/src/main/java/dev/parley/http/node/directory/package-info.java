/** The data directory of a node: its lock, what a node keeps there over restarts, and what is done to it offline. */
@NullMarked
package dev.parley.http.node.directory;

import org.jspecify.annotations.NullMarked;
