package dev.parley.client.instance;

import java.net.http.HttpHeaders;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The response to a {@link PollRequest}.
 *
 * @param isLegacy whether the verdict was ignored, and separate reports are expected
 * @param rollouts those whose values a legacy response contains
 * @param config empty if the values have not changed, or were not asked for
 */
public record PollReply<T>(String etag, boolean isLegacy, boolean isStable, Set<Long> rollouts, Optional<T> config) {
    public static <T> PollReply<T> legacy(String etag, Set<Long> rollouts) {
        return new PollReply<>(etag, true, rollouts.isEmpty(), rollouts, Optional.empty());
    }

    public static <T> PollReply<T> of(HttpHeaders headers) {
        String etag = headers.firstValue("ETag").orElse("");
        Optional<String> stable = headers.firstValue("Parley-Stable");
        if (stable.isPresent()) {
            return new PollReply<>(etag, false, stable.get().equals("true"), Set.of(), Optional.empty());
        }
        return legacy(
                etag,
                headers.allValues("Parley-Rollouts").stream()
                        .flatMap(line -> Stream.of(line.split(",")))
                        .map(String::strip)
                        .filter(id -> id.matches("[0-9]{1,18}"))
                        .map(Long::valueOf)
                        .collect(Collectors.toSet()));
    }

    public PollReply<T> with(T values) {
        return new PollReply<>(etag, isLegacy, isStable, rollouts, Optional.of(values));
    }
}
