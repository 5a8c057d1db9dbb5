/**
 * Which nodes vote in the embedded ensemble. ZooKeeper knows its servers by number only, so each node that runs one describes it in a
 * znode below {@code <namespace>/ensemble/servers}. An external ensemble has no such znodes.
 */
@NullMarked
package dev.parley.coordination.zookeeper.voters;

import org.jspecify.annotations.NullMarked;
