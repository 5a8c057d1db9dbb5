package dev.parley.http.message;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/** The header {@code Prefer}, RFC 7240. Only its preferences {@code wait}, {@code respond-async} and {@code return} are known. */
public final class Preferences {
    static final long WAIT_SECONDS_MAX = 300;

    private Preferences() {}

    /** How long the client would wait for a change: whole seconds, 0 to 300. */
    public static Optional<Duration> wait(Request request) {
        if (!request.hasHeader("Prefer")) {
            return Optional.empty();
        }
        for (String line : request.headerLines("Prefer")) {
            for (String preference : line.split(",")) {
                String text = preference.split(";", 2)[0].strip();
                int equals = text.indexOf('=');
                if (equals > 0 && text.substring(0, equals).strip().equalsIgnoreCase("wait")) {
                    return Optional.of(seconds(text.substring(equals + 1).strip()));
                }
            }
        }
        return Optional.empty();
    }

    /** The time after which the client prefers a 202 to waiting any longer; empty without {@code respond-async}. */
    public static Optional<Duration> respondAsyncAfter(Request request) {
        return has(request, "respond-async") ? Optional.of(wait(request).orElse(Duration.ZERO)) : Optional.empty();
    }

    /** Whether the client prefers a response with a body to a 204. */
    public static boolean wantsRepresentation(Request request) {
        return has(request, "return=representation");
    }

    private static boolean has(Request request, String wanted) {
        return request.headerLines("Prefer").stream()
                .flatMap(line -> Arrays.stream(line.split(",")))
                .anyMatch(preference -> preference.strip().equalsIgnoreCase(wanted));
    }

    private static Duration seconds(String text) {
        String digits = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                ? text.substring(1, text.length() - 1)
                : text;
        return Numbers.parse(digits)
                .filter(seconds -> seconds <= WAIT_SECONDS_MAX)
                .map(Duration::ofSeconds)
                .orElseThrow(() -> Problem.header(
                        "Prefer",
                        "The wait value in the Prefer header must be a whole number of seconds, at most "
                                + WAIT_SECONDS_MAX + "."));
    }
}
