/** What the command line says of itself: help, and completion for shells. */
@NullMarked
package dev.parley.http.cli.help;

import org.jspecify.annotations.NullMarked;
