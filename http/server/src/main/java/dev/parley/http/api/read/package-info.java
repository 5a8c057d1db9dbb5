/** The state that a request reads: its consistency level, its revision, and a client's view during a roll-out. */
@NullMarked
package dev.parley.http.api.read;

import org.jspecify.annotations.NullMarked;
