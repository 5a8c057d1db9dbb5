package dev.parley.coordination.process.cron;

import dev.parley.coordination.json.JsonLimits;
import dev.parley.store.data.Texts;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * What is recorded of one tick.
 *
 * @param at when it was due; names the record, so that it is claimed once
 * @param claim of the run that has it, different for each attempt
 * @param attempt from 1, or 0 if the tick was missed
 * @param missed ticks just before this one that were left out, because their runs would have started too late
 * @param token of the instance that has claimed it
 * @param result of the run, for people; empty while there is none
 */
record Tick(Instant at, State state, String claim, int attempt, int missed, long token, String node, String result) {
    static final String PREFIX = "tick/";

    private static final ObjectMapper JSON = JsonMapper.builder(
                    JsonLimits.factory().build())
            .configureForJackson2()
            .build();
    private static final int RESULT_CHARS_MAX = 500;

    /**
     * <pre>
     *   CLAIMED --> DONE | FAILED
     *      +------> SKIPPED | CLAIMED again, when its run did not end
     * </pre>
     */
    enum State {
        CLAIMED,
        DONE,
        FAILED,
        SKIPPED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Tick claimed(Instant at, String claim, int attempt, long token, String node) {
        return new Tick(at, State.CLAIMED, claim, attempt, 0, token, node, "");
    }

    /** A missed tick is stored as skipped without an attempt, because version 1.2 ignores records with an unknown state. */
    boolean isMissed() {
        return state == State.SKIPPED && attempt == 0;
    }

    /**
     * The time of a run that a user asked for. Scheduled runs are due at whole seconds and manual runs never are, so a service that
     * deduplicates runs by their time cannot confuse the two.
     */
    static Instant manualTime(Instant now) {
        return now.getNano() == 0 ? now.plusMillis(1) : now;
    }

    boolean isManual() {
        return at.getNano() != 0;
    }

    Tick afterMissed(int count) {
        return new Tick(at, state, claim, attempt, count, token, node, result);
    }

    Tick ended(State how, String said) {
        return new Tick(at, how, claim, attempt, missed, token, node, Texts.shortened(said, RESULT_CHARS_MAX));
    }

    /** Keys are in the order of time. */
    String key() {
        return isManual() ? keyOf(at.truncatedTo(ChronoUnit.SECONDS)) + "/" + at.toEpochMilli() : keyOf(at);
    }

    static String keyOf(Instant at) {
        return PREFIX + at;
    }

    byte[] encoded() {
        return JSON.createObjectNode()
                .put("at", at.toString())
                .put("state", state.text())
                .put("claim", claim)
                .put("attempt", attempt)
                .put("missed", missed)
                .put("token", token)
                .put("node", node)
                .put("result", result)
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Empty for what this code has not written. */
    static Optional<Tick> decode(byte[] record) {
        try {
            JsonNode json = JSON.readTree(new String(record, StandardCharsets.UTF_8));
            return Optional.of(new Tick(
                    Instant.parse(json.path("at").asString("")),
                    State.valueOf(json.path("state").asString("").toUpperCase(Locale.ROOT)),
                    json.path("claim").asString(""),
                    json.path("attempt").asInt(0),
                    json.path("missed").asInt(0),
                    json.path("token").asLong(0),
                    json.path("node").asString(""),
                    json.path("result").asString("")));
        } catch (JacksonException | DateTimeException | IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }
}
