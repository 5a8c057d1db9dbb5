/** Responses that wait for changes: long polls and event streams. */
@NullMarked
package dev.parley.http.api.poll;

import org.jspecify.annotations.NullMarked;
