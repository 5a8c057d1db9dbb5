package dev.parley.store.chat;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.merkle.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one node holds of a room: a floor, the messages above it, which messages it ever had, and which of them it gave up.
 * Two states become one by the higher floor and the union above it; in whatever order and however often that is done, the
 * result is the same. Pure, but for where the messages lie. Not thread-safe.
 */
public final class RoomState {
    private final Messages messages;
    private final Coverage coverage;
    private final Coverage forgotten;
    private final MisdatedRun misdated = new MisdatedRun();
    private ChatId floor = ChatId.LOWEST;
    private long count;
    private long bytes;
    private long dropped;
    private long lastAtMillis;

    /** The position after all messages, once a part of the room has settled. Its count is not maintained. */
    private Optional<ReadPosition> compactEnd = Optional.empty();

    /** A room without messages. */
    public RoomState(Messages messages) {
        this(messages, new Coverage(), new Coverage());
    }

    private RoomState(Messages messages, Coverage coverage, Coverage forgotten) {
        this.messages = messages;
        this.coverage = coverage;
        this.forgotten = forgotten;
    }

    /** A room that knows of these messages, and counts none of them. */
    static RoomState of(Held held, Messages messages) {
        var state = new RoomState(messages, new Coverage(held.coverage()), new Coverage(held.forgotten()));
        state.floor = held.floor();
        return state;
    }

    /**
     * What a node tells another of a room.
     *
     * @param forgotten of what it covers, that which it gave up
     */
    public record Held(ChatId floor, Coverage coverage, Coverage forgotten) {
        /** Of who never heard of the room. */
        public static Held nothing() {
            return new Held(ChatId.LOWEST, new Coverage(), new Coverage());
        }

        /** The messages that the node still has. */
        public Coverage kept() {
            return coverage.minus(forgotten);
        }

        /** About so large it is when it is written. */
        public int bytes() {
            return 100 + coverage.bytes() + forgotten.bytes();
        }

        public void writeTo(BinaryWriter out) {
            floor.writeTo(out);
            coverage.writeTo(out);
            forgotten.writeTo(out);
        }

        /** @throws dev.parley.store.data.Malformed when it is none */
        public static Held read(BinaryReader in) {
            return new Held(ChatId.read(in), Coverage.read(in), Coverage.read(in));
        }
    }

    /** A copy. */
    public Held held() {
        return new Held(floor, new Coverage(coverage), new Coverage(forgotten));
    }

    // -- changing -------------------------------------------------------------------------------------------------

    /** @return whether it is new here, and above the floor */
    public boolean add(ChatMessage message) {
        if (!coverage.add(message)) {
            return false;
        }
        compactEnd = compactEnd.map(end -> end.after(List.of(message), ChatId.LOWEST));
        if (message.id().compareTo(floor) <= 0) {
            forgotten.add(message);
            dropped++;
            return false;
        }
        messages.put(message);
        misdated.added(message.id());
        count++;
        bytes += message.bytes();
        lastAtMillis = Math.max(lastAtMillis, message.atMillis());
        return true;
    }

    /**
     * Shortens readers' positions: one id then stands for all messages up to this stamp.
     *
     * @param stable as in {@link #retain}
     * @return whether anything changed
     */
    public boolean settle(long stable) {
        if (compactEnd.filter(end -> end.listed().size() == 0).isPresent()) {
            return false;
        }
        ChatId before = compactEnd.map(ReadPosition::upTo).orElse(ChatId.LOWEST);
        ChatId[] upTo = {floor};
        messages.descending(new ChatId(stable, ChatId.HIGHEST.author()), message -> {
            upTo[0] = message.id();
            return false;
        });
        if (!upTo[0].isAfter(before) || upTo[0].stamp() > stable) {
            return false;
        }
        var later = new Coverage();
        long[] stampMax = {0};
        messages.ascending(upTo[0], message -> {
            later.add(message);
            stampMax[0] = message.id().stamp();
            return true;
        });
        compactEnd = Optional.of(new ReadPosition(upTo[0], later, stampMax[0], 0));
        return true;
    }

    /** Takes over what another one gave up: its floor, when that is higher, and that it need not be asked for the rest. */
    public void adopt(ChatId theirFloor, Coverage theirForgotten) {
        raiseFloor(theirFloor);
        coverage.addAll(theirForgotten);
        forgotten.addAll(theirForgotten);
    }

    /** Gives up every message up to this one; those that come later are only remembered as known. */
    public void raiseFloor(ChatId to) {
        if (to.compareTo(floor) > 0) {
            List<ChatMessage> below = new ArrayList<>();
            messages.ascending(floor, message -> message.id().compareTo(to) <= 0 && below.add(message));
            below.forEach(this::discard);
            floor = to;
        }
    }

    /**
     * Removes messages without a trace, so the caller must keep them from being added again.
     *
     * @return whether the room knew any of them
     */
    public boolean erase(Erasure erasure) {
        // Tries a copy: the coverage changes last, so that an erasure that fails on a damaged page can be repeated.
        if (!coverage().remove(erasure)) {
            return false;
        }
        List<ChatMessage> page = new ArrayList<>();
        do {
            ChatId after = page.isEmpty() ? floor : page.getLast().id();
            page.clear();
            messages.ascending(after, message -> page.add(message) && page.size() < RoomRetention.STEP_MAX);
            page.stream()
                    .filter(message -> message.sequence() <= erasure.lastOf(message.author()))
                    .forEach(this::discard);
        } while (page.size() == RoomRetention.STEP_MAX);
        coverage.remove(erasure);
        forgotten.remove(erasure);
        compactEnd = Optional.empty();
        if (isBlank()) {
            floor = ChatId.LOWEST;
            dropped = 0;
            lastAtMillis = 0;
        }
        return true;
    }

    /** Gives up the messages that have vanished together with damaged tables. */
    public void recount() {
        var present = new Coverage();
        long[] presentBytes = {0};
        messages.ascending(floor, message -> {
            present.add(message);
            presentBytes[0] += message.bytes();
            return true;
        });
        forgotten.addAll(coverage.minus(present));
        count = present.size();
        bytes = presentBytes[0];
    }

    /** Whether the room neither holds nor remembers a message. */
    public boolean isBlank() {
        return coverage.numbers().isEmpty();
    }

    private void discard(ChatMessage message) {
        messages.remove(message);
        forgotten.add(message);
        count--;
        bytes -= message.bytes();
    }

    /**
     * Gives up what need not be kept, as far as everybody is known to have it; and what does not fit, in any case.
     *
     * @param stable no node lacks a message with this stamp or a lower one, nor will one ever be written
     * @return whether anything was given up
     */
    public boolean retain(RoomRetention retention, long nowMillis, long stable) {
        Optional<ChatId> agreed = newestToForget(retention, nowMillis, stable);
        agreed.ifPresent(this::raiseFloor);
        return dropWhatDoesNotFit(retention.bytesMax()) || agreed.isPresent();
    }

    private Optional<ChatId> newestToForget(RoomRetention retention, long nowMillis, long stable) {
        List<ChatId> newest = new ArrayList<>(1);
        long[] left = {count};
        // Without a majority's time, nowMillis is 0, at which every date lies in the future.
        boolean mayBeBlocked =
                nowMillis > retention.ageMillisMax() && lastAtMillis > nowMillis + MisdatedRun.LEAD_MIN_MILLIS;
        ChatId misdatedUpTo = mayBeBlocked
                ? misdated.expiredUpTo(messages, floor, nowMillis, retention.ageMillisMax(), stable)
                : ChatId.LOWEST;
        messages.ascending(floor, message -> {
            boolean old = message.atMillis() < nowMillis - retention.ageMillisMax()
                    || !message.id().isAfter(misdatedUpTo);
            boolean goes = (left[0] > retention.countMax() || old)
                    && message.id().stamp() <= stable
                    && count - left[0] < RoomRetention.STEP_MAX;
            if (goes) {
                left[0]--;
                newest.clear();
                newest.add(message.id());
            }
            return goes;
        });
        return newest.stream().findFirst();
    }

    private boolean dropWhatDoesNotFit(long bytesMax) {
        if (bytes <= bytesMax) {
            return false;
        }
        long before = count;
        List<ChatId> last = new ArrayList<>(1);
        long[] kept = {bytes, count};
        messages.ascending(floor, message -> {
            boolean goes = kept[0] > bytesMax && kept[1] > 1;
            if (goes) {
                kept[0] -= message.bytes();
                kept[1]--;
                last.clear();
                last.add(message.id());
            }
            return goes;
        });
        last.forEach(this::raiseFloor);
        dropped += before - count;
        return count < before;
    }

    // -- what is there --------------------------------------------------------------------------------------------

    public ChatId floor() {
        return floor;
    }

    /** Equal for equal histories with the same floor; empty when there never was a message. */
    public Bytes digest() {
        if (coverage.numbers().isEmpty()) {
            return Bytes.EMPTY;
        }
        BinaryWriter out = new BinaryWriter(256).i64(floor.stamp());
        coverage.writeTo(out);
        return Bytes.wrap(Sha256.begin().digest(out.toBytes().unsafeArray()));
    }

    /** The position after all messages. */
    public ReadPosition end() {
        return compactEnd
                .map(end -> new ReadPosition(end.upTo(), end.listed(), end.listedStampMax(), coverage.size()))
                .orElseGet(() -> ReadPosition.of(coverage()));
    }

    /** See {@link ReadPosition#atEnd}. */
    public ReadPosition endFor(ReadPosition reader) {
        return reader.atEnd(coverage, end());
    }

    /** The messages of another coverage that this node has never had. */
    public Coverage lacking(Coverage theirs) {
        return theirs.minus(coverage);
    }

    /** A copy. */
    public Coverage coverage() {
        return new Coverage(coverage);
    }

    public boolean covers(ChatMessage message) {
        return coverage.contains(message);
    }

    /** Whether the room has another message that is the same post. */
    public boolean hasTwinOf(ChatMessage message) {
        return !messages.twinsOf(message).isEmpty();
    }

    /** Whether nothing is lacking here of what another one has. */
    public boolean coversAll(Coverage theirs) {
        return coverage.containsAll(theirs);
    }

    /** How many messages are kept. */
    public long count() {
        return count;
    }

    /** How many messages were given up for want of room, or came too late because of it. */
    public long dropped() {
        return dropped;
    }

    public long bytes() {
        return bytes;
    }

    /** The latest wall clock of a message; 0 when there never was one. */
    public long lastAtMillis() {
        return lastAtMillis;
    }

    /** For reading while this changes. @param frozen the messages as they are now */
    public RoomPages pages(Messages frozen) {
        return new RoomPages(frozen, held(), end());
    }

    // -- keeping --------------------------------------------------------------------------------------------------

    /** Everything but the messages. */
    public Bytes encode() {
        BinaryWriter out = new BinaryWriter(256);
        held().writeTo(out);
        out.i64(count).i64(bytes).i64(dropped).i64(lastAtMillis);
        compactEnd.ifPresent(end -> end.writeTo(out));
        return out.toBytes();
    }

    /** @throws dev.parley.store.data.Malformed when it is none */
    public static RoomState decode(Bytes encoded, Messages messages) {
        BinaryReader in = new BinaryReader(encoded);
        RoomState state = of(Held.read(in), messages);
        state.count = in.i64();
        state.bytes = in.i64();
        state.dropped = in.i64();
        state.lastAtMillis = in.i64();
        state.compactEnd = in.isAtEnd() ? Optional.empty() : Optional.of(ReadPosition.read(in));
        return state;
    }
}
