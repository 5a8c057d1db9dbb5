package dev.parley.store.view;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit.Unit;
import dev.parley.store.data.Limits;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;

/**
 * The order of the {@link RememberedAnswers} that were stored without a holder below format level 24: at level 23 while access control was
 * not enforced, and always before that. At those levels, this order has the whole limit to itself. An instance serves one command.
 */
public final class FormerAnswers implements FormerItems {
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

    /** The places from {@code first} to before {@code next}, whose answers take {@code bytes} together. */
    private record Order(long first, long next, long bytes) {
        static Order in(MapView view) {
            return view.cell(SystemKeys.ANSWERS)
                    .map(BinaryReader::new)
                    .map(in -> new Order(in.i64(), in.i64(), in.i64()))
                    .orElse(new Order(0, 0, 0));
        }

        void writeTo(StateMap map) {
            map.putCell(
                    SystemKeys.ANSWERS,
                    new BinaryWriter(24).i64(first).i64(next).i64(bytes).toBytes());
        }

        long amount(Unit unit) {
            return unit == Unit.ITEMS ? next - first : bytes;
        }
    }

    private final StateMap map;
    private Order order;

    public FormerAnswers(StateMap map) {
        this.map = map;
        this.order = Order.in(map);
    }

    static long amountIn(MapView view, Unit unit) {
        return Order.in(view).amount(unit);
    }

    @Override
    public long amount(Unit unit) {
        return order.amount(unit);
    }

    @Override
    public Bytes removeOldest() {
        Bytes cell = remove(oldest());
        order.writeTo(map);
        return cell;
    }

    /** Only below format level 24. */
    public void remember(RememberedAnswers.Slot slot, RememberedAnswers.Answer answer) {
        Bytes content = answer.encode();
        map.putCell(slot.cell(), content);
        map.putCell(
                SystemKeys.answered(order.next()),
                new Place(ClusterClock.ageMillis(map), content.size(), slot.cell()).encode());
        order = new Order(order.first(), order.next() + 1, order.bytes() + content.size());
        while (amount(Unit.ITEMS) > Limits.REMEMBERED_ANSWERS_MAX
                || amount(Unit.BYTES) > Limits.REMEMBERED_ANSWERS_BYTES_MAX) {
            map.removeCell(remove(oldest()));
        }
        order.writeTo(map);
    }

    /** Forgets the answers that were given before this age. */
    void expire(long ageMillis) {
        Order before = order;
        while (amount(Unit.ITEMS) > 0) {
            Place oldest = oldest();
            if (oldest.ageMillis() >= ageMillis) {
                break;
            }
            map.removeCell(remove(oldest));
        }
        if (!order.equals(before)) {
            order.writeTo(map);
        }
    }

    private Place oldest() {
        return map.cell(SystemKeys.answered(order.first()))
                .map(Place::decode)
                .orElseThrow(() -> new IllegalStateException(
                        "stored response " + order.first() + " is missing from the expiry queue"));
    }

    private Bytes remove(Place oldest) {
        map.removeCell(SystemKeys.answered(order.first()));
        order = new Order(order.first() + 1, order.next(), order.bytes() - oldest.bytes());
        return oldest.cell();
    }
}
