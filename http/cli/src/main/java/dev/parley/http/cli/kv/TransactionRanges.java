package dev.parley.http.cli.kv;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.request.PagedListing;
import dev.parley.http.message.Percent;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the keys that did not fit into the response of a transaction.
 *
 * <p>A range sees the writes of the operations before it, but not of those after it, and a branch writes no key twice. The keys that later
 * operations wrote are therefore read as of the revision before the transaction, and all others as of the transaction's own revision.
 *
 * @param operations the branch that ran
 * @param outcome the node's response
 */
record TransactionRanges(AskingCommand command, JsonNode operations, JsonNode outcome) {
    /** Whether the node cut off the range of this operation, although the user had set no limit. */
    boolean isCutOff(int index) {
        return result(index).at("/range/more").asBoolean(false)
                && !operations.path(index).path("range").hasNonNull("limit");
    }

    /** Passes on the remaining keys of a range that was cut off, in order. */
    void readRest(int index, Consumer<JsonNode> sink) {
        JsonNode items = result(index).at("/range/items");
        KeyRange rest = rangeOf(operations.path(index).path("range")).behind(keyOf(items.path(items.size() - 1)));
        long revision = outcome.path("revision").asLong(0);
        for (KeyRange written : writtenAfter(index)) {
            if (!written.overlaps(rest)) {
                continue;
            }
            Bytes start = written.start().compareTo(rest.start()) > 0 ? written.start() : rest.start();
            read(new KeyRange(rest.start(), Optional.of(start)), revision, sink);
            var remainder = new KeyRange(start, rest.end());
            if (written.contains(remainder)) {
                read(remainder, revision - 1, sink);
                return;
            }
            read(new KeyRange(start, written.end()), revision - 1, sink);
            rest = new KeyRange(written.end().orElseThrow(), rest.end());
        }
        read(rest, revision, sink);
    }

    private JsonNode result(int index) {
        return outcome.path("results").path(index);
    }

    /** A delete that found nothing does not count, because the transaction may then have made no revision. */
    private List<KeyRange> writtenAfter(int index) {
        return IntStream.range(index + 1, operations.size())
                .filter(later -> result(later).has("put")
                        || result(later).at("/delete/deleted").asLong(0) > 0)
                .mapToObj(later ->
                        rangeOf(operations.path(later).path(result(later).has("put") ? "put" : "delete")))
                .sorted(Comparator.comparing(KeyRange::start))
                .toList();
    }

    private void read(KeyRange range, long revision, Consumer<JsonNode> sink) {
        if (range.isEmpty() || revision == 0) {
            return;
        }
        String bounds = "&start=" + encode(range.start())
                + range.end().map(end -> "&end=" + encode(end)).orElse("");
        PagedListing.read(command, "/v1/kv?limit=1000&revision=" + revision + bounds, items -> items.forEach(sink));
    }

    private static String encode(Bytes bound) {
        return Percent.encode(bound.unsafeArray(), "");
    }

    private static KeyRange rangeOf(JsonNode operation) {
        if (operation.hasNonNull("key") || operation.hasNonNull("key_base64")) {
            return KeyRange.single(keyOf(operation));
        }
        return text(operation, "prefix")
                .map(KeyRange::prefix)
                .orElseGet(() -> new KeyRange(text(operation, "start").orElse(Bytes.EMPTY), text(operation, "end")));
    }

    private static Key keyOf(JsonNode item) {
        return new Key(text(item, "key_base64")
                .map(encoded -> Bytes.wrap(Base64.getDecoder().decode(encoded.unsafeArray())))
                .or(() -> text(item, "key"))
                .orElseThrow());
    }

    private static Optional<Bytes> text(JsonNode object, String field) {
        return object.path(field).stringValueOpt().map(Bytes::utf8);
    }
}
