/** The subcommands of {@code parley config} that read, change and compare entries and layers. */
@NullMarked
package dev.parley.http.cli.config;

import org.jspecify.annotations.NullMarked;
