/**
 * The HTTP server: connections, limits, and the way of a request to its resource. Only this package and its package
 * {@code grpc} use Jetty's server.
 *
 * <p>{@code GrpcHandler} and {@code GrpcProgress} are here because gRPC shares its connections, its admission and its
 * client certificates with HTTP/1.1.
 */
@NullMarked
package dev.parley.http.server;

import org.jspecify.annotations.NullMarked;
