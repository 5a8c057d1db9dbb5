package dev.parley.coordination.gossip.group;

import dev.parley.store.data.Bytes;

/**
 * A member of a group, as it is shown.
 *
 * @param node through which it joined
 * @param data JSON that came with it; empty when there was none
 * @param joinedAtMillis wall clock of the node, for people
 * @param user whose member it is; empty when nobody said
 * @param ttlMillis how long its last renewal lasts; 0 if that is not known
 */
public record GroupMember(String member, String node, Bytes data, long joinedAtMillis, String user, int ttlMillis) {}
