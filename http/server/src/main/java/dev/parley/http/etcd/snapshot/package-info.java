/** The file that {@code etcdctl snapshot save} makes: a database of bbolt, and its checksum. */
@NullMarked
package dev.parley.http.etcd.snapshot;

import org.jspecify.annotations.NullMarked;
