/** What a node takes from the process it runs in: clocks, signals, logs, and the order of closing. */
@NullMarked
package dev.parley.http.node.runtime;

import org.jspecify.annotations.NullMarked;
