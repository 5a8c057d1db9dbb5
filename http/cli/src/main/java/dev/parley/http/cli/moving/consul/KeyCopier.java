package dev.parley.http.cli.moving.consul;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.Limits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Copies entries into keys. It first compares all of them with what Parley has, and then writes those that are missing or differ, each on
 * the condition that the key has not changed since the comparison. A second run therefore continues where the first one stopped, and never
 * overwrites a value that it has not seen.
 */
final class KeyCopier {
    private static final int BATCH_BYTES = 512 << 10;

    /** With these statuses a node refuses a transaction for its size or content, without applying it. */
    private static final Set<Integer> TRY_SMALLER = Set.of(400, 413, 422);

    /** @param revision of the value that the entry replaces; 0 if the key does not exist */
    record Write(ConsulEntry entry, long revision) {
        boolean replaces() {
            return revision != 0;
        }
    }

    private final UnaryOperator<ObjectNode> transactions;
    private final AtomicInteger compared = new AtomicInteger();
    private final AtomicInteger written = new AtomicInteger();

    /** @param transactions sends a transaction and returns the response */
    KeyCopier(UnaryOperator<ObjectNode> transactions) {
        this.transactions = transactions;
    }

    /** May be called from any thread. */
    int compared() {
        return compared.get();
    }

    /** The number of keys whose write was confirmed. May be called from any thread. */
    int written() {
        return written.get();
    }

    List<Write> compare(List<ConsulEntry> entries) {
        List<Write> writes = new ArrayList<>();
        inBatches(entries, entry -> entry, batch -> {
            ObjectNode request = JsonNodeFactory.instance.objectNode();
            ArrayNode gets = request.putArray("success");
            batch.forEach(entry -> gets.addObject().putObject("get").put("key", entry.key()));
            JsonNode results = transactions.apply(request).path("results");
            for (int i = 0; i < batch.size(); i++) {
                JsonNode stored = results.path(i).at("/get/item");
                if (!stored.isObject()
                        || !Arrays.equals(valueOf(stored), batch.get(i).value())) {
                    writes.add(
                            new Write(batch.get(i), stored.path("mod_revision").asLong(0)));
                }
            }
            compared.addAndGet(batch.size());
        });
        return writes;
    }

    private static byte[] valueOf(JsonNode item) {
        return item.has("value_base64")
                ? Base64.getDecoder().decode(item.path("value_base64").asString(""))
                : item.path("value").asString("").getBytes(StandardCharsets.UTF_8);
    }

    void write(List<Write> writes) {
        inBatches(writes, Write::entry, batch -> {
            ObjectNode request = JsonNodeFactory.instance.objectNode();
            ArrayNode comparisons = request.putArray("compare");
            ArrayNode puts = request.putArray("success");
            for (Write write : batch) {
                comparisons
                        .addObject()
                        .put("key", write.entry().key())
                        .put("target", "mod_revision")
                        .put("op", "=")
                        .put("mod_revision", write.revision());
                puts.addObject()
                        .putObject("put")
                        .put("key", write.entry().key())
                        .put("value_base64", write.entry().value());
            }
            if (!transactions.apply(request).path("succeeded").asBoolean(false)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "during the import, another client changed at least one of "
                                + ConsulEntry.summary(
                                        batch.stream().map(Write::entry).toList()));
            }
            written.addAndGet(batch.size());
        });
    }

    private static <T> void inBatches(List<T> items, Function<T, ConsulEntry> entryOf, Consumer<List<T>> send) {
        for (int start = 0, end = 0; start < items.size(); start = end) {
            int bytes = 0;
            while (end < items.size() && end - start < Limits.OPERATIONS_PER_TRANSACTION_MAX && bytes < BATCH_BYTES) {
                bytes += entryOf.apply(items.get(end++)).value().length;
            }
            sendOrSplit(items.subList(start, end), entryOf, send);
        }
    }

    /** A node may have lower limits than the defaults, and the stored values may be too large for one response. */
    private static <T> void sendOrSplit(List<T> batch, Function<T, ConsulEntry> entryOf, Consumer<List<T>> send) {
        try {
            send.accept(batch);
        } catch (CommandFailure failure) {
            if (!TRY_SMALLER.contains(failure.status())) {
                throw failure;
            }
            if (batch.size() == 1) {
                ConsulEntry entry = entryOf.apply(batch.getFirst());
                throw failure.withMessage("entry " + entry.number() + " (" + ConsulEntry.quoted(entry.key()) + "): "
                        + failure.getMessage());
            }
            sendOrSplit(batch.subList(0, batch.size() / 2), entryOf, send);
            sendOrSplit(batch.subList(batch.size() / 2, batch.size()), entryOf, send);
        }
    }
}
