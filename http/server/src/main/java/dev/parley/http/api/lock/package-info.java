/** Locks, semaphores, elections, and the guards that make their fences mandatory. */
@NullMarked
package dev.parley.http.api.lock;

import org.jspecify.annotations.NullMarked;
