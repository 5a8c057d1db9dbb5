/** The processes of a node: which kinds there are, how its programs run, and what they may do. */
@NullMarked
package dev.parley.http.node.process;

import org.jspecify.annotations.NullMarked;
