package dev.parley.store.view;

import dev.parley.store.command.EntryCodec;
import dev.parley.store.command.Outcome;
import dev.parley.store.command.OutcomeCodec;
import dev.parley.store.command.Submission;
import dev.parley.store.command.Submission.Idempotency;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Holding;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Answers given under an Idempotency-Key. Every answer that apply decides is remembered, a refusal too: the same
 * request again gets the first answer, whatever changed since. Kept for {@link Limits#REMEMBERED_FOR} by the age of
 * {@link ClusterClock}, but never more than {@link Limits#REMEMBERED_ANSWERS_MAX} of them or {@link
 * Limits#REMEMBERED_ANSWERS_BYTES_MAX}.
 *
 * <p>From level 23, while access control is enforced, an answer belongs to its user and waits in a {@link ShareQueue}, so a user who fills
 * the memory loses its own answers. All other answers wait in one common order, from which the oldest goes first. Each of the two has the
 * whole limit to itself: the older answers have no known holder, so any eviction among them could hit an innocent user. Both are in use
 * together only for ten minutes after an upgrade or a change of the mode.
 */
public final class RememberedAnswers {
    private RememberedAnswers() {}

    /** An answer by its Idempotency-Key. */
    public record Answer(Bytes fingerprint, long revision, Outcome outcome) {
        Bytes encode() {
            return new BinaryWriter(128)
                    .shortBytes(fingerprint.unsafeArray())
                    .i64(revision)
                    .raw(OutcomeCodec.encode(outcome).unsafeArray())
                    .toBytes();
        }

        static Answer decode(Bytes content) {
            BinaryReader in = new BinaryReader(content);
            return new Answer(in.shortBytes(), in.i64(), OutcomeCodec.decode(in.rest()));
        }
    }

    /**
     * Where the answer to an Idempotency-Key is stored.
     *
     * @param creationOfUser the revision that created the key's user, which tells users of one name apart; 0 if only the name counts
     */
    public record Slot(String key, long creationOfUser, Bytes cell) {}

    /** A place in the order in which answers were given. */
    private record Place(long ageMillis, int bytes, Bytes cell) {
        Bytes encode() {
            return new BinaryWriter(64)
                    .i64(ageMillis)
                    .i32(bytes)
                    .raw(cell.unsafeArray())
                    .toBytes();
        }

        static Place decode(Bytes content) {
            BinaryReader in = new BinaryReader(content);
            return new Place(in.i64(), in.i32(), in.rest());
        }
    }

    /** The order: places from {@code first} to before {@code next}, whose answers take {@code bytes} together. */
    private record Order(long first, long next, long bytes) {
        static Order in(MapView view) {
            return view.cell(SystemKeys.ANSWERS)
                    .map(content -> {
                        BinaryReader in = new BinaryReader(content);
                        return new Order(in.i64(), in.i64(), in.i64());
                    })
                    .orElse(new Order(0, 0, 0));
        }

        void writeTo(StateMap map) {
            map.putCell(
                    SystemKeys.ANSWERS,
                    new BinaryWriter(24).i64(first).i64(next).i64(bytes).toBytes());
        }

        boolean isFull() {
            return next - first > Limits.REMEMBERED_ANSWERS_MAX || bytes > Limits.REMEMBERED_ANSWERS_BYTES_MAX;
        }
    }

    /** Whether a request under this Idempotency-Key was answered, as far as the view reaches. */
    public static boolean has(MapView view, String idempotencyKey) {
        return stored(view, slotOf(view, idempotencyKey), true).isPresent();
    }

    /** The first answer, or the refusal of a key used for something else; empty when the key is new. */
    public static Optional<Outcome> find(MapView view, Idempotency request) {
        return recall(view, slotOf(view, request.key()), request, true);
    }

    /**
     * As {@link #find}. No answer is past its time, because only a tick advances the age, and that tick forgets the expired ones.
     *
     * @param mayBeOld false spares the search for an answer from before level 13, see {@link #mayHaveOld}
     */
    public static Optional<Outcome> recall(MapView view, Slot slot, Idempotency request, boolean mayBeOld) {
        return stored(view, slot, mayBeOld).map(answer -> {
            boolean sameRequest = answer.fingerprint().equals(request.fingerprint());
            return sameRequest
                    ? new Outcome.Replayed(answer.revision(), answer.outcome())
                    : new Outcome.KeyReused(request.key());
        });
    }

    /** Whether answers from before level 13 may remain. Those have no holder, and a batch at a later level adds none. */
    public static boolean mayHaveOld(MapView view) {
        Order order = Order.in(view);
        return order.first() < order.next();
    }

    private static Optional<Answer> stored(MapView view, Slot slot, boolean mayBeOld) {
        Optional<Bytes> content = view.cell(slot.cell());
        if (content.isPresent() || slot.creationOfUser() == 0 || !mayBeOld) {
            return content.map(Answer::decode);
        }
        // An answer from before level 13 is stored under the name alone, which an earlier user may have had.
        return view.cell(cellOf(slot.key(), 0))
                .map(Answer::decode)
                .filter(answer -> answer.revision() >= slot.creationOfUser());
    }

    private static Slot slotOf(MapView view, String key) {
        return slotOf(ClusterState.formatLevel(view), key, user -> Access.creationOfUser(view, user));
    }

    /** @param creations as {@link Access#creationOfUser} */
    public static Slot slotOf(int formatLevel, String key, ToLongFunction<String> creations) {
        Optional<String> user = formatLevel >= EntryCodec.LEVEL_OF_PLANS ? Submission.userIn(key) : Optional.empty();
        long creationOfUser = user.isPresent() ? creations.applyAsLong(user.get()) : 0;
        return new Slot(key, creationOfUser, cellOf(key, creationOfUser));
    }

    private static Bytes cellOf(String key, long creationOfUser) {
        return SystemKeys.answer(creationOfUser == 0 ? key : key + "\t" + creationOfUser);
    }

    /** How much is in use of the limit that the next answer counts against. */
    static long used(MapView view, Unit unit) {
        if (ClusterState.formatLevel(view) >= EntryCodec.LEVEL_OF_SHARES
                && Access.state(view).mode() == Access.Mode.ENFORCE) {
            return ShareAccounts.holdings(view, ShareQueue.Kind.RESPONSES, unit).stream()
                    .mapToLong(Holding::amount)
                    .sum();
        }
        Order order = Order.in(view);
        return unit == Unit.ITEMS ? order.next() - order.first() : order.bytes();
    }

    /** Remembers an answer in the share of its holder. */
    public static void remember(StateMap map, Slot slot, Answer answer, ShareQueue queue, String holder) {
        Bytes content = answer.encode();
        map.putCell(slot.cell(), content);
        queue.add(holder, ClusterClock.ageMillis(map), content.size(), slot.cell());
        // Bytes come first, because an eviction for them also makes room for an item.
        evictAbove(map, queue, CountedLimit.REMEMBERED_RESPONSE_BYTES, holder);
        evictAbove(map, queue, CountedLimit.REMEMBERED_RESPONSES, holder);
    }

    private static void evictAbove(StateMap map, ShareQueue queue, CountedLimit limit, String spared) {
        while (queue.total(limit.unit()) > limit.max()) {
            map.removeCell(queue.evict(limit.unit(), spared).orElseThrow().reference());
        }
    }

    /** Remembers an answer without a holder. */
    public static void remember(StateMap map, Slot slot, Answer answer) {
        Bytes cell = slot.cell();
        Bytes content = answer.encode();
        Order order = Order.in(map);
        map.putCell(cell, content);
        map.putCell(
                SystemKeys.answered(order.next()),
                new Place(ClusterClock.ageMillis(map), content.size(), cell).encode());
        order = new Order(order.first(), order.next() + 1, order.bytes() + content.size());
        while (order.isFull()) {
            order = forgetFirst(map, order);
        }
        order.writeTo(map);
    }

    /** Forgets the expired answers that have a holder. */
    public static void forgetExpired(StateMap map, ShareQueue queue) {
        queue.expire(horizon(map), expired -> map.removeCell(expired.reference()));
    }

    /** Forgets the expired answers without a holder. */
    public static void forgetExpired(StateMap map) {
        long horizon = horizon(map);
        Order before = Order.in(map);
        Order order = before;
        while (order.first() < order.next() && placeOf(map, order.first()).ageMillis() < horizon) {
            order = forgetFirst(map, order);
        }
        if (!order.equals(before)) {
            order.writeTo(map);
        }
    }

    private static long horizon(MapView view) {
        return ClusterClock.ageMillis(view) - Limits.REMEMBERED_FOR.toMillis();
    }

    private static Order forgetFirst(StateMap map, Order order) {
        Place place = placeOf(map, order.first());
        map.removeCell(place.cell());
        map.removeCell(SystemKeys.answered(order.first()));
        return new Order(order.first() + 1, order.next(), order.bytes() - place.bytes());
    }

    private static Place placeOf(StateMap map, long sequence) {
        return map.cell(SystemKeys.answered(sequence))
                .map(Place::decode)
                .orElseThrow(() ->
                        new IllegalStateException("stored response " + sequence + " is missing from the expiry queue"));
    }
}
