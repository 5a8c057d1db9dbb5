package dev.parley.coordination.gossip.group;

/**
 * A member of a group, and the user to whom it belongs.
 *
 * @param identity see {@link dev.parley.store.view.Ownership#identity}
 */
public record OwnedMember(String group, String member, String identity) {}
