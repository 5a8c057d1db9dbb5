/**
 * Which nodes vote in the embedded ensemble. ZooKeeper knows its servers by number only, so each node that runs one describes it in a
 * znode below {@code <namespace>/ensemble/servers}. A change of the voters that is in progress is the ephemeral znode {@code <namespace>/ensemble/change}. An external ensemble has no such znodes.
 *
 * <p>A server id belongs to one node for good. A promoted node takes the id above all that have a record, and the founders create records
 * for the servers in their list that do not vote yet.
 *
 * <p><b>A change of the voters</b>, the nodes whose embedded ZooKeeper servers vote, is posted as an ephemeral znode by
 * {@code EnsembleAgent}. The node that runs ZooKeeper's leader submits a single ZooKeeper {@code reconfig} once
 * {@code ChangeStep} allows the change. {@code ReconfigurablePeer} stores both the proposed and the committed list of
 * voters before the ZooKeeper server acts on them. See also {@code docs/operating/voters.md}.
 */
@NullMarked
package dev.parley.coordination.zookeeper.voters;

import org.jspecify.annotations.NullMarked;
