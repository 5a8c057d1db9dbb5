/** {@code parley status} and {@code events}: show the state of a cluster and its recent events. */
@NullMarked
package dev.parley.http.cli.status;

import org.jspecify.annotations.NullMarked;
