/**
 * Times a node's writes and fsyncs, so that the node notices a disk that has stopped responding. {@link
 * dev.parley.store.disk.DiskCalls} wraps each call, and {@link dev.parley.store.disk.DiskMonitor} collects the calls of one node by {@link
 * dev.parley.store.disk.FileKind}.
 */
@NullMarked
package dev.parley.store.disk;

import org.jspecify.annotations.NullMarked;
