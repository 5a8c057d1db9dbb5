package dev.parley.http.api.cluster.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.http.message.ProblemType;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * A response from a peer's address, by its author. A proxy, a service mesh or the next owner of the address can send any status, so a
 * status alone is no evidence about the peer.
 *
 * <p>The body identifies a node, because a proxy may remove headers that it does not know. Every release sends its problems with the same
 * prefix in {@code type}, and each caller names fields that every release sends when it succeeds.
 */
public sealed interface PeerResponse {

    /** A node has served the request. */
    record Content(JsonNode json) implements PeerResponse {}

    /** A node has refused the request, or has failed. */
    record NodeProblem(int status, String detail) implements PeerResponse {}

    /**
     * Something other than a node has responded, which says as little about the peer as silence does.
     *
     * @param quote the status and the beginning of the body, safe for logs and terminals
     */
    record Foreign(String quote) implements PeerResponse {
        private static final ObjectMapper JSON = JsonMapper.builder(
                        JsonLimits.factory().build())
                .configureForJackson2()
                .build();
        private static final int QUOTED_CHARS_MAX = 120;
        private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Z}]+");

        private static Foreign of(int status, String body, String secret) {
            // Some error pages repeat the request's headers, perhaps with the secret escaped beyond recognition.
            boolean repeatsSecret = body.contains(secret)
                    || body.toLowerCase(Locale.ROOT).contains(InternalAnswers.SECRET_HEADER.toLowerCase(Locale.ROOT));
            if (repeatsSecret) {
                return new Foreign("HTTP " + status + " with a body that repeats the request's headers");
            }
            String beginning = body.substring(0, Math.min(body.length(), QUOTED_CHARS_MAX));
            String line = UNPRINTABLE.matcher(beginning).replaceAll(" ").strip();
            String rest = body.length() > QUOTED_CHARS_MAX ? "..." : "";
            return new Foreign("HTTP " + status + (body.isEmpty() ? " without a body" : " \"" + line + rest + "\""));
        }
    }

    /**
     * @param isContent whether a body is what a node sends when it serves this request
     * @param secret as it was sent in {@link InternalAnswers#SECRET_HEADER}; it is never quoted
     */
    static PeerResponse identify(int status, byte[] body, Predicate<JsonNode> isContent, String secret) {
        JsonNode json = parse(body);
        if (status / 100 == 2 && isContent.test(json)) {
            return new Content(json);
        }
        if (status >= 400 && json.path("type").asString("").startsWith(ProblemType.URN)) {
            return new NodeProblem(status, json.path("detail").asString(""));
        }
        return Foreign.of(status, new String(body, UTF_8), secret);
    }

    /** Recognizes a JSON object that has all of these fields. */
    static Predicate<JsonNode> withFields(String... names) {
        return json -> Stream.of(names).allMatch(json::hasNonNull);
    }

    private static JsonNode parse(byte[] body) {
        try {
            return Foreign.JSON.readTree(body);
        } catch (JacksonException notJson) {
            return MissingNode.getInstance();
        }
    }
}
