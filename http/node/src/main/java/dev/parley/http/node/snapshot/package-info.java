/** How a node that the log cannot help any more copies another node's tables. */
@NullMarked
package dev.parley.http.node.snapshot;

import org.jspecify.annotations.NullMarked;
