package dev.parley.released;

import dev.parley.released.ReleasedApiStory.Paragraph;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sends the requests of stories to one node, one after the other. */
final class ReleasedApiReplay implements AutoCloseable {
    /**
     * Methods and routes as {@code GET /v1/kv/<key>}, in the words of the node.
     *
     * @param served those that were not only refused
     */
    record Routes(Set<String> answered, Set<String> served) {}

    /** A request whose answer is read in parts. */
    private static final class Open {
        private final ReleasedApiConnection connection;
        private Optional<ReleasedApiFormat> format = Optional.empty();

        Open(ReleasedApiConnection connection) {
            this.connection = connection;
        }

        /** @param count of messages; empty for all that is left of the answer */
        ReleasedApiAnswer read(Optional<Integer> count) throws IOException {
            if (format.isPresent()) {
                return ReleasedApiAnswer.more(
                        format.get(), count.isPresent() ? connection.news(count.get()) : connection.rest());
            }
            ReleasedApiConnection.Head head = connection.head();
            boolean inParts = count.isPresent() && head.isStream();
            byte[] body = inParts ? connection.messages(count.get()) : connection.rest();
            var answer = ReleasedApiAnswer.of(head, connection.isHead(), body);
            format = Optional.of(answer.format());
            return answer;
        }
    }

    private static final int REPEATED_WHEN_BUSY = 10;
    private static final Duration REPEATED_MAX = Duration.ofSeconds(180);

    /** In the metrics: every request, but for those whose method the route does not take. */
    private static final Pattern COUNTED =
            Pattern.compile("_requests_seconds_count\\{method=\"(GET|PUT|POST|DELETE|PATCH)\","
                    + "route=\"(/[^\"]*)\",status=\"(?!405)(...)\"");

    private final int port;
    private final ReleasedApiRequests requests;
    private final Map<String, Open> open = new HashMap<>();

    ReleasedApiReplay(ReleasedApiNode node, ReleasedServices services) {
        port = node.port();
        requests = new ReleasedApiRequests(Map.of(
                "node", "127.0.0.1:" + port,
                "services", services.url(),
                "keys", services.keys(),
                "job", services.jwt(services.url(), "deploy"),
                "pod", services.jwt(ReleasedServices.KUBERNETES, "orders")));
    }

    /** The answer to each paragraph that asks for one, in their order. */
    Map<Paragraph, ReleasedApiAnswer> tell(ReleasedApiStory story) throws IOException {
        raiseRevision(story);
        Map<Paragraph, ReleasedApiAnswer> answers = new LinkedHashMap<>();
        for (Paragraph paragraph : story.paragraphs()) {
            try {
                answer(paragraph).ifPresent(answer -> {
                    answers.put(paragraph, answer);
                    paragraph.options("keep").forEach(option -> requests.keep(option, answer));
                });
            } catch (IOException | RuntimeException failure) {
                answers.put(paragraph, ReleasedApiAnswer.broken(failure));
            }
        }
        close();
        return answers;
    }

    /** So that a request more in one story changes no revision in the next. */
    private void raiseRevision(ReleasedApiStory story) throws IOException {
        // A node may be ready before it leads and before it has joined, and both events carry the revision of their
        // moment.
        await(List.of("GET /v1/leader"), List.of("\"leader\""));
        await(List.of("GET /v1/events?category=cluster&limit=1"), List.of("node_joined"));
        long revision = ask(List.of("GET /v1/status")).body().get("revision").asLong();
        if (revision >= story.begin()) {
            throw new IllegalStateException(
                    story.file() + " begins at " + story.begin() + ", but the store is at " + revision);
        }
        String put = "{\"put\":{\"key\":\"filler\",\"value\":\"\"}}\n";
        String delete = "{\"delete\":{\"key\":\"filler\"}}";
        ask(List.of("POST /v1/bulk", "", put.repeat((int) (story.begin() - revision - 1)) + delete));
    }

    Routes routes() throws IOException {
        try (var connection = new ReleasedApiConnection(port, requests.of(List.of("GET /metrics")))) {
            connection.head();
            List<MatchResult> counted = COUNTED.matcher(ReleasedApiFormat.text(connection.rest()))
                    .results()
                    .toList();
            return new Routes(
                    counted.stream().map(ReleasedApiReplay::route).collect(Collectors.toSet()),
                    counted.stream()
                            .filter(request -> request.group(3).charAt(0) < '4')
                            .map(ReleasedApiReplay::route)
                            .collect(Collectors.toSet()));
        }
    }

    private static String route(MatchResult counted) {
        return counted.group(1) + " " + counted.group(2);
    }

    private Optional<ReleasedApiAnswer> answer(Paragraph paragraph) throws IOException {
        List<String> sent = paragraph.behind('>');
        Optional<String> on = paragraph.options("on").findFirst();
        if (on.isPresent()) {
            Open known = open.get(nameIn(on.get()));
            if (!sent.isEmpty()) {
                known.connection.send(requests.filled(sent));
            }
            return Optional.of(known.read(countIn(on.get())));
        }
        if (sent.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> opened = paragraph.options("open").findFirst();
        if (opened.isPresent()) {
            var fresh = new Open(new ReleasedApiConnection(port, requests.of(sent)));
            open.put(nameIn(opened.get()), fresh);
            Optional<Integer> count = countIn(opened.get());
            return count.isPresent() ? Optional.of(fresh.read(count)) : Optional.empty();
        }
        List<String> until = paragraph.options("until").toList();
        ReleasedApiAnswer answer = await(sent, until);
        // A busy machine may let a request time out. Nothing has happened then, so it is sent again.
        boolean isExpected = paragraph.behind('<').stream().anyMatch(line -> line.startsWith("503 "));
        for (int again = 0; again < REPEATED_WHEN_BUSY && answer.status() == 503 && !isExpected; again++) {
            answer = await(sent, until);
        }
        return Optional.of(answer);
    }

    private static String nameIn(String option) {
        return option.split(" ")[0];
    }

    private static Optional<Integer> countIn(String option) {
        return Optional.of(option.split(" ")).filter(words -> words.length > 1).map(words -> Integer.valueOf(words[1]));
    }

    /** Asks again and again until the answer contains every one of these texts. */
    private ReleasedApiAnswer await(List<String> request, List<String> wanted) throws IOException {
        long deadline = System.nanoTime() + REPEATED_MAX.toNanos();
        while (true) {
            ReleasedApiAnswer answer = ask(request);
            String text = String.join("\n", answer.write());
            if (wanted.stream().allMatch(text::contains)) {
                return answer;
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("no " + wanted + " within " + REPEATED_MAX + ", but " + text);
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    private ReleasedApiAnswer ask(List<String> request) throws IOException {
        try (var connection = new ReleasedApiConnection(port, requests.of(request))) {
            return new Open(connection).read(Optional.empty());
        }
    }

    /** Ends the connections that the last story left open. */
    @Override
    public void close() throws IOException {
        for (Open each : open.values()) {
            each.connection.close();
        }
        open.clear();
    }
}
