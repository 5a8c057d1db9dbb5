package dev.parley.consistency.run;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;

/** A configuration behind several ports that refuses every tenth change, and can be told to break its promises. */
final class StubConfig implements AutoCloseable {
    enum Bug {
        NONE,
        /** No bug: the beginning of the history is gone. */
        COMPACTED,
        /** Some changes are committed although they were refused. */
        LATE_VOTES,
        /** One ack of two voters is enough. */
        HALF_THE_VOTES,
        /** Of some releases only the first half is done. */
        HALF_RELEASES,
        /** A read of layers takes the base layer from the revision before. */
        TORN_LAYERS,
        /** Some changes are acknowledged and not done. */
        LOST,
        /** The last node answers reads from an old state. */
        STALE,
        /** Reads say a revision that does not hold what they show. */
        WRONG_REVISION,
        /** The last node has some neighbours the other way round. */
        OTHER_ORDER
    }

    private static final int SOMETIMES = 15;
    private static final int COMPACTED_REVISION = 50;

    private final Bug bug;
    private final List<HttpServer> servers = new ArrayList<>();
    private final List<Json> history = new ArrayList<>();
    /** By revision. */
    private final List<Map<String, Json>> states = new ArrayList<>(List.of(Map.of()));

    private int asked;

    StubConfig(int nodes, Bug bug) {
        this.bug = bug;
        try {
            for (int n = 0; n < nodes; n++) {
                HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
                boolean last = n == nodes - 1;
                server.createContext("/", exchange -> handle(exchange, last));
                server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
                server.start();
                servers.add(server);
            }
        } catch (IOException notStarted) {
            throw new UncheckedIOException(notStarted);
        }
    }

    List<URI> urls() {
        return servers.stream()
                .map(server ->
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
                .toList();
    }

    private void handle(HttpExchange exchange, boolean lastNode) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String name = path.replace("/v1/config/", "");
        if (bug == Bug.COMPACTED && exchange.getRequestURI().toString().endsWith("&before=1")) {
            answer(exchange, 410, "{\"compacted_revision\":" + COMPACTED_REVISION + "}");
        } else if (path.startsWith("/v1/config-history")) {
            answer(exchange, 200, history(lastNode));
        } else if (path.startsWith("/v1/config-proposals/")) {
            String other = bug == Bug.HALF_THE_VOTES ? "" : ",\"n2\":{\"vote\":\"ack\"}";
            answer(exchange, 200, "{\"voters\":[\"n1\",\"n2\"],\"votes\":{\"n1\":{\"vote\":\"ack\"}" + other + "}}");
        } else if (path.equals("/v1/config-releases")) {
            change(exchange, JsonParser.parse(body).get("comment").asText(), changes(body));
        } else if (path.startsWith("/v1/config-apps/")) {
            answer(exchange, 200, layers(path.substring("/v1/config-apps/".length())));
        } else if (!path.startsWith("/v1/config/")) {
            answer(exchange, 200, "{\"revision\":0,\"count\":0,\"more\":false,\"items\":[]}");
        } else if (exchange.getRequestMethod().equals("GET")) {
            get(exchange, name, lastNode);
        } else {
            Json value = exchange.getRequestMethod().equals("PUT") ? JsonParser.parse(body) : Json.NULL;
            String comment = exchange.getRequestURI().getQuery().replaceFirst(".*comment=([0-9]+).*", "$1");
            change(exchange, comment, Map.of(name, value));
        }
    }

    private static Map<String, Json> changes(String body) {
        Map<String, Json> values = new LinkedHashMap<>();
        for (Json change : ((Json.Array) ((Json.Obj) JsonParser.parse(body)).get("changes")).items()) {
            Json.Obj step = (Json.Obj) change;
            values.put(((Json.Text) step.get("path")).value(), step.get("value"));
        }
        return values;
    }

    private void get(HttpExchange exchange, String path, boolean lastNode) throws IOException {
        Json value;
        synchronized (this) {
            int newest = states.size() - 1;
            int at = bug == Bug.STALE && lastNode ? Math.max(0, newest - 10) : newest;
            value = states.get(at).getOrDefault(path, Json.NULL);
            int said = bug == Bug.WRONG_REVISION ? Math.max(0, newest - 5) : at;
            exchange.getResponseHeaders().add("Parley-Revision", Integer.toString(said));
        }
        answer(exchange, value.isNull() ? 404 : 200, value.text());
    }

    /** Begins with a layer that all applications share, as on a cluster that has other users. */
    private synchronized String layers(String application) {
        int newest = states.size() - 1;
        List<Json> layers = new ArrayList<>();
        layers.add(layer("application/_base/", Map.of("application/_base/log/level", Json.of("info"))));
        for (String profile : List.of("_base", "prod", "eu")) {
            int at = bug == Bug.TORN_LAYERS && profile.equals("_base") ? Math.max(0, newest - 1) : newest;
            layers.add(layer(application + "/" + profile + "/", states.get(at)));
        }
        return new Json.Obj(Map.of("revision", Json.of(newest), "layers", new Json.Array(layers))).text();
    }

    private static Json layer(String prefix, Map<String, Json> state) {
        Map<String, Json> entries = new HashMap<>();
        state.forEach((path, value) -> {
            if (path.startsWith(prefix)) {
                entries.put(path.substring(prefix.length()), value);
            }
        });
        return new Json.Obj(Map.of("prefix", Json.of(prefix), "entries", new Json.Obj(entries)));
    }

    private void change(HttpExchange exchange, String comment, Map<String, Json> values) throws IOException {
        boolean refused;
        synchronized (this) {
            asked++;
            refused = asked % 10 == 0;
            boolean sometimes = asked % SOMETIMES == 0;
            if (!refused || bug == Bug.LATE_VOTES) {
                commit(comment, values, sometimes);
                exchange.getResponseHeaders().add("Parley-Revision", Integer.toString(states.size() - 1));
            }
        }
        answer(exchange, refused ? 503 : 200, refused ? "{\"outcome\":\"not-applied\"}" : "{\"proposal\":\"7\"}");
    }

    private void commit(String comment, Map<String, Json> values, boolean sometimes) {
        Map<String, Json> next = new HashMap<>(states.getLast());
        int revision = states.size();
        int done = 0;
        for (Map.Entry<String, Json> change : values.entrySet()) {
            boolean left = sometimes && (bug == Bug.LOST || bug == Bug.HALF_RELEASES && done > 0);
            boolean nothing = change.getValue().isNull() && !next.containsKey(change.getKey());
            if (!left && !nothing) {
                next.put(change.getKey(), change.getValue());
                next.values().removeIf(Json::isNull);
                Map<String, Json> entry = new LinkedHashMap<>();
                entry.put("revision", Json.of(revision));
                entry.put("path", Json.of(change.getKey()));
                entry.put("value", change.getValue());
                entry.put("comment", Json.of(comment));
                history.add(new Json.Obj(entry));
            }
            done++;
        }
        states.add(next);
    }

    private synchronized String history(boolean lastNode) {
        List<Json> shown = new ArrayList<>(history);
        if (bug == Bug.COMPACTED) {
            shown.removeIf(entry -> entry.get("revision").asLong(0) < COMPACTED_REVISION);
        }
        if (bug == Bug.OTHER_ORDER && lastNode && shown.size() > SOMETIMES) {
            Collections.swap(shown, SOMETIMES - 1, SOMETIMES);
        }
        Json items = new Json.Array(shown.reversed());
        return new Json.Obj(Map.of("items", items, "more", Json.of(false))).text();
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
    }
}
