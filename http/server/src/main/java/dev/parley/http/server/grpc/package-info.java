/**
 * The transport of gRPC on Jetty's HTTP/2: connections, flow control, and the framing of messages. {@code GrpcHandler},
 * in the parent package, admits and authenticates each call, and then passes the call to etcd's API as a
 * {@code GrpcExchange}.
 */
@NullMarked
package dev.parley.http.server.grpc;

import org.jspecify.annotations.NullMarked;
