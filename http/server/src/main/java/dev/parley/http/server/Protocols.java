package dev.parley.http.server;

import dev.parley.http.api.NodeServices;
import dev.parley.http.api.Routes;
import dev.parley.http.api.access.AccessControl;
import dev.parley.http.api.cluster.metrics.Meters;
import dev.parley.http.api.openapi.OpenApiResource;
import dev.parley.http.api.rollout.CensusLoop;
import dev.parley.http.api.route.Protocol;
import dev.parley.http.api.route.Route;
import dev.parley.http.api.settings.HttpConfig;
import dev.parley.http.api.spring.SpringResource;
import dev.parley.http.api.watch.WatcherRegistry;
import dev.parley.http.etcd.EtcdApi;
import dev.parley.http.etcd.EtcdNode;
import dev.parley.http.etcd.GatewayResource;
import dev.parley.http.message.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The protocols that a node speaks. This is the only place that lists them.
 *
 * @param routes of all protocols, and of their OpenAPI document
 * @param etcd the calls that both etcd's JSON gateway and gRPC serve
 */
record Protocols(List<Protocol> all, List<Route> routes, EtcdApi etcd, AccessControl access, CensusLoop censusLoop) {
    static Protocols of(
            HttpConfig config, NodeServices node, WatcherRegistry watches, Meters meters, AccessControl access) {
        Routes parley = new Routes(config, node, watches, meters, access);
        EtcdApi etcd = etcd(config, node, watches, access);
        List<Protocol> all = List.of(
                parley,
                new SpringResource(parley.applications(), config.staleSpringReads()),
                new GatewayResource(etcd));
        List<Route> routes = new ArrayList<>();
        all.forEach(protocol -> routes.addAll(protocol.routes()));
        routes.addAll(new OpenApiResource(config.version(), config.tls().isPresent(), List.copyOf(routes)).routes());
        return new Protocols(all, List.copyOf(routes), etcd, access, parley.censusLoop());
    }

    static EtcdApi etcd(HttpConfig config, NodeServices node, WatcherRegistry watches, AccessControl access) {
        return new EtcdApi(new EtcdNode(
                config.node(),
                config.cluster(),
                node.replica(),
                node.facts(),
                node.environment(),
                watches,
                node.checkpoints().scratch(),
                config.limits(),
                access,
                config.etcd()));
    }

    /** The credentials of a request, in the syntax of the {@code Authorization} header. */
    Optional<String> credentials(Request request) {
        Optional<String> header = request.firstHeader("Authorization");
        for (Protocol protocol : all) {
            Optional<String> own = protocol.credentials(request);
            // A migrated service often still sends the login of its former server in addition to its token.
            if (own.isPresent() && header.map(access::isForeignLogin).orElse(true)) {
                return own;
            }
        }
        return header;
    }
}
