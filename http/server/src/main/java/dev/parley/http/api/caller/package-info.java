/** The user behind a request: permissions, limits, and the author of a write. */
@NullMarked
package dev.parley.http.api.caller;

import org.jspecify.annotations.NullMarked;
