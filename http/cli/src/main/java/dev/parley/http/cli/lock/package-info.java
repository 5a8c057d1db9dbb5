/** {@code parley lock}, {@code locks} and {@code election}. An election is a lock whose holder publishes a value. */
@NullMarked
package dev.parley.http.cli.lock;

import org.jspecify.annotations.NullMarked;
