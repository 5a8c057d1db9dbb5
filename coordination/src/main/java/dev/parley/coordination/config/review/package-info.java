/** Checks reviews before they are opened or approved, and finds out how far they have come and whether their effect has changed. */
@NullMarked
package dev.parley.coordination.config.review;

import org.jspecify.annotations.NullMarked;
