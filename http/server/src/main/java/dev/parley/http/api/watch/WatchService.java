package dev.parley.http.api.watch;

import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.message.AcceptedTypes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.Optional;

/** Answers requests to watch something, as a stream or a long poll. @param silenceMax a bookmark comes after it */
public record WatchService(Replica replica, WatcherRegistry watches, Environment ambient, Duration silenceMax) {
    private static final Duration WAIT_DEFAULT = Duration.ofSeconds(30);
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    /** The same, with another view of the state. */
    WatchService on(Replica other) {
        return other == replica ? this : new WatchService(other, watches, ambient, silenceMax);
    }

    /** How long a long poll waits; empty for a stream. */
    public static Optional<Duration> wait(Request request, Params params) {
        Optional<Duration> wait = params.duration("wait", Duration.ZERO, WAIT_MAX);
        if (wantsJson(request)) {
            return wait.or(() -> Optional.of(WAIT_DEFAULT));
        }
        if (wait.isPresent()) {
            throw Problem.parameter(
                    "wait",
                    "The parameter \"wait\" applies only to long polls. Send Accept: application/json, or omit"
                            + " the parameter.");
        }
        return Optional.empty();
    }

    /** Without a preference of the client it is a stream. */
    private static boolean wantsJson(Request request) {
        return new AcceptedTypes(request.headerLines("Accept")).prefers(Answer.JSON, Answer.EVENTS);
    }

    /**
     * @param read the state the feed begins with, closed by the caller
     * @param wait as {@link #wait} says
     * @param snapshot comes first on a stream; the feed begins behind it
     */
    public Answer answer(
            ApiRequest request,
            OpenRead read,
            WatchedRange range,
            WatchFeed feed,
            Optional<Duration> wait,
            Optional<WatchSnapshot> snapshot) {
        WatchStream.Parts parts = new WatchStream.Parts(
                request.caller(),
                replica,
                watches,
                ambient.nanos(),
                ambient.epochMillis().getAsLong(),
                silenceMax,
                request::isClientGone);
        if (wait.isPresent()) {
            return request.waits().during(() -> new WatchPoll(parts, range, feed).answer(wait.get()));
        }
        var stream = new WatchStream(parts, range, feed, snapshot);
        request.whenClientPossiblyGone(stream::checkClientSoon);
        return read.mark(Answer.of(200)).events(stream);
    }
}
