/** The subcommands of {@code parley kv} that work on many keys or on the history. */
@NullMarked
package dev.parley.http.cli.keys;

import org.jspecify.annotations.NullMarked;
