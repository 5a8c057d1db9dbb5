import dev.parley.client.Check;
import dev.parley.client.KeyClient;
import dev.parley.client.KeyOperation;
import dev.parley.client.KeyTransaction;
import dev.parley.client.TransactionResult;
import dev.parley.client.Value;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The adapter's operations {@code transaction}, {@code update} and {@code slip}. */
final class AdapterKeyCalls {
    private AdapterKeyCalls() {}

    static void commit(KeyClient keys, JsonNode request, ObjectNode reply) {
        Check[] checks = request.path("when").valueStream().map(AdapterKeyCalls::check).toArray(Check[]::new);
        TransactionResult result = keys.commit(
                KeyTransaction.when(checks).then(operations(request.path("then"))).otherwise(operations(request.path("otherwise"))));
        ArrayNode values = reply.put("succeeded", result.succeeded()).put("revision", result.revision()).putArray("values");
        for (TransactionResult.Result each : result.results()) {
            if (each instanceof TransactionResult.Result.Found(var entry)) {
                entry.ifPresentOrElse(found -> values.add(found.value().text()), values::addNull);
            }
        }
    }

    private static Check check(JsonNode condition) {
        String key = condition.path("key").asString("");
        return condition.has("value")
                ? Check.value(key, condition.path("value").asString(""))
                : Check.revision(key, condition.path("revision").asLong(0));
    }

    private static KeyOperation[] operations(JsonNode branch) {
        return branch.valueStream().map(AdapterKeyCalls::operation).toArray(KeyOperation[]::new);
    }

    private static KeyOperation operation(JsonNode operation) {
        String key = operation.path("key").asString("");
        return switch (operation.path("op").asString("")) {
            case "put" -> KeyOperation.put(key, operation.path("value").asString(""));
            case "delete" -> KeyOperation.delete(key);
            default -> KeyOperation.get(key);
        };
    }

    static void update(KeyClient keys, String key, JsonNode request) throws InterruptedException, ExecutionException {
        Callable<Void> worker = () -> {
            for (int i = 0; i < request.path("times").asInt(0); i++) {
                keys.update(key, old -> Value.of(String.valueOf(old.map(value -> Long.parseLong(value.text())).orElse(0L) + 1)));
            }
            return null;
        };
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> result : threads.invokeAll(Collections.nCopies(request.path("workers").asInt(0), worker))) {
                result.get();
            }
        }
    }

    static void slip(KeyClient keys, String key, String what) {
        switch (what) {
            case "empty-condition" -> keys.commit(KeyTransaction.when((Check) null).then(KeyOperation.put(key, "slipped")));
            case "empty-fence" -> keys.fencedBy(null).put(key, "slipped");
            // ClientMisuseTest gives the compiler a second when.
            default -> throw new IllegalArgumentException("the slip " + what + " does not compile");
        }
    }
}
