package dev.parley.client;

import dev.parley.client.ParleyException.Outcome;
import dev.parley.client.failover.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keys and their values.
 *
 * <p>Reads see every write that was acknowledged before them. Writes return the revision that they made. All calls throw a {@link
 * ParleyException}, which says whether a write happened.
 */
public final class KeyClient {
    private static final String KEYS = "/v1/kv/";
    private static final long CONFLICT_PAUSE_MIN_MILLIS = 10;
    private static final long CONFLICT_PAUSE_MAX_MILLIS = 500;

    private final Nodes nodes;
    private final FenceSet fences;

    KeyClient(Nodes nodes) {
        this(nodes, FenceSet.NONE);
    }

    private KeyClient(Nodes nodes, FenceSet fences) {
        this.nodes = nodes;
        this.fences = fences;
    }

    /**
     * The same keys, but writes are refused with {@code fenced} once the lock is no longer held. The fences of other locks remain, and an
     * earlier fence of the same lock is replaced.
     */
    public KeyClient fencedBy(HeldLock lock) {
        return new KeyClient(nodes, fences.with(lock));
    }

    /** Reads a key. */
    public Optional<Entry> get(String key) {
        return read(key).map(reply -> entry(key, reply));
    }

    private Optional<NodeReply> read(String key) {
        return nodes.find(ClientRequest.get(KEYS + ClientRequest.path(key)), "no-such-key");
    }

    private static Entry entry(String key, NodeReply reply) {
        return new Entry(
                key,
                Value.of(reply.body())
                        .as(reply.headers().firstValue("Content-Type").orElse("")),
                reply.number("ETag"),
                reply.number("Parley-Create-Revision"),
                reply.number("Parley-Version"));
    }

    /** Stores a text. */
    public long put(String key, String text) {
        return put(key, Value.of(text));
    }

    /** Stores a value. */
    public long put(String key, Value value) {
        return revision(write(putting(key, "", value)));
    }

    /** Stores a value until the lease ends. */
    public long put(String key, Value value, HeldLease lease) {
        return revision(write(putting(key, "?lease=" + lease.id(), value)));
    }

    /** As {@link #put(String, Value, Duration)}, for a text. */
    public long put(String key, String text, Duration ttl) {
        return put(key, Value.of(text), ttl);
    }

    /**
     * Stores a value that expires, whether or not this program still runs.
     *
     * @param ttl 1 s to 24 h
     */
    public long put(String key, Value value, Duration ttl) {
        return revision(write(putting(key, "?ttl=" + HeldLease.ttlText(ttl), value)));
    }

    /**
     * Replaces the value of a key with one that is computed from it, and keeps the key's lease. If somebody else changes the key in between,
     * the call starts again, until the client's timeout. It never does so after a write whose outcome is unknown.
     *
     * @param change gets the current value, which is empty for a missing key. It may be called several times, so it should have no other
     *     effect. If it throws, nothing is written
     * @return what was written
     * @throws ParleyException with the type {@code precondition-failed} if others changed the key during every attempt
     */
    public Entry update(String key, Function<Optional<Value>, Value> change) {
        long deadline = System.nanoTime() + nodes.settings().timeout().toNanos();
        for (long pauseMax = CONFLICT_PAUSE_MIN_MILLIS;
                ;
                pauseMax = Math.min(2 * pauseMax, CONFLICT_PAUSE_MAX_MILLIS)) {
            Optional<NodeReply> current = read(key);
            Entry old = current.map(reply -> entry(key, reply)).orElseGet(() -> new Entry(key, Value.of(""), 0, 0, 0));
            Value value = Objects.requireNonNull(
                    change.apply(current.map(_ -> old.value())), () -> "the new value of " + key + " is null");
            String lease = current.flatMap(reply -> reply.headers().firstValue("Parley-Lease"))
                    .map(id -> "?lease=" + ClientRequest.encode(id))
                    .orElse("");
            try {
                long revision = revision(write(putting(key, lease, value).ifRevision(old.revision())));
                return new Entry(
                        key, value, revision, current.isPresent() ? old.createRevision() : revision, old.version() + 1);
            } catch (ParleyException failure) {
                if (!isConflict(failure)) {
                    throw failure;
                }
                if (System.nanoTime() - deadline > 0) {
                    throw failure.withMessage(
                            "others have changed the key " + key + " during every attempt to update it");
                }
            }
            Nodes.pause(ThreadLocalRandom.current().nextLong(pauseMax));
        }
    }

    /** A lease that has ended since the read has deleted the key. */
    private static boolean isConflict(ParleyException failure) {
        return failure.outcome() == Outcome.NOT_APPLIED
                && List.of("precondition-failed", "lease-not-found").contains(failure.type());
    }

    /**
     * Stores a value if nobody has changed the key in the meantime.
     *
     * @param revision that changed the key last, as {@link Entry#revision()} says; 0 if there must be no such key
     */
    public ConditionalWrite putIf(String key, long revision, Value value) {
        return writeIf(revision, putting(key, "", value));
    }

    /** Deletes a key. @return whether there was one */
    public boolean delete(String key) {
        return write(deleting(key)).number("Parley-Deleted") > 0;
    }

    /** Deletes a key if nobody has changed it since this revision. */
    public ConditionalWrite deleteIf(String key, long revision) {
        return writeIf(revision, deleting(key));
    }

    /**
     * Deletes all keys of a range. More than 10,000 go in several revisions. After {@link Outcome#UNKNOWN} some may be left.
     *
     * @return how many there were
     */
    public long deleteAll(Keys keys) {
        return write(ClientRequest.write("DELETE", "/v1/kv?" + query(keys)))
                .json()
                .path("deleted")
                .asLong(0);
    }

    /** The first page of a list. */
    public EntryPage list(Keys keys) {
        return page(keys, "");
    }

    /** The page after this one, at the same revision; empty after the last one. */
    public Optional<EntryPage> next(EntryPage page) {
        return page.next().map(next -> page(page.keys(), "&after=" + ClientRequest.encode(next)));
    }

    private EntryPage page(Keys keys, String after) {
        var answer =
                nodes.send(ClientRequest.get("/v1/kv?" + query(keys) + after)).json();
        return new EntryPage(
                keys,
                EntryJson.entries(answer.path("items")),
                answer.path("revision").asLong(0),
                Optional.of(answer.path("next").asString(""))
                        .filter(next -> answer.path("more").asBoolean(false)));
    }

    /** All entries at one revision. Pages are read as the stream needs them. */
    public Stream<Entry> stream(Keys keys) {
        return Stream.iterate(Optional.of(list(keys)), Optional::isPresent, page -> page.flatMap(this::next))
                .flatMap(page -> page.orElseThrow().entries().stream());
    }

    /**
     * Does several operations in one revision. What those read together may measure 256 KiB, and 4 MiB in a transaction that writes nothing.
     */
    public TransactionResult commit(KeyTransaction transaction) {
        var body = TransactionJson.write(transaction);
        // Without an idempotency key, and therefore with room for a larger answer.
        ClientRequest request = TransactionJson.writes(transaction)
                ? ClientRequest.post("/v1/txn", body)
                : ClientRequest.again("POST", "/v1/txn", ClientRequest.json(body));
        return TransactionJson.read(write(request).json());
    }

    /** Watches a key. It tells everything that happens after this call. */
    public KeyWatch watch(String key) {
        return new KeyWatch(nodes, "key=" + ClientRequest.encode(key), 0);
    }

    /** Watches a range. It tells everything that happens after this call. */
    public KeyWatch watch(Keys keys) {
        return new KeyWatch(nodes, query(keys), 0);
    }

    /**
     * Watches a range from a revision on, past or future.
     *
     * @param from the first revision wanted, such as the one after {@link EntryPage#revision()}
     */
    public KeyWatch watch(Keys keys, long from) {
        return new KeyWatch(nodes, query(keys), from);
    }

    static ClientRequest putting(String key, String query, Value value) {
        return ClientRequest.write("PUT", KEYS + ClientRequest.path(key) + query, value.shared())
                .with("Content-Type", value.contentType());
    }

    private static ClientRequest deleting(String key) {
        return ClientRequest.write("DELETE", KEYS + ClientRequest.path(key));
    }

    private static long revision(NodeReply reply) {
        return reply.number("Parley-Revision");
    }

    private NodeReply write(ClientRequest request) {
        return nodes.send(fences.addTo(request));
    }

    private ConditionalWrite writeIf(long revision, ClientRequest request) {
        try {
            return new ConditionalWrite.Done(revision(write(request.ifRevision(revision))));
        } catch (ParleyException refused) {
            if (refused.type().equals("precondition-failed")) {
                return new ConditionalWrite.Refused(
                        refused.problem().path("revision").asLong(0));
            }
            throw refused;
        }
    }

    private static String query(Keys keys) {
        if (keys instanceof Keys.Prefixed all) {
            return "prefix=" + ClientRequest.encode(all.prefix());
        }
        Keys.Between between = (Keys.Between) keys;
        return "start=" + ClientRequest.encode(between.start()) + "&end=" + ClientRequest.encode(between.end());
    }
}
