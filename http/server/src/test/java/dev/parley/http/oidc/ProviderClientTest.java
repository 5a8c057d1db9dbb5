package dev.parley.http.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.coordination.outgoing.Egress;
import dev.parley.coordination.tls.TestCertificate;
import dev.parley.http.server.TestServer;
import dev.parley.store.access.IssuerSettings;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ProviderClientTest {
    private final AtomicLong nanos = new AtomicLong();
    private final TestProvider provider = new TestProvider();
    private final ProviderClient client =
            new ProviderClient(Egress.direct(TestServer::destinations), List.of("127.0.0.1"), nanos::get);

    @AfterEach
    void stop() {
        client.close();
        provider.close();
    }

    static IssuerSettings settings(TestProvider provider, String caPem) {
        return new IssuerSettings(provider.url(), "parley", "", caPem, List.of(), "groups", "", List.of(), "");
    }

    private void assertFetchFails(String reason) {
        String message = assertThrows(ProviderFailure.class, () -> client.fetchKeys(settings(provider, "")))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void theDiscoveryDocumentCannotNameAnotherIssuerOrAnUnlistedHost() {
        String renamed = provider.discovery().replaceFirst("127.0.0.1", "localhost");
        provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 200, renamed));
        assertFetchFails("names the issuer");
        String moved = provider.discovery().replaceFirst("127.0.0.1(:\\d+/keys)", "localhost$1");
        provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 200, moved));
        assertFetchFails("hooks.hosts");
        assertEquals(2, provider.requests());
    }

    @Test
    void onlyLoopbackHostsMayUsePlainHttp() {
        assertTrue(Discovery.isSecure("HTTPS://id.example"));
        assertFalse(Discovery.isSecure("http://id.example"));
        assertFalse(Discovery.isSecure("http://127.0.0.1.example"));
    }

    @Test
    void redirectsEndlessBodiesAndSilenceAreFailures() {
        provider.handle("/keys", exchange -> {
            exchange.getResponseHeaders().set("Location", provider.url() + "/moved");
            TestProvider.respond(exchange, 302, "");
        });
        assertFetchFails("HTTP 302");
        provider.handle("/keys", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(new byte[8 << 10]);
            }
        });
        assertFetchFails("more than");
        provider.handle("/keys", exchange -> exchange.sendResponseHeaders(200, 10));
        assertFetchFails("no response within 5 s");
    }

    @Test
    void aFailedDiscoveryIsNotRepeatedAtOnce() {
        provider.handle(TestProvider.DISCOVERY, exchange -> TestProvider.respond(exchange, 500, ""));
        for (int second = 0; second < 10; second++) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            assertThrows(ProviderFailure.class, () -> client.discover(settings(provider, "")));
        }
        assertEquals(2, provider.requests());
    }

    @Test
    void aPrivateCaIsTrustedOnlyForItsIssuerAndTheCertifiedHost() throws Exception {
        TestCertificate ca = TestCertificate.root("ca", 2);
        try (TestProvider right = withCertificate(ca, "127.0.0.1");
                TestProvider misnamed = withCertificate(ca, "id.example")) {
            assertThrows(ProviderFailure.class, () -> client.fetchKeys(settings(misnamed, ca.pem())));
            assertEquals(1, client.fetchKeys(settings(right, ca.pem())).ids().size());
            assertThrows(ProviderFailure.class, () -> client.fetchKeys(settings(right, "")));
        }
    }

    private static TestProvider withCertificate(TestCertificate ca, String host) throws Exception {
        TestCertificate server = ca.issue("provider", TestCertificate.Usage.SERVER, 1, host);
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", server.keys().getPrivate(), new char[0], new Certificate[] {server.certificate()});
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return new TestProvider(Optional.of(context));
    }
}
