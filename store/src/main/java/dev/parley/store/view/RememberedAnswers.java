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
 * <p>An answer waits in its holder's part of a {@link ShareQueue}, so a user who fills the memory loses its own answers. Some answers from
 * below format level 24 wait among the {@link FormerAnswers} instead.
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

    /** Whether there are {@link FormerAnswers}, which include all answers from before level 13. */
    public static boolean mayHaveOld(MapView view) {
        return FormerAnswers.amountIn(view, Unit.ITEMS) > 0;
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

    static long used(MapView view, Unit unit) {
        return FormerAnswers.amountIn(view, unit)
                + ShareAccounts.holdings(view, ShareQueue.Kind.RESPONSES, unit).stream()
                        .mapToLong(Holding::amount)
                        .sum();
    }

    /** @param holder empty for nobody */
    public static void remember(StateMap map, Slot slot, Answer answer, ShareQueue queue, String holder) {
        Bytes content = answer.encode();
        long bytesMax = totalMax(queue, CountedLimit.REMEMBERED_RESPONSE_BYTES, content.size());
        long itemsMax = totalMax(queue, CountedLimit.REMEMBERED_RESPONSES, 1);
        map.putCell(slot.cell(), content);
        queue.add(holder, ClusterClock.ageMillis(map), content.size(), slot.cell());
        // Bytes come first, because an eviction for them also makes room for an item.
        evictAbove(map, queue, Unit.BYTES, bytesMax, holder);
        evictAbove(map, queue, Unit.ITEMS, itemsMax, holder);
    }

    /**
     * How much may be in use after an addition. Format level 23 can leave twice the limit, because its two orders had one limit each. No
     * single command evicts that excess: each new answer reduces it by its own size.
     */
    private static long totalMax(ShareQueue queue, CountedLimit limit, long added) {
        return Math.max(limit.max(), queue.total(limit.unit()) - added);
    }

    private static void evictAbove(StateMap map, ShareQueue queue, Unit unit, long max, String spared) {
        while (queue.total(unit) > max) {
            map.removeCell(queue.evict(unit, spared).orElseThrow().reference());
        }
    }

    public static void forgetExpired(StateMap map, ShareQueue queue) {
        long horizon = ClusterClock.ageMillis(map) - Limits.REMEMBERED_FOR.toMillis();
        new FormerAnswers(map).expire(horizon);
        queue.expire(horizon, expired -> map.removeCell(expired.reference()));
    }
}
