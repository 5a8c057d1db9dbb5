/** The HTTP server: connections, limits, and the way of a request to its resource. Only this package uses Jetty's server. */
@NullMarked
package dev.parley.http.server;

import org.jspecify.annotations.NullMarked;
