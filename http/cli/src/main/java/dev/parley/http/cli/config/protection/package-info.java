/** The commands for protected environments: protections, freezes and reviews. */
@NullMarked
package dev.parley.http.cli.config.protection;

import org.jspecify.annotations.NullMarked;
