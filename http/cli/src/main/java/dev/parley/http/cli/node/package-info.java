/** {@code parley dev}, {@code cluster} and {@code node}: the commands that run nodes. */
@NullMarked
package dev.parley.http.cli.node;

import org.jspecify.annotations.NullMarked;
