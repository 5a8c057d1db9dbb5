package dev.parley.coordination.process.callback;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.coordination.process.Assignment;
import dev.parley.coordination.process.Kind;
import dev.parley.coordination.process.Kind.StartFault;
import dev.parley.coordination.process.callback.Calls.Reply;
import dev.parley.store.data.WholeNumber;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a service is told and what it answers, as JSON. */
final class Message {
    private static final ObjectMapper JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build();
    private static final int GONE = 410;
    private static final int UNAVAILABLE = 503;

    private Message() {}

    static String start(Assignment assignment, long token) {
        ObjectNode message = of("start", assignment.name(), token, assignment.node());
        assignment
                .handedOver()
                .ifPresent(
                        state -> message.put("state_base64", Base64.getEncoder().encodeToString(state)));
        return message.toString();
    }

    static String stop(String name, long token, String node) {
        return of("stop", name, token, node).toString();
    }

    private static ObjectNode of(String action, String name, long token, String node) {
        return JSON.createObjectNode()
                .put("action", action)
                .put("name", name)
                .put("token", token)
                .put("node", node);
    }

    static boolean confirmsStop(Reply reply) {
        return reply instanceof Reply.Answered answer && (answer.isGood() || answer.status() == GONE);
    }

    /** Whether the service certainly did not start. A status such as 500 or 504 leaves that open. */
    static boolean refusesStart(Reply reply) {
        return switch (reply) {
            case Reply.Nothing nothing -> !nothing.connected();
            case Reply.Answered answer -> !answer.isGood() && (answer.status() < 500 || answer.status() == UNAVAILABLE);
        };
    }

    /** @throws StartFault with the cause, but without the body, which the process's readers may not be allowed to see */
    static long lease(Reply.Answered answer) {
        String responded = "the service responded with status " + answer.status();
        if (!answer.isGood()) {
            throw new StartFault(responded);
        }
        JsonNode lease = read(answer)
                .orElseThrow(() -> new StartFault(responded + ", but " + whyUnreadable(answer)))
                .path("lease");
        if (lease.isMissingNode()) {
            throw new StartFault(responded + ", but the body has no field \"lease\"");
        }
        return id(lease)
                .orElseThrow(() -> new StartFault(responded + ", but the field \"lease\" is not the id of a lease"));
    }

    private static OptionalLong id(JsonNode lease) {
        try {
            return WholeNumber.of(
                    lease.isNumber() ? lease.decimalValue() : BigDecimal.valueOf(Long.parseLong(lease.asString(""))),
                    1,
                    Long.MAX_VALUE);
        } catch (NumberFormatException | JacksonException malformed) {
            return OptionalLong.empty();
        }
    }

    /** The state in the response to a stop request. A response that cannot be read is explained in the output. */
    static Optional<byte[]> state(Reply.Answered answer, Kind.LogSink output) {
        Optional<JsonNode> body = read(answer);
        if (body.isEmpty() && answer.body().length > 0) {
            output.line("parley", "the stop response hands over no state, because " + whyUnreadable(answer));
        }
        Optional<JsonNode> field =
                body.filter(json -> json.hasNonNull("state_base64")).map(json -> json.path("state_base64"));
        Optional<byte[]> state = field.filter(JsonNode::isString).flatMap(text -> decode(text.asString("")));
        if (field.isPresent() && state.isEmpty()) {
            output.line("parley", "dropped the handover state: the field \"state_base64\" is not a Base64 string");
        }
        return state;
    }

    private static Optional<byte[]> decode(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static String whyUnreadable(Reply.Answered answer) {
        return switch (answer.body().length) {
            case 0 -> "the body is empty";
            case Calls.ANSWER_BYTES_MAX -> "the body exceeds " + Calls.ANSWER_BYTES_MAX + " bytes";
            default -> "the body is not a JSON object";
        };
    }

    private static Optional<JsonNode> read(Reply.Answered answer) {
        try {
            return Optional.ofNullable(JSON.readTree(answer.body())).filter(JsonNode::isObject);
        } catch (JacksonException noJson) {
            return Optional.empty();
        }
    }
}
