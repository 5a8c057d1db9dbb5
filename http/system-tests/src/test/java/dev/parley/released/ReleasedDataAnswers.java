package dev.parley.released;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a released build answered about its own data: a line of JSON for each request, with the members of the answer that may
 * differ from one start to the next. The file's format is described beside the fixtures.
 */
final class ReleasedDataAnswers {
    private static final int DIFFERENCES_SHOWN = 20;

    private final List<JsonNode> exchanges;

    private ReleasedDataAnswers(List<JsonNode> exchanges) {
        this.exchanges = exchanges;
    }

    static ReleasedDataAnswers in(Path file) {
        try {
            List<JsonNode> exchanges = new ArrayList<>();
            for (String line : Files.readAllLines(file)) {
                exchanges.add(ReleasedDataClient.JSON.readTree(line));
            }
            return new ReleasedDataAnswers(exchanges);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Without the answers that are remembered for some minutes only, for what takes longer. */
    ReleasedDataAnswers lasting() {
        return new ReleasedDataAnswers(exchanges.stream()
                .filter(exchange -> !exchange.path("header").asString().startsWith("Idempotency-Key"))
                .toList());
    }

    /** Releases up to cdb01ceb continued 2^32 revisions after the backup. Today's restore chooses that revision by the clock. */
    ReleasedDataAnswers withJump(long from, long to) {
        List<JsonNode> adjusted =
                exchanges.stream().<JsonNode>map(JsonNode::deepCopy).toList();
        for (JsonNode exchange : adjusted) {
            if (exchange.at("/answer/revision").asLong() == from + (1L << 32)) {
                ((ObjectNode) exchange.get("answer")).put("revision", to);
            }
        }
        return new ReleasedDataAnswers(adjusted);
    }

    /** The newest revision that the release had written. */
    long revision() {
        return newest("root").orElseThrow().path("revision").asLong();
    }

    /** The release's {@code root} or {@code digest} at that revision, if it was asked for it. */
    Optional<String> hash(String name) {
        return newest(name).map(answer -> answer.path(name).asString(""));
    }

    private Optional<JsonNode> newest(String hash) {
        return exchanges.stream()
                .filter(exchange -> exchange.path("request").asString().startsWith("GET /v1/" + hash + "?revision="))
                .map(exchange -> exchange.path("answer"))
                .max(Comparator.comparingLong(answer -> answer.path("revision").asLong()));
    }

    /** Waits until the process that the release ran has been placed anew and runs. */
    void awaitProcess(ReleasedDataClient node) {
        ReleasedDataNode.await("running process", () -> {
            JsonNode process = node.get("/v1/processes/beat");
            return process.path("state").asString().equals("running")
                    && process.path("token").asLong() > revision();
        });
    }

    /** Sends all requests again, and fails when any answer differs from what the released build said. */
    void assertSame(ReleasedDataClient node, String where) {
        List<String> differences = differences(node);
        if (!differences.isEmpty()) {
            throw new AssertionError(where + " answers otherwise than the released build did, " + differences.size()
                    + " differences:\n"
                    + differences.stream().limit(DIFFERENCES_SHOWN).collect(Collectors.joining("\n")));
        }
    }

    /** A reader that has read a whole chat room from the release gets no message again, and no gap. */
    void assertChatReadersResume(ReleasedDataClient node) {
        for (JsonNode exchange : exchanges) {
            if (exchange.path("request").asString().matches("GET /v1/chat/rooms/\\w+/messages")) {
                JsonNode read = exchange.path("answer");
                JsonNode rest = node.get("/v1/chat/rooms/" + read.path("room").asString() + "/messages?after="
                        + read.path("position").asString());
                assertTrue(rest.path("messages").isEmpty() && !rest.has("gap"), () -> rest + " after " + read);
            }
        }
    }

    private List<String> differences(ReleasedDataClient node) {
        List<String> differences = new ArrayList<>();
        for (JsonNode exchange : exchanges) {
            if (exchange.path("request").asString().startsWith("GET /v1/config-reviews")) {
                // A read spends only a second on finding outdated reviews, and later reads continue that work.
                ReleasedDataNode.isInTime(() -> differences(node, exchange).isEmpty());
            }
            differences.addAll(differences(node, exchange));
        }
        return differences;
    }

    private List<String> differences(ReleasedDataClient node, JsonNode exchange) {
        String request = exchange.path("request").asString();
        ReleasedDataClient.Answer answer = ask(node, exchange);
        if (answer.status() != exchange.path("status").asInt()) {
            return List.of(request + ": status " + answer.status() + " instead of "
                    + exchange.path("status").asInt() + ", " + answer.body());
        }
        JsonNode expected = exchange.path("answer").deepCopy();
        JsonNode found = answer.json();
        if (found.path("items") instanceof ArrayNode items) {
            items.removeIf(ReleasedDataFleet::owns);
            items.removeIf(ReleasedDataChanges::owns);
        }
        for (String member : exchange.path("without").asString().split(",")) {
            remove(member, expected);
            remove(member, found);
        }
        List<String> differences = new ArrayList<>();
        compare(request + " at ", expected, found, differences);
        return differences;
    }

    private static ReleasedDataClient.Answer ask(ReleasedDataClient node, JsonNode exchange) {
        String[] request = exchange.path("request").asString().split(" ", 2);
        String[] headers = exchange.path("header")
                .asString()
                .lines()
                .flatMap(header -> Stream.of(header.split(": ", 2)))
                .toArray(String[]::new);
        String body = exchange.path("body").asString();
        return body.isEmpty()
                ? node.send(request[0], request[1], headers)
                : node.sendJson(request[0], request[1], body, headers);
    }

    /** @param member a name, wherever it is found; behind a slash, only of the outermost object */
    private static void remove(String member, JsonNode from) {
        if (member.startsWith("/")) {
            ((ObjectNode) from).remove(member.substring(1));
        } else {
            from.findParents(member).forEach(parent -> ((ObjectNode) parent).remove(member));
        }
    }

    /** Everything expected must be found. An object may have more members, which a later build may have added. */
    private static void compare(String where, JsonNode expected, JsonNode found, List<String> differences) {
        if (expected.isObject() && found.isObject()) {
            for (Map.Entry<String, JsonNode> member : expected.properties()) {
                compare(where + "/" + member.getKey(), member.getValue(), found.path(member.getKey()), differences);
            }
        } else if (expected.isArray() && found.isArray() && expected.size() == found.size()) {
            for (int index = 0; index < expected.size(); index++) {
                compare(where + "/" + index, expected.get(index), found.get(index), differences);
            }
        } else if (!expected.equals(found)) {
            differences.add(where + ": " + brief(found) + " instead of " + brief(expected));
        }
    }

    private static String brief(JsonNode value) {
        String text = value.isMissingNode() ? "nothing" : value.toString();
        return text.length() <= 300 ? text : text.substring(0, 300) + "… (" + text.length() + " characters)";
    }
}
