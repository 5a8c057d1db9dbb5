package dev.parley.http.api.cluster.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerResponseTest {
    private static final String SECRET = "0123456789abcdef";

    private static PeerResponse identify(int status, byte[] body) {
        return PeerResponse.identify(status, body, PeerResponse.withFields("cluster", "follows_log"), SECRET);
    }

    private static String quote(int status, byte[] body) {
        return assertInstanceOf(PeerResponse.Foreign.class, identify(status, body))
                .quote();
    }

    @Test
    void aNodeIsRecognizedByItsContentAndByItsProblem() {
        String firstRelease =
                "{\"cluster\":\"c\",\"follows_log\":false,\"brings_data\":false,\"zookeeper_empty\":true}";
        assertInstanceOf(PeerResponse.Content.class, identify(200, firstRelease.getBytes(UTF_8)));

        byte[] refusal = Problem.of(ProblemType.WRONG_SECRET, "No.")
                .answer("r", "n2", false)
                .body();
        assertEquals(new PeerResponse.NodeProblem(403, "No."), identify(403, refusal));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | RBAC: access denied                     | HTTP 403 "RBAC: access denied"
            403 | {"type":"about:blank","status":403}     | HTTP 403 "{"type":"about:blank","status":403}"
            200 | {}                                      | HTTP 200 "{}"
            200 | null                                    | HTTP 200 "null"
            200 | ''                                      | HTTP 200 without a body
            200 | {"cluster":"mesh"}                      | HTTP 200 "{"cluster":"mesh"}"
            502 | {"cluster":"c","follows_log":true}      | HTTP 502 "{"cluster":"c","follows_log":true}"
            403 | bad key 0123456789abcdef                | HTTP 403 with a body that repeats the request's headers
            200 | parley-cluster-secret: 01234&#53;6789ab | HTTP 200 with a body that repeats the request's headers
            """)
    void anythingElseIsQuotedWithoutTheSecret(int status, String body, String expected) {
        assertEquals(expected, quote(status, body.getBytes(UTF_8)));
    }

    @Test
    void aQuoteIsOneShortLineWhateverTheBodyIs() {
        var random = new Random(1);
        for (int round = 0; round < 500; round++) {
            byte[] body = new byte[random.nextInt(2_000)];
            random.nextBytes(body);

            String quote = quote(403, body);

            assertTrue(quote.length() < 140, quote);
            assertFalse(quote.chars().anyMatch(Character::isISOControl), quote);
        }
    }
}
