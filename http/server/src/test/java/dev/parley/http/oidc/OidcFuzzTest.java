package dev.parley.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.Base64URL;
import com.sun.net.httpserver.HttpExchange;
import dev.parley.coordination.outgoing.Egress;
import dev.parley.http.server.TestServer;
import dev.parley.store.access.IssuerSettings;
import dev.parley.store.data.Bytes;
import java.net.URI;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Damaged tokens, key sets and responses are either read or refused with a checked exception. {@code -Dfuzz.seed} selects other damage. */
@Timeout(300)
@Tag("slow")
final class OidcFuzzTest {
    private static final Pattern VALUE = Pattern.compile("(?<=\":)(\"[^\"]*\"|\\d+)");
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "-1",
            "0.5",
            "1e999",
            "9".repeat(400),
            "\"\"",
            "\"none\"",
            "\"HS256\"",
            "\"RSA\"",
            "\"OKP\"",
            "\"\\ud800\"",
            "\"\\u0000\"",
            "[]",
            "[null]",
            "[1,\"AA\"]",
            "{}",
            "{\"kty\":\"RSA\"}",
            "[".repeat(5_000) + "]".repeat(5_000),
            "\"" + "_".repeat(9_000) + "\"");
    private static final List<String> NAMES = List.of(
            "crit", "b64", "typ", "jwk", "jku", "x5c", "enc", "alg", "use", "key_ops", "oth", "nbf", "aud", "keys");

    private final SplittableRandom random = new SplittableRandom(Long.getLong("fuzz.seed", 1));
    private final TestProvider provider = new TestProvider();
    private final IssuerSettings settings = ProviderClientTest.settings(provider, "");

    @AfterEach
    void stop() {
        provider.close();
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String damage(String json) {
        MatchResult value = any(VALUE.matcher(json).results().toList());
        int position = random.nextInt(json.length());
        var text = new StringBuilder(json);
        return switch (random.nextInt(8)) {
            case 0 -> json.substring(0, position);
            case 1 -> text.insert(position, (char) random.nextInt(256)).toString();
            case 2 -> random.nextBoolean() ? any(VALUES) : json.replace("[", "[" + any(VALUES) + ",");
            case 3, 4 ->
                text.insert(value.end(), ",\"" + any(NAMES) + "\":" + any(VALUES))
                        .toString();
            default -> text.replace(value.start(), value.end(), any(VALUES)).toString();
        };
    }

    @Test
    void noAlteredTokenIsAccepted() throws ProviderFailure {
        KeySet keys = KeySet.parse(provider.keySet().getBytes(UTF_8));
        String genuine = provider.sign(provider.claims("a", 0));
        int verified = 0;
        for (int i = 0; i < 1_500; i++) {
            String[] parts = genuine.split("\\.");
            int part = random.nextInt(5) / 2;
            parts[part] = part == 2
                    ? parts[2].substring(random.nextInt(parts[2].length()))
                    : Base64URL.encode(damage(new Base64URL(parts[part]).decodeToString()))
                            .toString();
            String token = String.join(".", parts);
            try {
                Jwt jwt = Jwt.parse(token);
                jwt.checkLifetime(0);
                jwt.checkIssuedFor(settings);
                assertEquals(jwt.values("sub"), jwt.values("/sub"));
                assertEquals(token.equals(genuine), keys.signerOf(jwt).isPresent(), token);
                verified++;
            } catch (InvalidJwt refused) {
                assertTrue(refused.getMessage().length() < 200, token);
            }
        }
        assertTrue(verified > 100, "only " + verified + " tokens reached the signature check");
    }

    @Test
    void everyAcceptedKeySetCanBeStoredAndReadBack() {
        String rsa = "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"r\",\"e\":\"AQAB\",\"n\":\"" + "_".repeat(344) + "\"}]}";
        int accepted = 0;
        for (int i = 0; i < 2_000; i++) {
            String json = damage(random.nextBoolean() ? rsa : provider.keySet());
            try {
                Bytes stored = KeySet.parse(json.getBytes(UTF_8)).toBytes();
                assertEquals(stored, KeySet.ofStored(stored).toBytes(), json);
                accepted++;
            } catch (ProviderFailure refused) {
                assertTrue(refused.getMessage().length() < 200, json);
            }
        }
        assertTrue(accepted > 100, "only " + accepted + " key sets were accepted");
    }

    @Test
    void damagedResponsesYieldKeysOrAReason() {
        // Only the provider's own port is allowed, so a damaged URL cannot reach anything else.
        List<String> hosts = List.of(URI.create(provider.url()).getAuthority());
        int accepted = 0;
        try (var client = new ProviderClient(Egress.direct(TestServer::destinations), hosts, () -> 0)) {
            for (int i = 0; i < 120; i++) {
                serve(TestProvider.DISCOVERY, provider.discovery());
                serve("/keys", provider.keySet());
                try {
                    assertTrue(client.fetchKeys(settings).ids().size() <= 1);
                    accepted++;
                } catch (ProviderFailure refused) {
                    assertTrue(refused.getMessage().endsWith("."), refused::getMessage);
                }
            }
        }
        assertTrue(accepted > 10 && accepted < 110, accepted + " fetches succeeded");
    }

    private void serve(String path, String json) {
        String body = random.nextBoolean() ? json : damage(json);
        int status = random.nextInt(8) > 0 ? 200 : any(List.of(0, 301, 401, 407, 429, 500, 999));
        provider.handle(
                path, status == 0 ? HttpExchange::close : exchange -> TestProvider.respond(exchange, status, body));
    }
}
