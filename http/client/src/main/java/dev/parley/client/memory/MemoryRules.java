package dev.parley.client.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Refuses the requests that every node refuses, whatever it stores. The client's contract tests compare these rules with a node's. */
final class MemoryRules {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
    private static final Pattern LOCK_NAME =
            Pattern.compile("(?U)(?!\\s)[^\\p{Cc}\\u2028\\u2029\\uFFFD]{1,128}(?<!\\s)");
    private static final int PERMITS_MAX = 1_000;
    private static final int KEY_BYTES_MAX = 1_024;
    private static final int VALUE_BYTES_MAX = 1_000_000;
    private static final int CANDIDATE_BYTES_MAX = 4_096;
    private static final int OPERATIONS_MAX = 128;
    private static final int RANGE_ITEMS_MAX = 1_000;

    /** The keys from {@code start} on and before {@code end}. */
    private record Span(String start, String end) {
        static Span of(JsonNode fields) {
            if (fields.has("start")) {
                return new Span(
                        fields.path("start").asString(""), fields.path("end").asString(""));
            }
            String start = fields.path(fields.has("key") ? "key" : "prefix").asString("");
            return new Span(start, start + (fields.has("key") ? Character.MIN_VALUE : Character.MAX_VALUE));
        }

        boolean overlaps(Span other) {
            String first = start.compareTo(other.start) > 0 ? start : other.start;
            return first.compareTo(end) < 0 && first.compareTo(other.end) < 0;
        }
    }

    private MemoryRules() {}

    static void checkName(String name, int status, String type) {
        require(
                NAME.matcher(name).matches(),
                status,
                type,
                "A name must be 1 to 128 letters, digits, dots, dashes and underscores, starting with a letter or digit.");
    }

    static void checkLockName(String name) {
        require(
                LOCK_NAME.matcher(name).matches(),
                400,
                "malformed-path",
                "A name must be 1 to 128 characters, without control characters, and without white space at either end.");
    }

    static void checkKey(String key) {
        require(
                !key.isEmpty() && key.getBytes(UTF_8).length <= KEY_BYTES_MAX && key.indexOf('\0') < 0,
                400,
                "malformed-key",
                "A key must be 1 to " + KEY_BYTES_MAX + " bytes, and must not contain a NUL character.");
    }

    static void checkValue(byte[] value) {
        checkSize(value, VALUE_BYTES_MAX);
    }

    static void checkCandidate(String value) {
        checkSize(value.getBytes(UTF_8), CANDIDATE_BYTES_MAX);
    }

    private static void checkSize(byte[] value, int bytesMax) {
        require(value.length <= bytesMax, 413, "body-too-large", "The value must be at most " + bytesMax + " bytes.");
    }

    static void checkPermits(int limit, int permits) {
        requireField(limit >= 1 && limit <= PERMITS_MAX, "A limit must be 1 to " + PERMITS_MAX + ".");
        requireField(permits >= 1 && permits <= limit, "The permits must be 1 to the limit.");
    }

    static Duration checkTtl(Duration ttl, String type) {
        require(
                ttl.toSeconds() >= 1 && ttl.compareTo(Duration.ofDays(1)) <= 0,
                400,
                type,
                "A TTL must be 1 s to 24 hours.");
        return ttl;
    }

    static void checkTransaction(JsonNode transaction) {
        for (JsonNode list : transaction) {
            requireField(
                    list.size() <= OPERATIONS_MAX,
                    "A transaction may have " + OPERATIONS_MAX + " checks, and as many operations in each branch.");
        }
        transaction.findValuesAsString("key").forEach(MemoryRules::checkKey);
        transaction
                .findValuesAsString("value_base64")
                .forEach(value -> checkValue(Base64.getDecoder().decode(value)));
        for (JsonNode limit : transaction.findValues("limit")) {
            requireField(
                    limit.asInt(0) >= 1 && limit.asInt(0) <= RANGE_ITEMS_MAX,
                    "A limit must be 1 to " + RANGE_ITEMS_MAX + ".");
        }
        checkWrites(transaction.path("success"));
        checkWrites(transaction.path("failure"));
    }

    private static void checkWrites(JsonNode branch) {
        List<Span> written = new ArrayList<>();
        for (JsonNode operation : branch) {
            JsonNode write = operation.path(operation.has("put") ? "put" : "delete");
            if (write.isObject()) {
                Span span = Span.of(write);
                requireField(written.stream().noneMatch(span::overlaps), "A transaction may write a key only once.");
                written.add(span);
            }
        }
    }

    private static void requireField(boolean holds, String rule) {
        require(holds, 400, "malformed-field", rule);
    }

    static void require(boolean holds, int status, String type, String rule) {
        if (!holds) {
            throw new MemoryRefusal(status, type, MemoryResponse.object().put("detail", rule));
        }
    }
}
