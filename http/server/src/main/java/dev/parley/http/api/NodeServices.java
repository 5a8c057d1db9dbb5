package dev.parley.http.api;

import dev.parley.coordination.config.HealthQueries;
import dev.parley.coordination.health.StatusBoard;
import dev.parley.coordination.hook.HookCaller;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.cluster.peer.InternalAnswers;
import dev.parley.http.api.gossip.GossipServices;
import dev.parley.http.api.maintenance.Checkpoints;
import dev.parley.http.api.process.ProcessService;
import dev.parley.http.api.settings.Environment;
import dev.parley.store.replica.Replica;

/**
 * Everything of a node that requests can reach.
 *
 * @param replica the agreed state
 * @param facts what is known of the node beside its replica
 * @param internal answers to the other nodes of the cluster
 * @param gossip what the nodes share without agreement: links, groups, channels, chat
 * @param checkpoints the durable state as files
 * @param board which parts of the node work, and its events
 * @param processes the processes that run here
 * @param healthQueries evaluates the health queries of roll-outs
 * @param egress where and how this node may connect for its users
 * @param hooks calls the receiver of a hook
 * @param environment clocks and ids
 */
public record NodeServices(
        Replica replica,
        NodeFacts facts,
        InternalAnswers internal,
        GossipServices gossip,
        Checkpoints checkpoints,
        StatusBoard board,
        ProcessService processes,
        HealthQueries healthQueries,
        Egress egress,
        HookCaller hooks,
        Environment environment) {}
