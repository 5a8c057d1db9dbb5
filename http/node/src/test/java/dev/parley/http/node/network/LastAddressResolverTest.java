package dev.parley.http.node.network;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LastAddressResolverTest {
    private final AtomicInteger lookups = new AtomicInteger();

    /** The address that the name service returns; an empty one for a name that it does not know. */
    private volatile CompletableFuture<String> answer = CompletableFuture.completedFuture("10.0.0.1");

    private final InetAddressResolver nameService = new InetAddressResolver() {
        @Override
        public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) throws UnknownHostException {
            lookups.incrementAndGet();
            String address = answer.join();
            if (address.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return Stream.of(InetAddress.getByName(address));
        }

        @Override
        public String lookupByAddress(byte[] address) throws UnknownHostException {
            throw new UnknownHostException();
        }
    };

    private static String resolve(InetAddressResolver resolver) throws UnknownHostException {
        return resolver.lookupByName("pod", LookupPolicy.of(LookupPolicy.IPV4))
                .findFirst()
                .orElseThrow()
                .getHostAddress();
    }

    @Test
    void aNewAddressAndAFailureReachTheNextCaller() throws UnknownHostException {
        var resolver = new LastAddressResolver(nameService, Duration.ofMinutes(1));
        assertEquals("10.0.0.1", resolve(resolver));
        answer = CompletableFuture.completedFuture("10.0.0.2");
        assertEquals("10.0.0.2", resolve(resolver));
        answer = CompletableFuture.completedFuture("");
        assertThrows(UnknownHostException.class, () -> resolve(resolver));
    }

    @Test
    void callersGetTheLastAddressWhileOneLookupHangs() throws UnknownHostException {
        var resolver = new LastAddressResolver(nameService, Duration.ofMillis(10));
        resolve(resolver);
        answer = new CompletableFuture<>();
        for (int caller = 0; caller < 100; caller++) {
            assertEquals("10.0.0.1", resolve(resolver));
        }
        await().until(() -> lookups.get() > 1);
        assertEquals(2, lookups.get());

        answer.complete("10.0.0.2");
        await().until(() -> resolve(resolver).equals("10.0.0.2"));
    }

    @Test
    void javaFindsTheResolver() {
        assertInstanceOf(
                LastAddressResolver.Provider.class,
                ServiceLoader.load(InetAddressResolverProvider.class)
                        .findFirst()
                        .orElseThrow());
    }
}
