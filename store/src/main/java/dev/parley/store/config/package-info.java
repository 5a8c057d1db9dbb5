/** Rules and history of the configuration, read from any view. Pure, and the same on every node. */
@NullMarked
package dev.parley.store.config;

import org.jspecify.annotations.NullMarked;
