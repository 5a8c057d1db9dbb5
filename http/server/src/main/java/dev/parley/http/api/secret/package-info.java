/** Keeps the configuration's secrets confidential across edits and history, and reports which keys they need. */
@NullMarked
package dev.parley.http.api.secret;

import org.jspecify.annotations.NullMarked;
