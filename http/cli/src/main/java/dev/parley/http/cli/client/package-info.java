/** How commands ask a running node. */
@NullMarked
package dev.parley.http.cli.client;

import org.jspecify.annotations.NullMarked;
