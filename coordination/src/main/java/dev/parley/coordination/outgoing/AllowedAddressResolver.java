package dev.parley.coordination.outgoing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.jetty.util.Promise;
import org.eclipse.jetty.util.SocketAddressResolver;

/** Gives the HTTP client only those addresses of a host that the current {@link AddressRule} allows. */
record AllowedAddressResolver(Supplier<AddressRule> rule) implements SocketAddressResolver {
    @Override
    public void resolve(String host, int port, Map<String, Object> context, Promise<List<InetSocketAddress>> promise) {
        // A lookup cannot be interrupted, so it must not run on the thread that keeps the timeout.
        Thread.ofVirtual().name("outgoing-lookup").start(() -> {
            try {
                promise.succeeded(allowed(host, port));
            } catch (IOException | RuntimeException failure) {
                promise.failed(failure);
            }
        });
    }

    /** @throws IOException if no address is allowed */
    private List<InetSocketAddress> allowed(String host, int port) throws IOException {
        AddressRule current = rule.get();
        List<InetSocketAddress> allowed = new ArrayList<>();
        String lastRefusal = "";
        for (InetAddress address : InetAddress.getAllByName(host)) {
            Optional<String> refusal = current.refusal(address, port);
            if (refusal.isEmpty()) {
                allowed.add(new InetSocketAddress(address, port));
            } else {
                lastRefusal = address.getHostAddress() + ":" + port + " " + refusal.get();
            }
        }
        if (allowed.isEmpty()) {
            throw new IOException(lastRefusal);
        }
        return allowed;
    }
}
