/** The network of the machine on which a node runs: its addresses, its free ports, and the resolution of host names. */
@NullMarked
package dev.parley.http.node.network;

import org.jspecify.annotations.NullMarked;
