/** {@code parley process}: manages the processes that the cluster runs. */
@NullMarked
package dev.parley.http.cli.process;

import org.jspecify.annotations.NullMarked;
