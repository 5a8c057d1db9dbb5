/** The console: pages for browsers, which use the API as every client does. */
@NullMarked
package dev.parley.http.api.console;

import org.jspecify.annotations.NullMarked;
