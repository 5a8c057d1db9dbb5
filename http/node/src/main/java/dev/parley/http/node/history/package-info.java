/** What nodes tell each other about their histories, and the rule that decides which node stops when two histories meet. No I/O. */
@NullMarked
package dev.parley.http.node.history;

import org.jspecify.annotations.NullMarked;
