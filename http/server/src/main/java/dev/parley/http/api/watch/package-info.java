/** Watches: one feed for each kind of thing that can be watched, sent as a stream, over a socket or as a long poll. */
@NullMarked
package dev.parley.http.api.watch;

import org.jspecify.annotations.NullMarked;
