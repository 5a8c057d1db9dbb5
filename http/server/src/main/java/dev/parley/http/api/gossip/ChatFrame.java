package dev.parley.http.api.gossip;

import dev.parley.http.api.caller.WriteHeaders;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.chat.ChatMessage;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Texts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a client sends over a WebSocket: a JSON object, which may be the body of a post over HTTP, or plain text.
 *
 * @param user empty for the user of the connection
 */
record ChatFrame(String text, Optional<String> user, Optional<String> clientId, Optional<String> idempotencyKey) {
    private static final int CLIENT_ID_CHARS_MAX = 128;

    /**
     * The start of a frame that a program meant as JSON: an object, also with single quotes or without any, in a list, or encoded twice,
     * and what JavaScript sends for an object that was not encoded at all. People's texts such as {@code {smile}} do not match.
     */
    private static final Pattern MEANT_AS_JSON = Pattern.compile(
            "[\\s\\uFEFF]*+(?:(?:\\[\\s*+|\")?\\{\\s*+(?:\\\\?[\"']|(?:type|text|user|client_id)\\s*+[:=]|}?\\s*+$)|\\[object Object]$)");

    private static final String HOW =
            " Send {\"text\":\"hello\"}. To post JSON as a message, put it into the field text as a string.";

    /** @throws Problem if the frame looks like JSON, and is not a message */
    static ChatFrame read(String frame) {
        if (!MEANT_AS_JSON.matcher(frame).lookingAt()) {
            return new ChatFrame(frame, Optional.empty(), Optional.empty(), Optional.empty());
        }
        JsonObject body = object(frame);
        if (!body.text("type").orElse("message").equals("message")) {
            throw Problem.field("/type", "The type of a chat frame must be \"message\".");
        }
        if (!body.has("text")) {
            throw Problem.field("/text", "The frame has no field text." + HOW);
        }
        body.only(List.of("type", "text", "user", "client_id", "idempotency_key"));
        Optional<String> user = body.text("user");
        user.flatMap(ChatMessage::ruleBrokenByUser).ifPresent(rule -> {
            throw Problem.field("/user", rule);
        });
        Optional<String> clientId = body.text("client_id");
        if (clientId.filter(id -> id.length() > CLIENT_ID_CHARS_MAX).isPresent()) {
            throw Problem.field("/client_id", "client_id must be at most " + CLIENT_ID_CHARS_MAX + " characters long.");
        }
        Optional<String> key = body.text("idempotency_key");
        if (key.isPresent() && !Texts.isPrintableAscii(key.get(), WriteHeaders.IDEMPOTENCY_KEY_CHARS_MAX)) {
            throw Problem.field(
                    "/idempotency_key",
                    "idempotency_key must be 1 to " + WriteHeaders.IDEMPOTENCY_KEY_CHARS_MAX
                            + " printable ASCII characters.");
        }
        return new ChatFrame(body.requiredText("text"), user, clientId, key);
    }

    private static JsonObject object(String frame) {
        try {
            return JsonObject.parse(Bytes.utf8(frame));
        } catch (Problem problem) {
            throw problem.type() == ProblemType.MALFORMED_JSON
                    ? Problem.of(
                            ProblemType.MALFORMED_JSON,
                            "The frame looks like JSON, but is not a valid JSON object." + HOW)
                    : problem;
        }
    }
}
