package dev.parley.http.api.watch;

import dev.parley.http.api.answer.Compaction;
import dev.parley.http.api.poll.WatchedRange;
import dev.parley.http.api.read.OpenRead;
import dev.parley.http.api.read.ReadLevel;
import dev.parley.http.message.JsonObject;
import dev.parley.http.message.Numbers;
import dev.parley.http.message.Params;
import dev.parley.http.message.PathKeys;
import dev.parley.http.message.ResourceNames;
import dev.parley.store.access.AccessKind;
import dev.parley.store.access.Need;
import dev.parley.store.access.Verb;
import dev.parley.store.data.Key;
import dev.parley.store.data.Keyspace;
import dev.parley.store.replica.Replica;
import dev.parley.store.view.ClusterState;
import dev.parley.store.watch.Watch;
import dev.parley.store.watch.Watch.Filter;
import dev.parley.store.watch.WatchCursor;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads what a client of a WebSocket wants to watch: keys, or with {@code ledger} the entries of one. */
final class SocketFeeds {
    private static final List<String> LEDGER_FIELDS = List.of("id", "ledger", "key", "from", "base64", "consistency");
    static final List<String> FIELDS = List.of(
            "id",
            "ledger",
            "key",
            "prefix",
            "start",
            "end",
            "from",
            "prev",
            "keys_only",
            "filter",
            "base64",
            "consistency");

    private SocketFeeds() {}

    record Opened(WatchedRange range, WatchFeed feed, boolean isStale) {}

    /** @param open throws a {@link Problem} when the rest of the request is malformed, or it cannot be had */
    record Wanted(Need need, Supplier<Opened> open) {}

    /** @throws Problem when it is malformed */
    static Wanted read(JsonObject body, Replica replica) {
        if (body.has("ledger")) {
            String ledger = body.only(LEDGER_FIELDS).requiredText("ledger");
            ResourceNames.requireNameField(body.pointer("ledger"), ledger);
            return new Wanted(Need.of(Verb.READ, AccessKind.LEDGER, ledger), () -> ledger(ledger, body, replica));
        }
        WatchedRange range = WatchedRange.of(body);
        return new Wanted(Need.of(Verb.READ, AccessKind.KEY, range.range()), () -> keys(range, body, replica));
    }

    private static Opened ledger(String ledger, JsonObject body, Replica replica) {
        Optional<Key> key = body.text("key").map(text -> PathKeys.ofField(body.pointer("key"), text));
        boolean base64 = body.flag("base64");
        Optional<Long> from = body.number("from", 0, Numbers.MAX);
        try (OpenRead read = begin(body, from, replica)) {
            return new Opened(
                    WatchedRange.ofLedger(ledger, key), new LedgerFeed(ledger, key, base64, from, read), isStale(body));
        }
    }

    private static Opened keys(WatchedRange range, JsonObject body, Replica replica) {
        Watch watch = new Watch(
                range.range(), body.text("filter").map(WatchResource::filter).orElse(Filter.ALL));
        WatchEvents events =
                new WatchEvents(Keyspace.KV, !body.flag("keys_only"), body.flag("prev"), body.flag("base64"));
        Optional<Long> from = body.number("from", 0, Numbers.MAX);
        try (OpenRead read = begin(body, from, replica)) {
            long compacted = ClusterState.compactionRevision(read.view());
            if (from.isPresent() && from.get() < compacted) {
                throw Compaction.problem(body.pointer("from"), compacted);
            }
            WatchCursor cursor = new WatchCursor(watch, from.orElse(read.revision() + 1));
            return new Opened(range, new KeyFeed(cursor, events), isStale(body));
        }
    }

    private static boolean isStale(JsonObject body) {
        return body.text("consistency").map(ReadLevel::isStale).orElse(false);
    }

    private static OpenRead begin(JsonObject body, Optional<Long> from, Replica replica) {
        return new ReadLevel(isStale(body), 0, Optional.empty(), Params.TIMEOUT_DEFAULT)
                .beginning(from.isPresent())
                .open(replica);
    }
}
