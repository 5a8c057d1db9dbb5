/** ZooKeeper inside this process: one server, or this node's member of an ensemble. */
@NullMarked
package dev.parley.coordination.zookeeper.server;

import org.jspecify.annotations.NullMarked;
