/** What the process was started with: its words, its environment and its standard streams. */
@NullMarked
package dev.parley.http.cli.shared.terminal;

import org.jspecify.annotations.NullMarked;
