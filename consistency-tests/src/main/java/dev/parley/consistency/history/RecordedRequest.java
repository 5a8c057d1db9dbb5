package dev.parley.consistency.history;

import dev.parley.consistency.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * One request of an operation that sends several. A client that has noticed a violation adds these to its completion. They explain the
 * violation in the report, and no checker reads them.
 *
 * @param number counts the operation's requests from 1, so a gap shows that requests were left out
 * @param request the method and the target
 * @param content the headers and the body
 * @param sent nanoseconds since the operation's invocation
 * @param received likewise, or {@link #OPEN}
 * @param status the status of the response, or 0 if there was none
 * @param response the body, the messages of a stream, or the reason why there was no response
 * @param isDecisive whether the response may be the one that showed the violation
 */
@NullMarked
public record RecordedRequest(
        long number,
        String node,
        String request,
        String content,
        long sent,
        long received,
        long status,
        String response,
        boolean isDecisive) {

    /** The field of a completion that lists its requests. */
    public static final String FIELD = "requests";

    /** The response was not complete when the client noticed the violation. */
    public static final long OPEN = -1;

    /** Returns the requests that an operation has recorded. A user's history may use the field for something else. */
    public static List<RecordedRequest> of(Operation operation) {
        return operation.result().get(FIELD).items().stream()
                .filter(item -> item.get("request") instanceof Json.Text && item.get("sent") instanceof Json.Int)
                .map(item -> new RecordedRequest(
                        item.get("number").asLong(0),
                        item.get("node").asText(),
                        item.get("request").asText(),
                        item.get("content").asText(),
                        item.get("sent").asLong(0),
                        item.get("received").asLong(OPEN),
                        item.get("status").asLong(0),
                        item.get("response").asText(),
                        item.get("decisive").isTrue()))
                .toList();
    }

    public boolean isOpen() {
        return received == OPEN;
    }

    public Json toJson() {
        Map<String, Json> members = new LinkedHashMap<>();
        members.put("number", Json.of(number));
        members.put("node", Json.of(node));
        members.put("request", Json.of(request));
        members.put("content", Json.of(content));
        members.put("sent", Json.of(sent));
        members.put("received", isOpen() ? Json.NULL : Json.of(received));
        members.put("status", Json.of(status));
        members.put("response", Json.of(response));
        members.put("decisive", Json.of(isDecisive));
        return new Json.Obj(members);
    }
}
