package dev.parley.http.etcd;

import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.cluster.NodeFacts;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.api.settings.EtcdCompatibility;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.message.RequestLimits;
import dev.parley.store.replica.Replica;
import java.nio.file.Path;

/**
 * What the calls know of the node that serves them.
 *
 * @param name its id
 * @param cluster the id of the cluster
 * @param watches says when the node stops
 * @param scratch directory for files that a call needs while it lasts
 * @param limits of what may be written
 * @param access says who calls, and what they may do
 */
public record EtcdNode(
        String name,
        String cluster,
        Replica replica,
        NodeFacts facts,
        Environment environment,
        WatcherRegistry watches,
        Path scratch,
        RequestLimits limits,
        AccessControl access,
        EtcdCompatibility options) {}
