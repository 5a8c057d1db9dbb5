/** The subcommands of {@code parley lease}, and the renewal of a lease on behalf of other commands. */
@NullMarked
package dev.parley.http.cli.lease;

import org.jspecify.annotations.NullMarked;
