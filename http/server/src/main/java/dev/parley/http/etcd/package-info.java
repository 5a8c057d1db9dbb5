/** The API of etcd v3 on this store: one service, which clients reach as JSON and by gRPC. */
@NullMarked
package dev.parley.http.etcd;

import org.jspecify.annotations.NullMarked;
