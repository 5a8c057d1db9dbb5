import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.client.ClientSettings;
import dev.parley.client.ConditionalWrite;
import dev.parley.client.ConfigBinding;
import dev.parley.client.HeldLock;
import dev.parley.client.KeyChange;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyWatch;
import dev.parley.client.Keys;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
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
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Lets the conformance suite drive the Java client. ../README.md describes the protocol. */
public final class ConformanceAdapter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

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
    private final KeyClient keys = ParleyClient.of(settings).keys();
    private final Map<String, HeldLock> locks = new HashMap<>();
    private ConfigBinding<Settings> binding;
    private volatile boolean healthy = true;

    public static void main(String[] arguments) throws IOException {
        var adapter = new ConformanceAdapter();
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            OUT.println(adapter.reply(JSON.readTree(line)));
        }
        adapter.locks.values().forEach(HeldLock::close);
        if (adapter.binding != null) {
            adapter.binding.close();
        }
    }

    private static ClientSettings settingsFromEnvironment() {
        String[] identity = System.getenv("PARLEY_CLIENT").split("[,=]");
        ClientSettings settings = ClientSettings.fromEnvironment().withName(identity[0]);
        for (int i = 1; i < identity.length; i += 2) {
            settings = settings.withLabel(identity[i], identity[i + 1]);
        }
        String timeout = System.getenv("ADAPTER_TIMEOUT");
        return timeout == null ? settings : settings.withTimeout(Duration.ofSeconds(Long.parseLong(timeout)));
    }

    private ObjectNode reply(JsonNode request) {
        ObjectNode reply = JSON.createObjectNode().put("id", request.path("id").asLong()).put("ok", true);
        try {
            handle(request, reply);
        } catch (RuntimeException failure) {
            boolean isUnknown = failure instanceof ParleyException known && known.outcome() == ParleyException.Outcome.UNKNOWN;
            reply.put("ok", false).put("error", failure.getMessage()).put("outcome", isUnknown ? "unknown" : "not-applied");
        }
        return reply;
    }

    private void handle(JsonNode request, ObjectNode reply) {
        String key = request.path("key").asText();
        switch (request.path("op").asText()) {
            case "bind" -> reply.set("values", bind(request).flat());
            case "current" -> reply.set("values", binding.get().flat());
            case "health" -> healthy = request.path("healthy").asBoolean();
            case "close" -> binding.close();
            case "get" -> keys.get(key).ifPresentOrElse(
                    entry -> reply.put("value", entry.value().text()).put("revision", entry.revision()), () -> reply.putNull("value"));
            case "put" -> reply.put("revision", put(key, request));
            case "delete" -> keys.delete(key);
            case "list" -> {
                ArrayNode items = reply.putArray("items");
                keys.stream(Keys.withPrefix(request.path("prefix").asText()))
                        .forEach(entry -> items.addObject().put("key", entry.key()).put("value", entry.value().text()));
            }
            case "watch" -> watch(Keys.withPrefix(request.path("prefix").asText()));
            case "lock" -> reply.put("token", lock(request).token());
            case "unlock" -> locks.remove(request.path("name").asText()).close();
            default -> throw new IllegalArgumentException("unknown operation in " + request);
        }
    }

    private Settings bind(JsonNode request) {
        ClientSettings chosen = request.has("cache") ? settings.withCache(Path.of(request.path("cache").asText())) : settings;
        if (request.has("timeout")) {
            chosen = chosen.withTimeout(seconds(request, "timeout"));
        }
        binding = ParleyClient.of(chosen)
                .app(request.path("application").asText(), JSON.convertValue(request.path("profiles"), String[].class))
                .keepingValuesIfDeleted()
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

    private long put(String key, JsonNode request) {
        KeyClient writer = request.has("lock") ? keys.fencedBy(locks.get(request.path("lock").asText())) : keys;
        Value value = Value.of(request.path("value").asText());
        if (!request.has("if_revision")) {
            return writer.put(key, value);
        }
        ConditionalWrite write = writer.putIf(key, request.path("if_revision").asLong(), value);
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
        String name = request.path("name").asText();
        HeldLock lock = ParleyClient.of(settings.withLockTtl(seconds(request, "ttl")))
                .lock(name, seconds(request, "wait"))
                .orElseThrow(() -> new IllegalStateException("another client holds " + name));
        lock.lost().thenRun(() -> OUT.println(event("lock-lost").put("name", name)));
        locks.put(name, lock);
        return lock;
    }

    private static Duration seconds(JsonNode request, String field) {
        return Duration.ofSeconds(request.path(field).asLong());
    }

    private static ObjectNode event(String kind) {
        return JSON.createObjectNode().put("event", kind);
    }
}
