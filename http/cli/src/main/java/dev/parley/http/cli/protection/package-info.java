/** The commands for protected environments: protections, freezes and reviews. */
@NullMarked
package dev.parley.http.cli.protection;

import org.jspecify.annotations.NullMarked;
