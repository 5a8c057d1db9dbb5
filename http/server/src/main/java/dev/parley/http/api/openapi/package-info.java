/** The description of the API for programs: what the routes say, and what the files in {@code openapi} add to it. */
@NullMarked
package dev.parley.http.api.openapi;

import org.jspecify.annotations.NullMarked;
