package dev.parley.consistency.client;

import dev.parley.consistency.history.RecordedRequest;
import dev.parley.consistency.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the requests of one operation, in case the operation notices a violation. Create the log when the operation begins, because
 * its times count from then. Any thread may call the methods.
 *
 * <p>The log is bounded. Of a repeated request, it keeps the first and the last two. Of a long script, it keeps the beginning and the end.
 */
@NullMarked
public final class RequestLog {
    static final int REQUESTS_MAX = 60;
    private static final int CHARACTERS_MAX = 600;
    private static final int REPETITIONS_KEPT = 3;

    private final long begunNanos = System.nanoTime();
    private final List<Entry> entries = new ArrayList<>();
    private long count;

    private record Request(String node, String line, String content) {}

    private record Response(long nanos, int status, String text) {}

    /** A request that has been sent. */
    final class Entry {
        private final long number;
        private final Request request;
        private final long sent = elapsedNanos();
        private volatile @Nullable Response response;
        private volatile @Nullable LiveStream stream;

        private Entry(long number, Request request) {
            this.number = number;
            this.request = request;
        }

        void complete(Reply reply) {
            String text = reply instanceof Reply.Lost ? reply.describe() : reply.text();
            response = new Response(elapsedNanos(), reply.status(), shorten(text.strip()));
        }

        void open(Optional<LiveStream> opened) {
            opened.ifPresentOrElse(live -> stream = live, () -> complete(new Reply.Lost(true, "not opened")));
        }

        private long received() {
            Response known = response;
            return known == null ? RecordedRequest.OPEN : known.nanos();
        }

        private Json toJson(boolean isDecisive) {
            Response known = response;
            LiveStream live = stream;
            Response shown =
                    known != null ? known : new Response(RecordedRequest.OPEN, 0, live == null ? "" : describe(live));
            return new RecordedRequest(
                            number,
                            request.node(),
                            request.line(),
                            request.content(),
                            sent,
                            shown.nanos(),
                            shown.status(),
                            shown.text(),
                            isDecisive)
                    .toJson();
        }
    }

    /** Returns the time since the operation began. */
    public long elapsedNanos() {
        return System.nanoTime() - begunNanos;
    }

    /** The headers must not include credentials, because the history is shown to others. */
    synchronized Entry begin(String node, String line, Map<String, String> headers, String body) {
        String content = new TreeMap<>(headers)
                .entrySet().stream()
                        .filter(header -> !header.getKey().equals("Content-Type"))
                        .map(header -> header.getKey() + ": " + header.getValue() + "\n")
                        .collect(Collectors.joining("", "", body));
        var request = new Request(node, line, shorten(content.strip()));
        int size = entries.size();
        if (size >= REPETITIONS_KEPT
                && entries.subList(size - REPETITIONS_KEPT, size).stream()
                        .allMatch(earlier -> earlier.request.equals(request))) {
            entries.remove(size - 2);
        } else if (size == REQUESTS_MAX) {
            entries.remove(REQUESTS_MAX / 2);
        }
        entries.add(new Entry(++count, request));
        return entries.getLast();
    }

    /** Returns the requests so far. Call it on noticing a violation, which the latest response or a stream has then shown. */
    public synchronized Json upToViolation() {
        long latest = entries.stream()
                .filter(entry -> entry.received() != RecordedRequest.OPEN)
                .max(Comparator.comparingLong(Entry::received))
                .map(entry -> entry.number)
                .orElse(0L);
        return toJson(entry -> entry.number == latest || entry.stream != null);
    }

    /** Returns the requests so far, of which those with this text in their body have shown a violation. */
    public synchronized Json withViolationBy(String bodyPart) {
        return toJson(entry -> entry.request.content().contains(bodyPart));
    }

    private Json toJson(Predicate<Entry> isDecisive) {
        return new Json.Array(entries.stream()
                .map(entry -> entry.toJson(isDecisive.test(entry)))
                .toList());
    }

    private static String describe(LiveStream stream) {
        List<EventStream.Message> messages = stream.messages();
        return messages.stream()
                .skip(Math.max(0, messages.size() - REQUESTS_MAX))
                .map(message ->
                        "\n" + shorten((message.name() + " " + message.data().text()).strip()))
                .collect(Collectors.joining("", "messages: " + messages.size(), ""));
    }

    private static String shorten(String text) {
        return text.length() <= CHARACTERS_MAX ? text : text.substring(0, CHARACTERS_MAX - 1) + "…";
    }
}
