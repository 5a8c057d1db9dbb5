/** Accounts for the memory that buffers share. */
@NullMarked
package dev.parley.store.memory;

import org.jspecify.annotations.NullMarked;
