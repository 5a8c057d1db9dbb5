/** In which form a command prints what it found, and how it tells how far it is. */
@NullMarked
package dev.parley.http.cli.shared.output;

import org.jspecify.annotations.NullMarked;
