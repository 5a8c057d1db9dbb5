/** {@code parley kv}: reads, writes and watches keys. */
@NullMarked
package dev.parley.http.cli.kv;

import org.jspecify.annotations.NullMarked;
