package dev.parley.http.api.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.api.signin.SignInCluster.Begun;
import dev.parley.http.api.signin.SignInCluster.Response;
import dev.parley.http.server.HttpReply;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages each input of a sign-in. The properties {@code fuzz.seed} and {@code fuzz.rounds} select other cases. */
@Tag("slow")
final class SignInFuzzTest {
    private static final long SEED = Long.getLong("fuzz.seed", 1);
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 80);
    private static final List<String> PIECES = List.of(
            "",
            "%",
            "%0d%0a",
            "%ff",
            "%00",
            "&",
            "=",
            ".",
            "+",
            "\"",
            "\\",
            "{",
            "ü",
            "//",
            "&code=2",
            "&iss=",
            "&error=%1b",
            "&callback=other",
            "[".repeat(3_000),
            "x".repeat(7_000));
    private static final List<Object> VALUES = Arrays.asList(
            null,
            "",
            " ",
            "\0",
            "@operator",
            "ü".repeat(200),
            "x".repeat(5_000),
            -1,
            1e300,
            Long.MAX_VALUE,
            true,
            List.of(),
            Arrays.asList(null, 1, List.of()),
            Map.of(),
            Map.of("groups", 1));
    private static final List<String> CLAIMS = List.of(
            "iss",
            "sub",
            "aud",
            "azp",
            "exp",
            "iat",
            "nbf",
            "nonce",
            "email",
            "email_verified",
            "groups",
            "_claim_names");

    @AutoClose
    private final SignInCluster cluster = new SignInCluster();

    private final Random random = new Random(SEED);
    private final Set<Integer> statuses = new TreeSet<>();

    @Test
    void aCallbackLeadsOnlyToTheConsole() {
        for (int round = 0; round < ROUNDS; round++) {
            HttpReply reply =
                    cluster.second.get("/v1/access/sign-in/corp/callback?" + damaged(damaged("code=1&state=2&iss=3")));
            check(reply, 302, 400, 414);
            reply.header("Location")
                    .ifPresent(location -> assertTrue(
                            location.matches("(\\.\\./){4}console/signin#callback=corp(&[\\w%&=.*+-]*)?"), location));
        }
        assertTrue(statuses.containsAll(Set.of(302, 400)), statuses::toString);
    }

    @Test
    void damagedRequestsStartNoSession() {
        Begun begun = cluster.begin();
        String response = cluster.authorize(begun.url(), claims -> {});
        for (int round = 0; round < ROUNDS; round++) {
            check(cluster.begin("corp", damaged("https://parley.example:8443/a")), 200, 400, 413);
            check(cluster.finish(damaged(begun.attempt()), response), 403);
            check(cluster.finish(begun.attempt(), damaged(response)), 400, 403);
        }
        assertEquals(201, cluster.finish(begun.attempt(), response).status());
    }

    @Test
    void noResponseOfTheTokenEndpointBreaksTheNode() {
        cluster.tokenEndpoint = claims -> switch (random.nextInt(8)) {
            case 0 ->
                new Response(
                        200, damaged(Response.of(cluster.provider.sign(claims)).body()));
            case 1 ->
                new Response(
                        pick(List.of(200, 302, 400, 401, 429, 500)),
                        "{\"%s\":%s,\"error_description\":%s}"
                                .formatted(
                                        pick(List.of("id_token", "error")),
                                        SignInCluster.json(pick(VALUES)),
                                        SignInCluster.json(pick(VALUES))));
            case 2 -> new Response(200, SignInCluster.json(pick(VALUES)));
            case 3 -> new Response(200, pick(PIECES).repeat(100));
            default -> {
                claims.put(pick(CLAIMS), pick(VALUES));
                yield Response.of(cluster.provider.sign(claims));
            }
        };
        for (int round = 0; round < 2 * ROUNDS; round++) {
            check(cluster.signIn(claims -> {}), 201, 403, 503);
        }
        assertEquals(Set.of(201, 403, 503), statuses);
    }

    @Test
    void noUserInfoResponseBreaksTheNodeOrSignsInAnotherSubject() {
        for (int round = 0; round < 2 * ROUNDS; round++) {
            Map<String, Object> claims =
                    cluster.provider.claims(random.nextInt(4) > 0 ? "ann-1" : "bob-2", cluster.millis.get());
            claims.putAll(Map.of("email", "ann@corp.example", "groups", List.of("/team")));
            claims.put(pick(CLAIMS), pick(VALUES));
            String body = random.nextBoolean() ? SignInCluster.json(claims) : cluster.provider.sign(claims);
            Response response =
                    switch (random.nextInt(8)) {
                        case 0, 1 -> new Response(200, damaged(body));
                        case 2 -> new Response(pick(List.of(201, 302, 400, 401, 403, 429, 500)), body);
                        case 3 ->
                            new Response(pick(List.of(200, 401)), pick(PIECES).repeat(100));
                        default -> new Response(200, body);
                    };
            cluster.offerUserInfo(() -> response);
            HttpReply reply = cluster.signIn(idToken -> idToken.keySet().removeAll(List.of("email", "groups")));
            if (response.status() == 200 && "ann-1".equals(claims.get("sub"))) {
                check(reply, 201, 403, 503);
            } else {
                check(reply, 403, 503);
            }
        }
        assertEquals(Set.of(201, 403, 503), statuses);
    }

    private void check(HttpReply reply, Integer... allowed) {
        statuses.add(reply.status());
        assertTrue(
                List.of(allowed).contains(reply.status()) && reply.bytes().length < 8_000,
                () -> "seed " + SEED + ": " + reply);
    }

    /** Replaces two to five characters. */
    private String damaged(String text) {
        int start = random.nextInt(text.length() - 1);
        return text.substring(0, start)
                + pick(PIECES)
                + text.substring(Math.min(text.length(), start + random.nextInt(2, 6)));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
