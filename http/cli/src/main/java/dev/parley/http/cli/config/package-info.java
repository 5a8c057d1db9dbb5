/** {@code parley config}: reads, changes, compares and rolls out configuration. */
@NullMarked
package dev.parley.http.cli.config;

import org.jspecify.annotations.NullMarked;
