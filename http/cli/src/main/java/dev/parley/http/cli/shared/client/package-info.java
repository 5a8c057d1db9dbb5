/** How commands ask a running node. */
@NullMarked
package dev.parley.http.cli.shared.client;

import org.jspecify.annotations.NullMarked;
