package dev.parley.http.server.grpc;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;

/**
 * What the headers of a call ask for.
 *
 * @param deadline how long the client waits for the answer; empty when it did not say
 * @param needsLeader whether the client would rather go to another node than wait here until there is a quorum again
 */
record GrpcMetadata(Optional<Duration> deadline, boolean needsLeader) {
    private static final Pattern TIMEOUT = Pattern.compile("\\d{1,8}[HMSmun]");

    static GrpcMetadata of(HttpFields headers) {
        return new GrpcMetadata(
                Optional.ofNullable(headers.get("grpc-timeout")).flatMap(GrpcMetadata::duration),
                "true".equals(headers.get("hasleader")));
    }

    /** At most eight digits and a unit. */
    private static Optional<Duration> duration(String text) {
        if (!TIMEOUT.matcher(text).matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(text, 0, text.length() - 1, 10);
        return Optional.of(
                switch (text.charAt(text.length() - 1)) {
                    case 'H' -> Duration.ofHours(number);
                    case 'M' -> Duration.ofMinutes(number);
                    case 'S' -> Duration.ofSeconds(number);
                    case 'm' -> Duration.ofMillis(number);
                    case 'u' -> Duration.ofNanos(1_000 * number);
                    default -> Duration.ofNanos(number);
                });
    }
}
