/** Keeps the causes of a node's failed connections for its log, its status and {@code parley doctor}. */
@NullMarked
package dev.parley.coordination.failure;

import org.jspecify.annotations.NullMarked;
