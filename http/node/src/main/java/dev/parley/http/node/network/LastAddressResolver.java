package dev.parley.http.node.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;

/**
 * Limits the wait for a name service that hangs. If a name has been resolved before and its new lookup is slow, the caller gets the last
 * addresses while the lookup continues in the background. Elections look up their peers, and cannot wait for the resolver's own timeout.
 */
public final class LastAddressResolver implements InetAddressResolver {
    private static final Duration WAIT_MAX = Duration.ofMillis(200);

    private static final int NAMES_MAX = 256;

    private final InetAddressResolver system;
    private final Duration waitMax;
    private final Map<Query, KnownName> known = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Query, KnownName> eldest) {
            return size() > NAMES_MAX;
        }
    });

    private record Query(String host, int characteristics) {}

    /** Java finds this class through {@code META-INF/services}. */
    public static final class Provider extends InetAddressResolverProvider {
        @Override
        public InetAddressResolver get(Configuration configuration) {
            return new LastAddressResolver(configuration.builtinResolver(), WAIT_MAX);
        }

        @Override
        public String name() {
            return "parley";
        }
    }

    LastAddressResolver(InetAddressResolver system, Duration waitMax) {
        this.system = system;
        this.waitMax = waitMax;
    }

    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
        var query = new Query(host, policy.characteristics());
        KnownName name = known.get(query);
        if (name != null) {
            return name.addresses().stream();
        }
        List<InetAddress> addresses = system.lookupByName(host, policy).toList();
        known.putIfAbsent(query, new KnownName(host, policy, addresses));
        return addresses.stream();
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
        return system.lookupByAddress(address);
    }

    private final class KnownName {
        private final String host;
        private final LookupPolicy policy;
        private volatile List<InetAddress> last;
        private volatile boolean isLookingUp;

        /** Completes when the running lookup ends or has taken too long, so only its first callers wait. */
        private CompletableFuture<Boolean> waited = CompletableFuture.completedFuture(true);

        KnownName(String host, LookupPolicy policy, List<InetAddress> first) {
            this.host = host;
            this.policy = policy;
            this.last = first;
        }

        List<InetAddress> addresses() throws UnknownHostException {
            if (!refresh().join()) {
                throw new UnknownHostException(host);
            }
            return last;
        }

        /** The result is false if the name service has reported a failure in time. */
        private synchronized CompletableFuture<Boolean> refresh() {
            if (!isLookingUp) {
                isLookingUp = true;
                var result = new CompletableFuture<Boolean>();
                waited = result.completeOnTimeout(true, waitMax.toNanos(), TimeUnit.NANOSECONDS);
                // A lookup blocks in native code, where a virtual thread would keep its carrier.
                Thread.ofPlatform().daemon().name("name-lookup").start(() -> result.complete(lookUp()));
            }
            return waited;
        }

        private boolean lookUp() {
            try {
                last = system.lookupByName(host, policy).toList();
                return true;
            } catch (UnknownHostException failure) {
                return false;
            } finally {
                isLookingUp = false;
            }
        }
    }
}
