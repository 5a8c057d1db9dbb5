import dev.parley.client.AppClient;
import dev.parley.client.ClientSettings;
import dev.parley.client.ClusterConfig;
import dev.parley.client.ConditionalWrite;
import dev.parley.client.ConfigBinding;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyWatch;
import dev.parley.client.Keys;
import dev.parley.client.LockClient;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.client.Registration;
import dev.parley.client.Value;
import dev.parley.client.WatchEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lets the conformance suite drive the Java client. ../README.md describes the protocol. */
public final class ConformanceAdapter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    public record Pool(int maxSize) {}

    public record Typed(Pool db) {}

    public record Database(Optional<Integer> pool, Optional<String> password) {}

    public record Settings(Optional<Database> db, Optional<String> note, Optional<Boolean> poison) {
        ObjectNode flat() {
            ObjectNode values = JSON.createObjectNode();
            db.flatMap(Database::pool).ifPresent(pool -> values.put("db.pool", pool));
            db.flatMap(Database::password).ifPresent(password -> values.put("db.password", password));
            note.ifPresent(text -> values.put("note", text));
            return values;
        }
    }

    private final ClientSettings settings = settingsFromEnvironment();
    private final List<ParleyClient> clients = new ArrayList<>();
    private final ParleyClient parley = open(settings);
    private final KeyClient keys = parley.keys();
    private final Map<String, Registration> running = new HashMap<>();
    private final Map<Long, HeldLock> terms = new ConcurrentHashMap<>();
    private final Map<String, HeldLock> locks = new HashMap<>();
    private ConfigBinding<Settings> binding;
    private volatile boolean healthy = true;

    public static void main(String[] arguments) throws IOException {
        var adapter = new ConformanceAdapter();
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            OUT.println(adapter.reply(JSON.readTree(line)));
        }
        adapter.clients.forEach(ParleyClient::close);
    }

    private ParleyClient open(ClientSettings chosen) {
        ParleyClient client = ParleyClient.of(chosen);
        clients.add(client);
        return client;
    }

    private ParleyClient withTtl(JsonNode request) {
        return request.has("ttl") ? open(settings.withLockTtl(seconds(request, "ttl"))) : parley;
    }

    private static ClientSettings settingsFromEnvironment() {
        ClientSettings settings = ClientSettings.fromEnvironment();
        String timeout = System.getenv("ADAPTER_TIMEOUT");
        return timeout == null ? settings : settings.withTimeout(Duration.ofSeconds(Long.parseLong(timeout)));
    }

    private ObjectNode reply(JsonNode request) {
        ObjectNode reply = JSON.createObjectNode().put("id", request.path("id").asLong(0)).put("ok", true);
        try {
            handle(request, reply);
        } catch (Exception thrown) {
            Throwable failure = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
            boolean isUnknown = failure instanceof ParleyException known && known.outcome() == ParleyException.Outcome.UNKNOWN;
            reply.put("ok", false).put("error", failure.getMessage()).put("outcome", isUnknown ? "unknown" : "not-applied");
            reply.put("type", failure instanceof ParleyException known && !known.type().isEmpty() ? known.type() : null);
            reply.put("doubt", failure instanceof ParleyException known ? known.doubt().orElse(null) : null);
            reply.put("held_as", failure instanceof ParleyException known ? known.heldAs().orElse(null) : null);
        }
        return reply;
    }

    private void handle(JsonNode request, ObjectNode reply) throws Exception {
        String key = request.path("key").asString("");
        switch (request.path("op").asString("")) {
            case "bind" -> reply.set("values", bind(request).flat());
            case "current" -> reply.set("values", binding.get().flat());
            case "health" -> healthy = request.path("healthy").asBoolean(false);
            case "close" -> binding.close();
            case "get" -> keys.get(key).ifPresentOrElse(
                    entry -> reply.put("value", entry.value().text()).put("revision", entry.revision()), () -> reply.putNull("value"));
            case "put" -> reply.put("revision", put(key, request));
            case "delete" -> keys.delete(key);
            case "delete-prefix" -> reply.put("deleted", writer(request).deleteAll(Keys.withPrefix(request.path("prefix").asString(""))));
            case "transaction" -> AdapterKeyCalls.commit(writer(request), request, reply);
            case "update" -> AdapterKeyCalls.update(writer(request), key, request);
            case "slip" -> AdapterKeyCalls.slip(keys, key, request.path("what").asString(""));
            case "nested-lock" -> NestedLock.attempt(parley, request);
            case "time" -> CallTimer.time(parley, request, reply);
            case "list" -> {
                ArrayNode items = reply.putArray("items");
                keys.stream(Keys.withPrefix(request.path("prefix").asString("")))
                        .forEach(entry -> items.addObject().put("key", entry.key()).put("value", entry.value().text()));
            }
            case "watch" -> watch(Keys.withPrefix(request.path("prefix").asString("")));
            case "lock" -> reply.put("token", lock(request).token());
            case "unlock" -> locks.remove(request.path("name").asString("")).close();
            case "typed" -> {
                try (ConfigBinding<Typed> typed = app(parley, request).bind("", Typed.class)) {
                    reply.put("max_size", typed.get().db().maxSize());
                }
            }
            case "set-cluster-wide" -> reply.setAll(JSON.<ObjectNode>valueToTree(setClusterWide(request)));
            case "get-config" -> parley.config().get(request.path("path").asString(""), JsonNode.class).ifPresentOrElse(
                    stored -> reply.put("revision", stored.revision()).set("value", stored.value()),
                    () -> reply.put("revision", 0).putNull("value"));
            case "stop" -> running.remove(request.path("what").asString("")).close();
            default -> running.put(request.path("op").asString(""), start(request));
        }
    }

    private Registration start(JsonNode request) {
        String name = request.path("name").asString("");
        String service = request.path("service").asString("");
        String style = request.path("style").asString("");
        return switch (request.path("op").asString("")) {
            case "singleton" -> withTtl(request).singleton(name, term -> serve(term, style));
            case "once-per" -> withTtl(request).oncePer(name, seconds(request, "period"), (start, term) -> runJob(start, style));
            case "on-schedule" -> withTtl(request).onSchedule(
                    name, request.path("schedule").asString(""), ZoneId.of(request.path("zone").asString("UTC")), (due, term) -> runJob(due, style));
            case "register" -> withTtl(request).register(service, request.path("address").asString(""));
            case "instances" -> parley.instances(service, addresses -> OUT.println(event("instances").putPOJO("addresses", addresses)));
            default -> throw new IllegalArgumentException("unknown operation in " + request);
        };
    }

    private void runJob(Instant start, String style) {
        OUT.println(event("ran").put("period", start.toEpochMilli()));
        if (style.equals("failing")) {
            throw new IllegalStateException("the disk is full");
        }
        while (style.equals("long") && !Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
    }

    private void serve(HeldLock term, String style) throws InterruptedException {
        terms.put(term.token(), term);
        OUT.println(event("term-began").put("token", term.token()));
        if (style.equals("returning") || style.equals("resigning")) {
            term.onStop(() -> OUT.println(event("term-ended").put("token", term.token())));
            if (style.equals("resigning")) {
                term.close();
            }
            return;
        }
        try {
            Thread.sleep(Long.MAX_VALUE);
        } finally {
            OUT.println(event("term-ended").put("token", term.token()));
            if (style.equals("stubborn")) {
                new Semaphore(0).acquireUninterruptibly();
            }
        }
    }

    private ClusterConfig.Commit setClusterWide(JsonNode request) {
        ClusterConfig config = request.path("wait_for_all").asBoolean(false) ? parley.config().waitingForAll() : parley.config();
        if (request.has("if_revision")) {
            config = config.ifRevision(request.path("if_revision").asLong(0));
        }
        for (JsonNode kind : request.path("allow")) {
            config = config.allowing(kind.asString(""));
        }
        config = fence(request).map(config::fencedBy).orElse(config);
        Map<String, JsonNode> values = new HashMap<>();
        request.path("changes").properties().forEach(change -> values.put(change.getKey(), change.getValue()));
        List<String> deletions = values.keySet().stream().filter(path -> values.get(path).isNull()).toList();
        if (values.size() == 1) {
            String path = values.keySet().iterator().next();
            return deletions.isEmpty() ? config.setClusterWide(path, values.get(path)) : config.delete(path);
        }
        deletions.forEach(values::remove);
        return config.setClusterWide(values, deletions);
    }

    private Optional<HeldLock> fence(JsonNode request) {
        if (request.has("term")) {
            return Optional.of(terms.get(request.path("term").asLong(0)));
        }
        return request.has("lock") ? Optional.of(locks.get(request.path("lock").asString(""))) : Optional.empty();
    }

    private static AppClient app(ParleyClient client, JsonNode request) {
        return client.app(request.path("application").asString(""), JSON.convertValue(request.path("profiles"), String[].class));
    }

    private Settings bind(JsonNode request) {
        ClientSettings chosen = request.has("cache") ? settings.withCache(Path.of(request.path("cache").asString(""))) : settings;
        if (request.has("timeout")) {
            chosen = chosen.withTimeout(seconds(request, "timeout"));
        }
        binding = app(open(chosen), request)
                .bind("", Settings.class, ConformanceAdapter::apply)
                .withHealthCheck(values -> healthy);
        return binding.get();
    }

    private static void apply(Settings values) {
        while (values.note().equals(Optional.of("hang"))) {
            LockSupport.park();
        }
        if (values.note().equals(Optional.of("fragile")) && Files.exists(Path.of("broken"))) {
            throw new IllegalStateException("the database is restarting");
        }
        if (values.poison().orElse(false)) {
            // Quotes the password, which the client must keep out of its log and its report.
            throw new IllegalArgumentException("poison in " + values);
        }
        OUT.println(event("config").set("values", values.flat()).toString());
    }

    private KeyClient writer(JsonNode request) {
        return fence(request).map(keys::fencedBy).orElse(keys);
    }

    private long put(String key, JsonNode request) {
        KeyClient writer = writer(request);
        Value value = Value.of(request.path("value").asString(""));
        if (!request.has("if_revision")) {
            return request.has("ttl") ? writer.put(key, value, seconds(request, "ttl")) : writer.put(key, value);
        }
        ConditionalWrite write = writer.putIf(key, request.path("if_revision").asLong(0), value);
        if (write instanceof ConditionalWrite.Done done) {
            return done.revision();
        }
        throw new IllegalStateException(write.toString());
    }

    private void watch(Keys watched) {
        KeyWatch watch = keys.watch(watched, keys.list(watched).revision() + 1);
        Thread thread = new Thread(() -> {
            for (WatchEvent each : watch) {
                var changed = (WatchEvent.Changed) each;
                for (KeyChange change : changed.changes()) {
                    ObjectNode event = event("key").put("key", change.key()).put("revision", changed.revision());
                    OUT.println(change instanceof KeyChange.Stored stored
                            ? event.put("type", "put").put("value", stored.entry().value().text())
                            : event.put("type", "delete"));
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private HeldLock lock(JsonNode request) {
        String name = request.path("name").asString("");
        LockClient client = withTtl(request).locks();
        Duration wait = request.path("wait").isString() ? ChronoUnit.FOREVER.getDuration() : seconds(request, "wait");
        HeldLock lock;
        if (request.has("limit")) {
            lock = client.semaphore(name, request.path("limit").asInt(0), request.path("permits").asInt(1), wait);
        } else {
            lock = request.path("shared").asBoolean(false) ? client.shared(name, wait) : client.exclusive(name, wait);
        }
        lock.lost().thenRun(() -> OUT.println(event("lock-lost").put("name", name)));
        locks.put(name, lock);
        return lock;
    }

    private static Duration seconds(JsonNode request, String field) {
        return Duration.ofMillis(Math.round(request.path(field).asDouble() * 1_000));
    }

    private static ObjectNode event(String kind) {
        return JSON.createObjectNode().put("event", kind);
    }
}
