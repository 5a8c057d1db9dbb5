/**
 * Which nodes vote in the embedded ensemble. ZooKeeper knows its servers by number only, so each node that runs one describes it in a
 * znode below {@code <namespace>/ensemble/servers}. A change of the voters that is in progress is the ephemeral znode {@code <namespace>/ensemble/change}. An external ensemble has no such znodes.
 */
@NullMarked
package dev.parley.coordination.zookeeper.voters;

import org.jspecify.annotations.NullMarked;
