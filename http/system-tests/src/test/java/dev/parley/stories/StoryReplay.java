package dev.parley.stories;

import dev.parley.stories.ApiStory.Paragraph;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Sends the requests of stories to one node, one after the other. */
final class StoryReplay implements AutoCloseable {

    /** A request whose answer is read in parts. */
    private static final class Open {
        private final StoryConnection connection;
        private Optional<BodyFormat> format = Optional.empty();

        Open(StoryConnection connection) {
            this.connection = connection;
        }

        /** @param count of messages; empty for all that is left of the answer */
        StoryAnswer read(Optional<Integer> count) throws IOException {
            if (format.isPresent()) {
                return StoryAnswer.more(
                        format.get(), count.isPresent() ? connection.news(count.get()) : connection.rest());
            }
            StoryConnection.Head head = connection.head();
            boolean inParts = count.isPresent() && head.isStream();
            byte[] body = inParts ? connection.messages(count.get()) : connection.rest();
            var answer = StoryAnswer.of(head, connection.isHead(), body);
            format = Optional.of(answer.format());
            return answer;
        }
    }

    private static final int REPEATED_WHEN_BUSY = 10;
    private static final Duration REPEATED_MAX = Duration.ofSeconds(180);

    private final int port;
    private final StoryRequests requests;
    private final Map<String, Open> open = new HashMap<>();

    StoryReplay(StoryNode node, FakeServices services) {
        port = node.port();
        requests = new StoryRequests(Map.of(
                "node", "127.0.0.1:" + port,
                "services", services.url(),
                "keys", services.keys(),
                "job", services.jwt(services.url(), "deploy"),
                "pod", services.jwt(FakeServices.KUBERNETES, "orders")));
    }

    /** The answer to each paragraph that asks for one, in their order. */
    Map<Paragraph, StoryAnswer> tell(ApiStory story) throws IOException {
        raiseRevision(story);
        Map<Paragraph, StoryAnswer> answers = new LinkedHashMap<>();
        for (Paragraph paragraph : story.paragraphs()) {
            try {
                answer(paragraph).ifPresent(answer -> {
                    answers.put(paragraph, answer);
                    paragraph.options("keep").forEach(option -> requests.keep(option, answer));
                });
            } catch (IOException | RuntimeException failure) {
                answers.put(paragraph, StoryAnswer.broken(failure));
            }
        }
        close();
        return answers;
    }

    /** So that a request more in one story changes no revision in the next. */
    private void raiseRevision(ApiStory story) throws IOException {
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

    private Optional<StoryAnswer> answer(Paragraph paragraph) throws IOException {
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
            var fresh = new Open(new StoryConnection(port, requests.of(sent)));
            open.put(nameIn(opened.get()), fresh);
            Optional<Integer> count = countIn(opened.get());
            return count.isPresent() ? Optional.of(fresh.read(count)) : Optional.empty();
        }
        List<String> until = paragraph.options("until").toList();
        StoryAnswer answer = await(sent, until);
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
    private StoryAnswer await(List<String> request, List<String> wanted) throws IOException {
        long deadline = System.nanoTime() + REPEATED_MAX.toNanos();
        while (true) {
            StoryAnswer answer = ask(request);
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

    private StoryAnswer ask(List<String> request) throws IOException {
        try (var connection = new StoryConnection(port, requests.of(request))) {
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
