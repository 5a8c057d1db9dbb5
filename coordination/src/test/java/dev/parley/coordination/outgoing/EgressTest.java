package dev.parley.coordination.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Decides routes, and connects to nothing. */
final class EgressTest {
    private static final Egress THROUGH_PROXY = new Egress(
            Optional.of(() -> new AddressRule(
                    Set.of(new InetSocketAddress("192.0.2.7", 443)),
                    Set.of(),
                    List.of(Network.parse("10.1.0.0/16").orElseThrow()),
                    true)),
            OutgoingProxy.parse("127.0.0.1:3128", List.of()),
            TrustedCas.OF_JAVA);

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1,hooks.networks",
        "127.0.0.1.,hooks.networks",
        "0.0.0.0,hooks.networks",
        "10.2.0.1,hooks.networks",
        "LocalHost.,hooks.networks",
        "app.localhost,hooks.networks",
        "localhost.localdomain,hooks.networks",
        "ip6-localhost,hooks.networks",
        "[::1],hooks.networks",
        "[::FFFF:7f00:1],hooks.networks",
        "[64:ff9b::10.2.0.1],hooks.networks",
        "169.254.1.1,link-local",
        "[fe80::1%25eth0],link-local",
        "192.0.2.7,node in this cluster",
        "2130706433,spelling",
        "0x7F000001,spelling",
        "0177.0.0.1,spelling",
        "127.1,spelling",
        "10.1.0.010,spelling"
    })
    void aForbiddenAddressStaysForbiddenThroughAProxy(String host, String cause) {
        var refusal = assertThrows(ConnectionFailure.class, () -> THROUGH_PROXY.route(new UrlHost(host, 443)));
        assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chat.invalid", "1password.invalid", "localhost.invalid", "10.1.0.1", "[2001:db8::1]"})
    void namesAreLeftToTheProxyWhoseOwnAddressIsAlwaysAllowed(String host) throws ConnectionFailure {
        assertEquals(List.of(new InetSocketAddress("127.0.0.1", 3128)), THROUGH_PROXY.route(new UrlHost(host, 443)));
    }

    @ParameterizedTest
    @CsvSource({
        "*,a.example,false",
        "corp.example,corp.example,false",
        "corp.example,a.b.CORP.example.,false",
        ".Corp.example,corp.example,false",
        "*.corp.example,chat.corp.example,false",
        "corp.example,notcorp.example,true",
        "corp.example,corp.example.org,true",
        "corp.example:443,corp.example,false",
        "corp.example:8443,corp.example,true",
        "10.0.0.0/8,10.9.9.9,false",
        "10.0.0.0/8,11.0.0.1,true",
        "10.0.0.0/8,10.example,true",
        "10.0.0.1:443,10.0.0.1,false",
        "10.*,10.9.9.9,false",
        "10.*,110.0.0.1,true",
        "10.*,10.example,true",
        "10.*:80,10.0.0.1,true",
        "192.168.*.*,192.168.0.1,false",
        "172.2*,172.20.0.1,false",
        "192.168.,192.168.0.1,false",
        "172.16/12,172.31.0.1,false",
        "172.16/12,172.32.0.1,true",
        "*corp.example,mycorp.example,false",
        "web-*.example,web-1.example,false",
        "web-*.example,db-1.example,true",
        "<local>,wiki,false",
        "<local>,wiki.example,true",
        "<local>,[fd00::1],true",
        "https://corp.example/,corp.example,false",
        "fd00::1,[fd00:0::1],false",
        "[fd00::1]:443,[fd00::1],false",
        "fd00::/8,[fd12::1],false",
        "other,localhost,false",
        "other,127.0.0.1,false"
    })
    void exceptionsHaveTheFormsOfNoProxy(String exception, String host, boolean isProxied) {
        List<ProxyBypass> exceptions = List.of(ProxyBypass.parse(exception).orElseThrow());
        OutgoingProxy proxy = OutgoingProxy.parse("gate:3128", exceptions).orElseThrow();
        assertEquals(isProxied, proxy.handles(new UrlHost(host, 443)));
    }

    @ParameterizedTest
    @CsvSource({"u:p,u:p", "u,u:", "corp%5Cu:a%40b+c,corp\\u:a@b+c", "u:p@s/s#100%,u:p@s/s#100%"})
    void credentialsMayBeEncodedOrNot(String written, String meant) {
        assertEquals(
                Optional.of("Basic " + Base64.getEncoder().encodeToString(meant.getBytes(UTF_8))),
                OutgoingProxy.parse("HTTP://" + written + "@my_gate:3128/", List.of())
                        .flatMap(OutgoingProxy::authorization));
    }
}
