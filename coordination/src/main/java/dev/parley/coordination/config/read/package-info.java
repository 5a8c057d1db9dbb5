/** Reads the configuration from one snapshot: which entry of a layer wins, and which earlier values a caller may see. */
@NullMarked
package dev.parley.coordination.config.read;

import org.jspecify.annotations.NullMarked;
