package dev.parley.http.api.watch;

import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.api.route.ApiRequest;
import dev.parley.http.api.settings.Environment;
import dev.parley.http.message.AcceptedTypes;
import dev.parley.http.message.Answer;
import dev.parley.http.message.JsonWriter;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.Problem;
import dev.parley.http.message.Request;
import dev.parley.store.replica.Replica;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Answers requests to watch something, as a stream or a long poll. @param silenceMax a bookmark comes after it */
public record WatchService(
        Replica replica, WatcherRegistry watches, PositionCheck position, Environment ambient, Duration silenceMax) {
    private static final Duration WAIT_DEFAULT = Duration.ofSeconds(30);
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);
    private static final String LAST_EVENT_ID = "Last-Event-ID";
    private static final String LOG_HEADER = "Parley-Log";

    /** A page that ignores {@code lagged} would otherwise ask again every second. */
    private static final String LONG_RETRY = "retry: 3600000\n\n";

    /** The same, with another view of the state. */
    WatchService on(Replica other) {
        return other == replica ? this : new WatchService(other, watches, position, ambient, silenceMax);
    }

    /** How long a long poll waits; empty for a stream. */
    public static Optional<Duration> wait(Request request, Params params) {
        Optional<Duration> wait = params.duration("wait", Duration.ZERO, WAIT_MAX);
        if (wantsJson(request)) {
            return wait.or(() -> Optional.of(WAIT_DEFAULT));
        }
        if (wait.isPresent() && new AcceptedTypes(request.headerLines("Accept")).prefers(Answer.EVENTS, Answer.JSON)) {
            throw Problem.parameter(
                    "wait",
                    "The parameter \"wait\" applies only to long polls. Send Accept: application/json, or omit"
                            + " the parameter.");
        }
        return wait;
    }

    private static boolean wantsJson(Request request) {
        return new AcceptedTypes(request.headerLines("Accept")).prefers(Answer.JSON, Answer.EVENTS);
    }

    /**
     * @param read the state the feed begins with, closed by the caller
     * @param wait as {@link #wait} says
     * @param snapshot comes first on a stream; the feed begins behind it
     * @return to be called after {@code read} is closed, whose memtables would otherwise stay in memory while a poll waits
     */
    public Supplier<Answer> prepare(
            ApiRequest request,
            Params params,
            OpenRead read,
            WatchedRange range,
            WatchFeed feed,
            Optional<Duration> wait,
            Optional<WatchSnapshot> snapshot) {
        var check = new ResumeCheck(replica, feed, doubtfulId(request, params, read, feed));
        OptionalLong historyStart = check.refute();
        if (historyStart.isPresent()) {
            Problem problem = Compaction.problem(LAST_EVENT_ID, historyStart.getAsLong())
                    .withDetail(
                            "This cluster has not sent that event. Its data may have been replaced; start a new watch.");
            return refuse(request, read, problem, historyStart.getAsLong());
        }
        WatchStream.Parts parts = new WatchStream.Parts(
                request.caller(),
                replica,
                watches,
                ambient.nanos(),
                ambient.epochMillis().getAsLong(),
                silenceMax,
                request::isClientGone,
                request.heap());
        ReadLevel level = ReadLevel.of(params);
        if (wait.isPresent()) {
            Runnable confirm = () -> {
                if (!level.stale()) {
                    level.open(replica).close();
                }
            };
            return () -> withLog(
                    request.waits().during(() -> new WatchPoll(parts, range, feed).answer(wait.get(), confirm)));
        }
        Answer head = read.mark(Answer.of(200));
        return () -> {
            var stream = new WatchStream(parts, range, feed, snapshot, check, position.begin(level.stale()));
            request.whenClientPossiblyGone(stream::checkClientSoon);
            return withLog(head.events(stream));
        };
    }

    /** The request's {@code Last-Event-ID} if this node cannot confirm it, or else 0. */
    private static long doubtfulId(Request request, Params params, OpenRead read, WatchFeed feed) {
        long id = feed.next() - 1;
        // The bookmarks of a watch that starts in the future have the id before its start.
        boolean isDoubtful = request.hasHeader(LAST_EVENT_ID)
                && id >= params.number("from", 0, Numbers.MAX).orElse(0L)
                && id > feed.newestId(read.view());
        return isDoubtful ? id : 0;
    }

    private Answer withLog(Answer answer) {
        return replica.log()
                .map(log -> answer.header(LOG_HEADER, log.toString()))
                .orElse(answer);
    }

    /**
     * Refuses a watch whose position is not in the history. A browser hides an error status from the page, so an {@code EventSource} that
     * reconnects gets the event {@code lagged} instead.
     *
     * @throws Problem the given one, for all other clients
     */
    Supplier<Answer> refuse(Request request, OpenRead read, Problem problem, long historyStart) {
        if (!request.hasHeader(LAST_EVENT_ID)
                || !new AcceptedTypes(request.headerLines("Accept")).isOnly(Answer.EVENTS)) {
            throw read.mark(problem);
        }
        JsonWriter json = new JsonWriter(128).ascii(LONG_RETRY);
        WatchStream.writeLagged(json, historyStart);
        Answer lagged = withLog(read.mark(Answer.of(200)).body(Answer.EVENTS, json.toBytes()));
        return () -> lagged;
    }
}
