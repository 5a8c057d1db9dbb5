package dev.parley.http.etcd;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Asks a server what a recorded case asked of etcd, and compares the answers. Deletes all keys and leases before. */
final class EtcdReplay implements AutoCloseable {
    private static final Set<String> OWN_OF_HEADER = Set.of("cluster_id", "member_id", "raft_term");
    private static final Set<String> SIGNS = Set.of("<end>", "<nothing>", "<waits>");
    private static final JsonNode END = StringNode.valueOf("<end>");
    private static final JsonNode NOTHING = StringNode.valueOf("<nothing>");
    private static final String EVERYTHING = "{\"key\":\"AA==\",\"range_end\":\"AA==\"}";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final KnownRevisions revisions;
    private final Map<String, String> captured = new HashMap<>();
    private final Map<String, CompletableFuture<HttpResponse<InputStream>>> pending = new HashMap<>();
    private final Map<String, Stream> streams = new HashMap<>();

    EtcdReplay(String url) throws IOException {
        this.url = url;
        ask("/v3/kv/deleterange", EVERYTHING);
        for (JsonNode lease : ask("/v3/lease/leases", "").path("leases")) {
            ask("/v3/lease/revoke", lease.toString());
        }
        revisions = new KnownRevisions(
                ask("/v3/kv/range", "{\"key\":\"eA==\"}").at("/header/revision").asLong());
    }

    private record Reply(int status, JsonNode content) {}

    /** Messages of an answer that stays open. */
    private record Stream(int status, InputStream body, BlockingQueue<JsonNode> messages) {
        static Stream of(HttpResponse<InputStream> response) {
            Stream stream = new Stream(response.statusCode(), response.body(), new LinkedBlockingQueue<>());
            Thread.ofVirtual().start(stream::read);
            return stream;
        }

        private void read() {
            try (MappingIterator<JsonNode> objects =
                    RecordedStep.JSON.readerFor(JsonNode.class).readValues(body)) {
                while (objects.hasNextValue()) {
                    messages.add(objects.nextValue());
                }
            } catch (JacksonException cut) {
                // ends as well
            }
            messages.add(END);
        }

        /** Only where silence is expected does the wait have to be short. */
        JsonNode next(boolean expectsSilence) throws InterruptedException {
            JsonNode next = messages.poll(expectsSilence ? 3 : 60, TimeUnit.SECONDS);
            return next == null ? NOTHING : next;
        }
    }

    JsonNode ask(String path, String request) throws IOException {
        return reply(send("POST", path, request, "").join()).content();
    }

    /** @param token that proves who asks; empty when nobody has to */
    private CompletableFuture<HttpResponse<InputStream>> send(String method, String path, String body, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path))
                .method(method, method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (!token.isEmpty()) {
            request.header("Authorization", token);
        }
        return client.sendAsync(request.build(), BodyHandlers.ofInputStream());
    }

    private static Reply reply(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            return new Reply(response.statusCode(), RecordedStep.JSON.readTree(body));
        }
    }

    /**
     * Where the answer is not what was recorded.
     *
     * @param mayDiffer whether the step is a known difference, so that a recorded message may never come
     */
    List<String> differences(RecordedStep step, boolean mayDiffer) throws IOException, InterruptedException {
        JsonNode wanted = step.response();
        List<String> differences = new ArrayList<>();
        Reply found = perform(step, mayDiffer);
        if (!step.stream().isEmpty()) {
            wanted = flat(wanted);
            found = new Reply(found.status(), flat(found.content()));
        }
        JsonNode status = step.line().get("status");
        // 412 is what the gateway of Debian's etcd makes of code 9; etcd as published says 400.
        if (!status.isNull()
                && status.intValue() != found.status()
                && (status.intValue() != 412 || found.status() != 400)) {
            differences.add("status: etcd " + status + ", here " + found.status());
        }
        compare("response", wanted, found.content(), differences);
        return differences;
    }

    /** @param recorded itself, or the name of one that an answer had */
    private String tokenOf(String recorded) {
        return recorded.startsWith("$") ? captured.getOrDefault(recorded.substring(1), "") : recorded;
    }

    private Reply perform(RecordedStep step, boolean mayDiffer) throws IOException, InterruptedException {
        if (step.path().equals("(answer)")) {
            return reply(pending.remove(step.background()).join());
        }
        if (!step.path().equals("(read)")) {
            var sent = send(
                    step.method(),
                    step.path(),
                    body(step.line().get("request")),
                    tokenOf(step.line().path("token").asString()));
            if (!step.background().isEmpty()) {
                pending.put(step.background(), sent);
                return new Reply(
                        0,
                        StringNode.valueOf(
                                waits(sent, step.response().asString("").equals("<waits>"))
                                        ? "<waits>"
                                        : "<answered>"));
            }
            if (step.stream().isEmpty()) {
                Reply reply = reply(sent.join());
                step.line()
                        .path("capture")
                        .properties()
                        .forEach(capture -> captured.put(
                                capture.getKey(),
                                reply.content()
                                        .path(capture.getValue().asString(""))
                                        .asString("")));
                return reply;
            }
            streams.put(step.stream(), Stream.of(sent.join()));
        }
        Stream stream = streams.get(step.stream());
        ArrayNode messages = RecordedStep.JSON.createArrayNode();
        while (events(messages) < events(step.response())) {
            JsonNode next = stream.next(mayDiffer);
            messages.add(next);
            if (next == END || next == NOTHING) {
                break;
            }
        }
        return new Reply(stream.status(), messages);
    }

    private static boolean waits(CompletableFuture<?> answer, boolean expected) throws InterruptedException {
        try {
            answer.get(expected ? 300 : 60_000, TimeUnit.MILLISECONDS);
            return false;
        } catch (TimeoutException waits) {
            return true;
        } catch (java.util.concurrent.ExecutionException failed) {
            return false;
        }
    }

    /** A text is sent as it is, a list as several objects in one body. */
    private String body(JsonNode request) {
        JsonNode filled = RecordedStep.eachText(request, this::filled);
        if (filled.isString()) {
            return filled.stringValue(null);
        }
        if (filled.isArray()) {
            StringBuilder all = new StringBuilder();
            filled.forEach(all::append);
            return all.toString();
        }
        return filled.isNull() ? "" : filled.toString();
    }

    private String filled(String text) {
        if (text.matches("R\\+\\d+")) {
            return Long.toString(revisions.actual(Long.parseLong(text.substring(2))));
        }
        return text.startsWith("$") ? captured.getOrDefault(text.substring(1), text) : text;
    }

    // -- comparing ------------------------------------------------------------------------------------------------

    private void compare(String place, JsonNode wanted, JsonNode found, List<String> differences) {
        if (wanted.isObject() && found.isObject()) {
            if (place.equals("response.header") && !found.has("cluster_id")) {
                differences.add(place + " has no cluster_id");
            }
            Set<String> names = new TreeSet<>();
            wanted.propertyNames().forEach(names::add);
            found.propertyNames().forEach(names::add);
            names.removeAll(OWN_OF_HEADER);
            names.forEach(name -> compare(place + "." + name, wanted.path(name), found.path(name), differences));
        } else if (place.endsWith(".keys") && wanted.isArray() && found.isArray()) {
            if (!elements(wanted).equals(elements(found))) {
                differences.add(place + ": etcd " + wanted + ", here " + found);
            }
        } else if (wanted.isArray() && found.isArray() && wanted.size() == found.size()) {
            for (int i = 0; i < wanted.size(); i++) {
                compare(place + "[" + i + "]", wanted.get(i), found.get(i), differences);
            }
        } else if (!equal(place, wanted, found)) {
            differences.add(place + ": etcd " + shortened(wanted) + ", here " + shortened(found));
        }
    }

    private boolean equal(String place, JsonNode wanted, JsonNode found) {
        String text = wanted.asString("");
        if (wanted.isString() && text.matches("R[+-]\\d+")) {
            boolean newest = place.endsWith("header.revision");
            return found.asString("").matches("\\d+")
                    && revisions.matches(Long.parseLong(text.substring(1)), found.asLong(), newest);
        }
        if (wanted.isString() && text.startsWith("$")) {
            return found.asString("").equals(captured.get(text.substring(1)));
        }
        if (wanted.isString() && text.matches("<\\w+>") && !SIGNS.contains(text)) {
            return !found.isMissingNode();
        }
        return wanted.equals(found) || wanted.isMissingNode() && found.isMissingNode();
    }

    private static Set<JsonNode> elements(JsonNode list) {
        Set<JsonNode> elements = new HashSet<>();
        list.forEach(elements::add);
        return elements;
    }

    private static String shortened(JsonNode value) {
        String text = value.toString();
        return value.isMissingNode() ? "nothing" : text.substring(0, Math.min(200, text.length()));
    }

    /** What a stream said: the events of neighbouring messages of one watch become one, whatever their grouping was. */
    private static ArrayNode flat(JsonNode messages) {
        ArrayNode said = RecordedStep.JSON.createArrayNode();
        for (JsonNode message : messages) {
            JsonNode events = message.at("/result/events");
            JsonNode last = said.isEmpty() ? MissingNode.getInstance() : said.get(said.size() - 1);
            JsonNode watch = message.at("/result/watch_id");
            if (events.isMissingNode()) {
                said.add(message);
            } else if (last.has("events") && last.path("of").asString().equals(watch.asString(""))) {
                ((ArrayNode) last.get("events")).addAll((ArrayNode) events);
            } else {
                ObjectNode same = said.addObject();
                same.put("of", watch.asString(""));
                same.set("events", events.deepCopy());
            }
        }
        return said;
    }

    private static int events(JsonNode messages) {
        int count = 0;
        for (JsonNode part : flat(messages)) {
            count += part.has("events") ? part.get("events").size() : 1;
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        for (Stream stream : streams.values()) {
            stream.body().close();
        }
        pending.values().forEach(answer -> answer.cancel(true));
    }
}
