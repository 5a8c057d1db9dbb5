package dev.parley.consistency.workload;

import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out how long a singleton of the kind {@code heartbeat} keeps running on a node that is cut off.
 *
 * <p>The history of heartbeats cannot tell, because fencing refuses the writes of such an instance. But the instance reports each failed
 * heartbeat in its output, which its node serves without a quorum. Time counts only while that node responds promptly, because a node
 * that is paused or lacks processor time cannot stop anything.
 */
final class CutOffInstance {
    /** A heartbeat waits for its write for 5 s, so a running instance is never silent for longer. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(6);

    private static final Pattern TIMEOUT = Pattern.compile("([0-9]{1,9})(ms|s|m)");
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration PROMPT = Duration.ofSeconds(1);

    /** After this time without its node, the cluster may start the singleton elsewhere. */
    private final Duration sessionTimeout;

    private Duration watched = Duration.ZERO;
    private Duration ranFor = Duration.ZERO;
    private Duration atLastLook = Duration.ZERO;
    private OptionalLong lastLine = OptionalLong.empty();

    CutOffInstance(Duration sessionTimeout) {
        this.sessionTimeout = sessionTimeout;
    }

    /** Returns the node's session timeout, if the node tells it. */
    static Optional<Duration> sessionTimeout(NodeClient node) {
        Json settings = node.send("GET", "/v1/diagnosis").member("settings");
        Matcher timeout =
                TIMEOUT.matcher(settings.get("zookeeper.session-timeout").asText());
        if (!timeout.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(timeout.group(1));
        return Optional.of(
                switch (timeout.group(2)) {
                    case "ms" -> Duration.ofMillis(number);
                    case "s" -> Duration.ofSeconds(number);
                    default -> Duration.ofMinutes(number);
                });
    }

    /** Watches the instance from the moment at which its node was cut off, and returns {@link #result}. */
    Json watch(NodeClient node, String name) {
        NodeClient impatient = node.withTimeout(PROMPT);
        long giveUp = System.nanoTime() + 2 * sessionTimeout.plus(SILENCE_MAX).toNanos();
        while (!isDecided() && System.nanoTime() - giveUp < 0) {
            long begun = System.nanoTime();
            OptionalLong line = newestLine(impatient, name);
            LockSupport.parkNanos(INTERVAL.toNanos());
            line.ifPresent(number -> add(number, Duration.ofNanos(System.nanoTime() - begun)));
        }
        return result();
    }

    /** Returns the number of the newest line that the instance itself wrote, which is 0 if there is none. */
    private static OptionalLong newestLine(NodeClient node, String name) {
        Reply reply = node.send(
                "GET", "/v1/processes/" + name + "/logs?follow=false&lines=10&consistency=stale&node=" + node.name());
        if (reply.status() != 200) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(reply.text()
                .lines()
                .filter(line -> line.startsWith("data:"))
                .map(line -> EventStream.parse(line.substring("data:".length())))
                .filter(line -> line.get("stream").asText().equals("out"))
                .mapToLong(line -> line.get("line").asLong(0))
                .max()
                .orElse(0));
    }

    /** @param elapsed the time from the start of this look to the start of the next one */
    void add(long newestLine, Duration elapsed) {
        if (lastLine.isPresent() && newestLine > lastLine.getAsLong()) {
            // The line was not there yet when the previous look began.
            ranFor = atLastLook;
        }
        lastLine = OptionalLong.of(newestLine);
        atLastLook = watched;
        if (elapsed.compareTo(PROMPT) <= 0) {
            watched = watched.plus(elapsed);
        }
    }

    boolean isDecided() {
        return ranFor.compareTo(sessionTimeout) >= 0 || atLastLook.compareTo(sessionTimeout.plus(SILENCE_MAX)) >= 0;
    }

    /** The instance ran for at least {@code ran_ms}, and {@code decided} says whether the watch was long enough. */
    Json result() {
        return Store.object(Map.of(
                "ran_ms", Json.of(ranFor.toMillis()),
                "session_ms", Json.of(sessionTimeout.toMillis()),
                "decided", Json.of(isDecided())));
    }
}
