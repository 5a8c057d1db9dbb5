package dev.parley.coordination.config.change;

import dev.parley.store.access.Need;
import dev.parley.store.data.Claimant;

/** The user who asks for a change, and the memory that the node grants the request. */
public interface Requester {
    /** Empty if nobody is named, which is possible only while access control is off. */
    String user();

    /** The user's claim to the reserves of this node's limits. */
    Claimant claimant();

    /** Tests a permission that only shapes the result. */
    boolean may(Need need);

    /** @throws RefusedChange if the user lacks the permission */
    void require(Need need);

    /** @throws RefusedChange if the node has too many large requests under way */
    void reserve(long heapBytes);

    void release(long heapBytes);
}
