/**
 * The defence against foreign web pages in a user's browser. {@code Cors} decides which origins may send requests, and
 * {@code HostNames} prevents DNS rebinding by deciding under which names clients may address the node.
 */
@NullMarked
package dev.parley.http.server.origin;

import org.jspecify.annotations.NullMarked;
