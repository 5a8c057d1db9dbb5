package dev.parley.http.api.gossip;

import dev.parley.coordination.gossip.Mesh;
import dev.parley.coordination.gossip.channel.Channels;
import dev.parley.coordination.gossip.chat.Chat;
import dev.parley.coordination.gossip.group.Groups;

/** The gossiped plane of this node, as far as requests reach it. */
public record GossipServices(Mesh mesh, Groups groups, Channels channels, Chat chat) {}
