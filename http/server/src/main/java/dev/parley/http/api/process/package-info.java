/** Processes and singletons: what shall run, what does, and what it writes. */
@NullMarked
package dev.parley.http.api.process;

import org.jspecify.annotations.NullMarked;
