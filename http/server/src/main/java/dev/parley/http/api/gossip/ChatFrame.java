package dev.parley.http.api.gossip;

import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Problem;
import dev.parley.http.message.ProblemType;
import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.Optional;

/** What a client says: a JSON object with {@code type}, or anything else, which is then the text itself. */
record ChatFrame(String text, Optional<String> clientId) {
    private static final int CLIENT_ID_CHARS_MAX = 128;

    /** @throws Problem when it is an object with a type, and not a message */
    static ChatFrame read(String frame) {
        Optional<JsonObject> object = object(frame).filter(body -> body.has("type"));
        if (object.isEmpty()) {
            return new ChatFrame(frame, Optional.empty());
        }
        JsonObject body = object.get();
        if (!body.requiredText("type").equals("message")) {
            throw Problem.field("/type", "The type of a chat frame must be \"message\".");
        }
        body.only(List.of("type", "text", "client_id"));
        Optional<String> clientId = body.text("client_id");
        if (clientId.filter(id -> id.length() > CLIENT_ID_CHARS_MAX).isPresent()) {
            throw Problem.field("/client_id", "client_id must be at most " + CLIENT_ID_CHARS_MAX + " characters long.");
        }
        return new ChatFrame(body.requiredText("text"), clientId);
    }

    private static Optional<JsonObject> object(String frame) {
        if (!frame.stripLeading().startsWith("{")) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonObject.parse(Bytes.utf8(frame)));
        } catch (Problem problem) {
            if (problem.type() == ProblemType.MALFORMED_JSON) {
                return Optional.empty();
            }
            throw problem; // it is JSON, and a text of it is cut inside a character
        }
    }
}
