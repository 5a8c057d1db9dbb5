/** {@code parley bench}: the benchmark commands, and the local clusters that a comparison starts. */
@NullMarked
package dev.parley.http.cli.bench;

import org.jspecify.annotations.NullMarked;
