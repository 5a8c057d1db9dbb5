/** The decisions behind a plan: which entries a promotion or a new value changes, and what to warn of. Nothing here does I/O. */
@NullMarked
package dev.parley.http.plan;

import org.jspecify.annotations.NullMarked;
