/** {@code parley prove}: verifies the value of a key with a Merkle proof. */
@NullMarked
package dev.parley.http.cli.prove;

import org.jspecify.annotations.NullMarked;
