/** Seals secrets before they reach the log, and opens them for voters and for readers who have the permission. */
@NullMarked
package dev.parley.coordination.secret;

import org.jspecify.annotations.NullMarked;
