package dev.parley.consistency.maintenance;

import dev.parley.consistency.cluster.Machine;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.StatusOr;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets gRPC balance over a list of addresses, which it otherwise gets only from DNS. */
final class FixedAddresses extends NameResolverProvider {
    private static final String SCHEME = "fixed";

    static {
        NameResolverRegistry.getDefaultRegistry().register(new FixedAddresses());
    }

    /** Returns the target of a channel to these nodes. */
    static String target(List<Machine> nodes) {
        return nodes.stream()
                .map(node -> node.url().getAuthority())
                .collect(Collectors.joining(",", SCHEME + ":///", ""));
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
        List<URI> nodes = Stream.of(target.getPath().substring(1).split(","))
                .map(node -> URI.create("//" + node))
                .toList();
        List<EquivalentAddressGroup> addresses = nodes.stream()
                .map(node -> new EquivalentAddressGroup(new InetSocketAddress(node.getHost(), node.getPort())))
                .toList();
        return new NameResolver() {
            @Override
            public String getServiceAuthority() {
                return nodes.getFirst().getAuthority();
            }

            @Override
            public void start(Listener2 listener) {
                listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(addresses))
                        .build());
            }

            @Override
            public void shutdown() {
                // The resolver holds no resources.
            }
        };
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 0;
    }
}
