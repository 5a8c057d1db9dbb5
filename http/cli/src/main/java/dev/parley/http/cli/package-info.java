/**
 * The entry point of the command line. Each subject has a package with its commands, and {@code shared} holds what they have in
 * common.
 */
@NullMarked
package dev.parley.http.cli;

import org.jspecify.annotations.NullMarked;
