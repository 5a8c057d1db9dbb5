package dev.parley.consistency.workload;

import dev.parley.consistency.client.EventStream;
import dev.parley.consistency.client.NodeClient;
import dev.parley.consistency.client.Reply;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import dev.parley.consistency.json.JsonSyntaxException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The keys, leases and locks of a cluster through one node, by the API that the client of the node uses. Each call sends its requests once. */
interface Store {

    static Store of(NodeClient node) {
        return switch (node.api()) {
            case PARLEY -> new ParleyStore(node);
            case ETCD -> new EtcdStore(node);
        };
    }

    /** The value of a key with its revision and version; {@link #MISSING} when there is none. */
    record Item(Json value, long revision, long version) {
        static final Item MISSING = new Item(Json.NULL, 0, 0);

        long number() {
            return value.asLong(0);
        }
    }

    /** Items by key, and the revision they were read at. */
    record Listing(long revision, Map<String, Item> items) {

        /** @param items one for each key, in the same order; missing ones are left out of the listing */
        static Listing of(long revision, List<String> keys, List<Item> items) {
            Map<String, Item> found = new LinkedHashMap<>();
            for (int i = 0; i < keys.size(); i++) {
                if (!items.get(i).equals(Item.MISSING)) {
                    found.put(keys.get(i), items.get(i));
                }
            }
            return new Listing(revision, found);
        }

        Item item(String key) {
            return items.getOrDefault(key, Item.MISSING);
        }
    }

    /**
     * The result of a read; none when the reply contains none.
     *
     * @param reply a few words about it for the history
     */
    record Read<T>(Optional<T> result, String reply) {

        <U> Read<U> map(Function<T, U> function) {
            return new Read<>(result.map(function), reply);
        }

        /** Returns the completion that the function makes of the result; a failed one when there is none. */
        Completion then(Json argument, Function<T, Completion> function) {
            return result.map(function).orElseGet(() -> Completion.fail(argument, reply));
        }

        /** As {@link #then(Json, Function)}, for an operation that only reads. */
        Completion then(Function<T, Completion> function) {
            return then(Json.NULL, function);
        }
    }

    /**
     * How a write ended. One whose condition did not hold had no effect.
     *
     * @param reply a few words about it for the history
     * @param revision that the write made; the JSON null when the reply does not tell it
     * @param version likewise
     */
    record Written(Reply.Effect effect, String reply, Json revision, Json version) {

        boolean isDone() {
            return effect == Reply.Effect.DONE;
        }

        Completion completion(Json value) {
            return switch (effect) {
                case DONE -> Completion.ok(value);
                case NONE -> Completion.fail(value, reply);
                case UNKNOWN -> Completion.unknown(value, reply);
            };
        }

        /** As {@link #completion}, with the revision and the version as far as they are known. */
        Completion numbered(Json value) {
            Completion completion = completion(value);
            completion = revision.isNull() ? completion : completion.with("revision", revision);
            return version.isNull() ? completion : completion.with("version", version);
        }
    }

    // -- keys -----------------------------------------------------------------------------------------------------

    /** Reads one key, with the revision of the store that the response names. */
    Read<Listing> snapshot(String key);

    /** Reads several keys at one revision, by one transaction. */
    Read<Listing> snapshot(List<String> keys);

    default Read<Item> get(String key) {
        return snapshot(key).map(listing -> listing.item(key));
    }

    default Read<List<Item>> getAll(List<String> keys) {
        return snapshot(keys).map(listing -> keys.stream().map(listing::item).toList());
    }

    /** Reads all items below a prefix at one revision. */
    Read<Listing> list(String prefix);

    Written put(String key, Json value);

    /** Asks the node to respond within a time, if the API has such a parameter. */
    default Written putWithin(Duration timeout, String key, Json value) {
        return put(key, value);
    }

    /** Writes if the key still has the revision of the item. */
    Written exchange(String key, Item before, Json value);

    /** Writes all values by one transaction if every one of the other keys still has its revision, 0 for a missing one. */
    Written exchange(Map<String, Long> revisions, Map<String, Json> values);

    /** Writes {@code to} if the key holds {@code from}; null means that the key is missing. */
    Written compareAndSet(String key, Json from, Json to);

    Written delete(String key);

    Written deleteAll(String prefix);

    /**
     * Watches the keys below a prefix, with their previous values. The messages are those of Parley's API, and status 410 means that the beginning was compacted.
     *
     * @param from the first revision, at least 1
     * @param otherForm asks in the second of the ways that the API has
     * @param until the session ends behind this revision
     */
    EventStream.Session watch(
            EventStream streams, String prefix, long from, boolean otherForm, Duration time, long until);

    /** Returns a text that changes with each new leader of the cluster; nothing if the node names no leader. */
    Optional<String> leader();

    // -- leases ---------------------------------------------------------------------------------------------------

    /** Whether a lease that was to be renewed is there. */
    enum Renewal {
        KEPT,
        GONE,
        UNKNOWN
    }

    /** Returns the id of a new lease. */
    Read<String> grant(Duration ttl);

    Written put(String key, Json value, String lease);

    Renewal keepAlive(String lease);

    /** Returns whether the node confirmed that the lease has ended. */
    boolean revoke(String lease);

    // -- locks ----------------------------------------------------------------------------------------------------

    /** Acquires a lock. When no answer came, the client may hold the lock all the same until the lease ends, but does nothing with it. */
    Optional<Hold> lock(String name, String owner);

    record Timing(long sent, long granted) {
        static Timing since(long sent) {
            return new Timing(sent, System.nanoTime());
        }
    }

    /** A lock that a client holds until its lease ends. */
    interface Hold {
        /** Greater than those of all former holders, and less than the revision of any write under this hold. */
        long token();

        /** The shortest that nodes grant. A client that pauses for longer holds nothing any more and does not know it. */
        Duration ttl();

        /** Writes if the client still holds the lock. */
        Written put(String key, Json value);

        /** Returns whether the node confirmed the release. */
        boolean release();

        /** When the request for this hold was sent and when its grant arrived, by {@link System#nanoTime}. */
        Timing timing();

        /** Returns the period in which the client has certainly held the lock. Call it before {@link #release}. */
        default Json heldUntilNow() {
            long until = Math.min(System.nanoTime(), timing().sent() + ttl().toNanos());
            return object(Map.of("from", Json.of(timing().granted()), "until", Json.of(until)));
        }

        /** Does nothing for up to 1.5 s longer than the lease lasts, as a client does during a long garbage collection. */
        default void outlast(Random random) {
            LockSupport.parkNanos(ttl().toNanos() + random.nextInt(1_500) * 1_000_000L);
        }
    }

    // -- values ---------------------------------------------------------------------------------------------------

    /** Reads an item of an answer of Parley. */
    static Item item(Json json) {
        return json.isNull()
                ? Item.MISSING
                : new Item(
                        value(json.get("value").asText()),
                        json.get("mod_revision").asLong(0),
                        json.get("version").asLong(0));
    }

    static Json object(Map<String, Json> members) {
        return new Json.Obj(members);
    }

    /** Workloads write values as JSON text. What is not JSON was not written by them and is returned as text. */
    static Json value(String text) {
        try {
            return JsonParser.parse(text);
        } catch (JsonSyntaxException notJson) {
            return Json.of(text);
        }
    }
}
