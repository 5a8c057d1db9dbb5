/** Turns the files, standard input and request bodies that users hand in into text, and finds what a mistyped name meant. */
@NullMarked
package dev.parley.coordination.text;

import org.jspecify.annotations.NullMarked;
