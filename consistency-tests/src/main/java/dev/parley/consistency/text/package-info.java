/** Turns the files that users hand in into text. */
@NullMarked
package dev.parley.consistency.text;

import org.jspecify.annotations.NullMarked;
