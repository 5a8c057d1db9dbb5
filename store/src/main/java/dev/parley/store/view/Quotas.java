package dev.parley.store.view;

import dev.parley.store.command.QuotaCommand.PutQuota;
import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.BinaryWriter;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.CountedLimit;
import dev.parley.store.data.Key;
import dev.parley.store.data.KeyRange;
import dev.parley.store.data.Keyspace;
import dev.parley.store.data.MapView;
import dev.parley.store.data.StateMap;
import dev.parley.store.data.SystemKeys;
import dev.parley.store.data.Version.Live;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How much may be stored below prefixes of keys, and how much is. The limits are versions in {@link Keyspace#QUOTA}, so that they have a
 * history; their key is the prefix and a star. Two kinds of cells have the rest:
 *
 * <pre>
 *   quotas         4 count | count x (2+n prefix | 1 whether it is counted | [2+n where counting goes on]), by prefix
 *   quota/ prefix  8 keys, 8 bytes that are counted
 * </pre>
 */
public final class Quotas {
    private Quotas() {}

    /** @param bytes of keys and values together */
    public record Amount(long keys, long bytes) {
        public static final Amount NONE = new Amount(0, 0);

        public Amount plus(Amount other) {
            return new Amount(keys + other.keys, bytes + other.bytes);
        }
    }

    /**
     * How far the keys below a prefix are counted.
     *
     * @param next the first key that may not be; empty when all are
     */
    public record Progress(Bytes prefix, Optional<Bytes> next) {}

    /** @param counted whether {@code used} has all keys; nothing is refused before */
    public record Quota(Bytes prefix, Amount max, Amount used, boolean counted, long revision) {}

    /** The name of a quota in {@link Keyspace#QUOTA}, as people write it. */
    public static Key keyOf(Bytes prefix) {
        return new Key(new BinaryWriter(prefix.size() + 1)
                .raw(prefix.unsafeArray())
                .u8('*')
                .toBytes());
    }

    /** All of them, in the order of their names; at most {@link CountedLimit#QUOTAS}. */
    public static List<Quota> all(MapView view, long revision) {
        List<Progress> progress = progress(view);
        if (progress.isEmpty()) {
            return List.of();
        }
        List<Quota> quotas = new ArrayList<>(progress.size());
        view.scan(Keyspace.QUOTA, KeyRange.ALL, revision, false, (key, live) -> {
            Bytes prefix =
                    Bytes.copyOf(key.bytes().unsafeArray(), 0, key.bytes().size() - 1);
            return quotas.add(quota(view, prefix, progress, live));
        });
        return List.copyOf(quotas);
    }

    public static Optional<Quota> find(MapView view, Bytes prefix, long revision) {
        return view.liveAt(Keyspace.QUOTA, keyOf(prefix), revision)
                .map(live -> quota(view, prefix, progress(view), live));
    }

    private static Quota quota(MapView view, Bytes prefix, List<Progress> progress, Live live) {
        boolean counted = progress.stream()
                .anyMatch(one -> one.prefix().equals(prefix) && one.next().isEmpty());
        return new Quota(prefix, max(live), used(view, prefix), counted, live.modRevision());
    }

    /** What the limits allow at most; {@link PutQuota#UNLIMITED} where there is none. */
    public static Amount max(MapView view, Bytes prefix, long revision) {
        return view.liveAt(Keyspace.QUOTA, keyOf(prefix), revision)
                .map(Quotas::max)
                .orElse(new Amount(PutQuota.UNLIMITED, PutQuota.UNLIMITED));
    }

    private static Amount max(Live live) {
        return amount(live.value());
    }

    public static Bytes encode(PutQuota put) {
        return encode(new Amount(put.keysMax(), put.bytesMax()));
    }

    private static Bytes encode(Amount amount) {
        return new BinaryWriter(16).i64(amount.keys()).i64(amount.bytes()).toBytes();
    }

    private static Amount amount(Bytes encoded) {
        BinaryReader in = new BinaryReader(encoded);
        return new Amount(in.i64(), in.i64());
    }

    public static Amount used(MapView view, Bytes prefix) {
        return view.cell(SystemKeys.quota(prefix)).map(Quotas::amount).orElse(Amount.NONE);
    }

    public static void putUsed(StateMap map, Bytes prefix, Amount used) {
        map.putCell(SystemKeys.quota(prefix), encode(used));
    }

    /** Of all quotas, in the order of their prefixes. */
    public static List<Progress> progress(MapView view) {
        return view.cell(SystemKeys.QUOTAS)
                .map(content -> {
                    BinaryReader in = new BinaryReader(content);
                    return in.list(
                            CountedLimit.QUOTAS.ceiling(),
                            () -> new Progress(
                                    in.shortBytes(), in.flag() ? Optional.empty() : Optional.of(in.shortBytes())));
                })
                .orElse(List.of());
    }

    /** @param progress in the order of the prefixes */
    public static void putProgress(StateMap map, List<Progress> progress) {
        BinaryWriter out = new BinaryWriter(64 * progress.size() + 4).i32(progress.size());
        for (Progress one : progress) {
            out.shortBytes(one.prefix().unsafeArray()).flag(one.next().isEmpty());
            one.next().ifPresent(next -> out.shortBytes(next.unsafeArray()));
        }
        map.putCell(SystemKeys.QUOTAS, out.toBytes());
    }
}
