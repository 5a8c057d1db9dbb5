/**
 * Reads the configuration from one snapshot: which permissions that takes, which entry of a layer wins, which earlier values a caller may
 * see, what a watch, an overview or a search shows, and whether two reads have the same values.
 */
@NullMarked
package dev.parley.coordination.config.read;

import org.jspecify.annotations.NullMarked;
