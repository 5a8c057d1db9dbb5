/** Starts, signals and stops the child processes of {@code parley run} and {@code parley lock}. */
@NullMarked
package dev.parley.http.cli.shared.child;

import org.jspecify.annotations.NullMarked;
