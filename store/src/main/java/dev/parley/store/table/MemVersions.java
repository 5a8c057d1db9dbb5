package dev.parley.store.table;

import dev.parley.store.data.BinaryReader;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Version;
import dev.parley.store.data.VersionCodec;
import dev.parley.store.table.file.EncodedKeys;
import dev.parley.store.table.file.Layer.Probe;
import dev.parley.store.table.file.Layer.VersionEntry;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The versions of a memtable, all those of a key in a row, encoded as in a table. Keys have numbers from 1 on and are found by
 * hash. They are brought in order only when somebody asks for it: many a memtable is written to a table before anybody does,
 * and to sort them once costs a fraction of what it costs to keep them in order. One thread appends, any thread reads.
 *
 * <pre>
 *   a key      4 length | its first encoded key
 *   a version  8 revision | 4 the one before it | 4 an earlier one | 4 its number, from 0 | 4 length | encoded
 * </pre>
 *
 * <p>Version <i>n</i> points back to <i>n</i> − 1, and to <i>n</i> without its lowest bit, which leads to any version of a
 * long history in a few steps.
 */
final class MemVersions {
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle NEWEST = MethodHandles.arrayElementVarHandle(int[].class);

    private static final int BEFORE = 8;
    private static final int EARLIER = 12;
    private static final int NUMBER = 16;
    private static final int LENGTH = 20;
    private static final int HEAD_BYTES = 24;

    /** What a key costs in the arrays that lead to it, roughly. */
    private static final int KEY_BYTES = 40;

    private static final long HASH = 0xFFFF_FFFFL << 32;

    private final Arena arena = new Arena();

    /**
     * The upper half of a key's hash, then its number; 0 is free. A key is in the first slot that was free from the place on that
     * its hash names. At most half of them are taken; a power of two.
     */
    private volatile long[] slots = new long[1 << 8];

    /** Of key <i>n</i>: at 2<i>n</i> the position of the key, and behind it that of its newest version. */
    private volatile int[] keys = new int[1 << 8];

    /** Written last by the one that appends, read first by those that want them in order. */
    private volatile int count;

    /** The numbers of keys by their first encoded key; no other key lies between those of its versions. */
    private final ConcurrentNavigableMap<byte[], Integer> inOrder =
            new ConcurrentSkipListMap<>(Arrays::compareUnsigned);

    /** Keys up to this number are in order. */
    private volatile int ordered;

    /** All keys that are not in order yet lie from here to {@link #greatest}. Both begin anew when there are none. */
    private volatile byte[] least = {};

    private volatile byte[] greatest = {};

    /**
     * Appends the next version of a key; one of the same revision takes the place of the last.
     *
     * @throws IllegalArgumentException when it is older than the last
     */
    void put(Probe probe, Version version) {
        int key = find(probe);
        if (key == 0) {
            key = add(probe);
        }
        int before = newest(key);
        if (before != 0) {
            long newest = revisionOf(before);
            if (version.modRevision() < newest) {
                throw new IllegalArgumentException("revision " + version.modRevision() + " cannot follow " + newest);
            }
            if (version.modRevision() == newest) {
                before = link(before, BEFORE); // nobody reads this revision yet
            }
        }
        NEWEST.setRelease(keys, 2 * key + 1, write(version, before));
    }

    private int write(Version version, int before) {
        int number = before == 0 ? 0 : link(before, NUMBER) + 1;
        int earlier = before;
        for (int bit = number; bit != 0 && (bit & 1) == 0; bit >>= 1) {
            earlier = link(earlier, EARLIER);
        }
        byte[] head = VersionCodec.encodeHead(version).unsafeArray();
        byte[] value = (version instanceof Version.Live live ? live.value() : Bytes.EMPTY).unsafeArray();
        int position = arena.reserve(HEAD_BYTES + head.length + value.length);
        byte[] chunk = arena.chunk(position);
        int at = Arena.offset(position);
        LONG.set(chunk, at, version.modRevision());
        INT.set(chunk, at + BEFORE, before);
        INT.set(chunk, at + EARLIER, earlier);
        INT.set(chunk, at + NUMBER, number);
        INT.set(chunk, at + LENGTH, head.length + value.length);
        System.arraycopy(head, 0, chunk, at + HEAD_BYTES, head.length);
        System.arraycopy(value, 0, chunk, at + HEAD_BYTES + head.length, value.length);
        return position;
    }

    private int add(Probe probe) {
        int key = count + 1;
        if (2 * key + 1 >= keys.length) {
            keys = Arrays.copyOf(keys, 2 * keys.length);
        }
        if (key > slots.length / 2) {
            grow();
        }
        byte[] encoded = probe.key();
        int position = arena.reserve(Integer.BYTES + encoded.length);
        byte[] chunk = arena.chunk(position);
        INT.set(chunk, Arena.offset(position), encoded.length);
        System.arraycopy(encoded, 0, chunk, Arena.offset(position) + Integer.BYTES, encoded.length);
        keys[2 * key] = position;
        place(slots, probe.hash() & HASH | key);
        widen(encoded);
        count = key;
        return key;
    }

    private void widen(byte[] key) {
        boolean alone = ordered == count;
        if (alone || Arrays.compareUnsigned(key, least) < 0) {
            least = key;
        }
        if (alone || Arrays.compareUnsigned(key, greatest) > 0) {
            greatest = key;
        }
    }

    /** Whoever reads the former slots goes on to find there what was published by then. */
    private void grow() {
        long[] larger = new long[2 * slots.length];
        for (long slot : slots) {
            if (slot != 0) {
                place(larger, slot);
            }
        }
        slots = larger;
    }

    private static void place(long[] all, long slot) {
        int at = (int) (slot >>> 32);
        while (all[at & all.length - 1] != 0) {
            at++;
        }
        SLOT.setRelease(all, at & all.length - 1, slot);
    }

    /** @return the number of the key, 0 when it is not there */
    private int find(Probe probe) {
        long[] all = slots;
        int at = (int) (probe.hash() >>> 32);
        while (true) {
            long slot = (long) SLOT.getAcquire(all, at++ & all.length - 1);
            if (slot == 0 || (slot & HASH) == (probe.hash() & HASH) && isOf((int) slot, probe.key())) {
                return (int) slot;
            }
        }
    }

    private boolean isOf(int key, byte[] encoded) {
        int position = keys[2 * key];
        byte[] chunk = arena.chunk(position);
        int at = Arena.offset(position);
        int subject = EncodedKeys.subjectLength(encoded);
        int from = at + Integer.BYTES;
        return (int) INT.get(chunk, at) == encoded.length
                && Arrays.equals(chunk, from, from + subject, encoded, 0, subject);
    }

    private int newest(int key) {
        return (int) NEWEST.getAcquire(keys, 2 * key + 1);
    }

    private long revisionOf(int version) {
        return (long) LONG.get(arena.chunk(version), Arena.offset(version));
    }

    private int link(int version, int field) {
        return (int) INT.get(arena.chunk(version), Arena.offset(version) + field);
    }

    private Version version(int position) {
        byte[] chunk = arena.chunk(position);
        int from = Arena.offset(position) + HEAD_BYTES;
        BinaryReader encoded = new BinaryReader(Bytes.wrap(chunk), from, from + link(position, LENGTH));
        return VersionCodec.decode(revisionOf(position), encoded);
    }

    /** The newest version at or below the probe's revision. */
    Optional<Version> at(Probe probe) {
        int key = find(probe);
        long revision = EncodedKeys.revisionOf(probe.key());
        int version = key == 0 ? 0 : newest(key);
        while (version != 0 && revisionOf(version) > revision) {
            int earlier = link(version, EARLIER);
            version = earlier != 0 && revisionOf(earlier) > revision ? earlier : link(version, BEFORE);
        }
        return version == 0 ? Optional.empty() : Optional.of(version(version));
    }

    /** Of a key that has as many, from 0, the oldest. */
    private int numbered(int newest, int number) {
        int version = newest;
        for (int at = link(version, NUMBER); at > number; at = link(version, NUMBER)) {
            version = link(version, (at & at - 1) >= number ? EARLIER : BEFORE);
        }
        return version;
    }

    private byte[] keyOf(int key) {
        int position = keys[2 * key];
        byte[] chunk = arena.chunk(position);
        int from = Arena.offset(position) + Integer.BYTES;
        return Arrays.copyOfRange(chunk, from, from + (int) INT.get(chunk, from - Integer.BYTES));
    }

    /** See {@link MemTable#versions}. */
    Iterator<VersionEntry> versions(byte[] from, byte[] to, boolean reverse) {
        boolean complete = ordered == count
                || Arrays.compareUnsigned(greatest, from) < 0
                || Arrays.compareUnsigned(least, to) >= 0;
        if (!complete) {
            bringInOrder();
        }
        NavigableMap<byte[], Integer> part = inOrder.subMap(from, true, to, false);
        return new Versions((reverse ? part.descendingMap() : part).entrySet().iterator(), reverse);
    }

    private synchronized void bringInOrder() {
        int last = count;
        sorted(ordered, last).forEach(key -> inOrder.put(key.getKey(), key.getValue()));
        ordered = last;
    }

    /** Visits all versions in order, when no more will come. */
    void forEach(MemTable.Visitor visitor) {
        for (Versions all = new Versions(sorted(0, count).iterator(), false); all.hasNext(); ) {
            MemVersion version = all.next();
            int at = version.position;
            visitor.visit(version.key(), arena.chunk(at), Arena.offset(at) + HEAD_BYTES, link(at, LENGTH));
        }
    }

    private List<Map.Entry<byte[], Integer>> sorted(int after, int last) {
        List<Map.Entry<byte[], Integer>> found = new ArrayList<>(last - after);
        for (int key = after + 1; key <= last; key++) {
            found.add(Map.entry(keyOf(key), key));
        }
        found.sort(Map.Entry.comparingByKey(Arrays::compareUnsigned));
        return found;
    }

    /** An estimate. The thread that appends. */
    long heapBytes() {
        return arena.taken() + (long) count * KEY_BYTES;
    }

    /** Of each key the newest first; all the other way round when {@code reverse}. */
    private final class Versions implements Iterator<VersionEntry> {
        private final Iterator<Map.Entry<byte[], Integer>> keys;
        private final boolean reverse;
        private byte[] key = {};
        private int newest;

        /** The next one of this key, 0 when there is none. */
        private int next;

        Versions(Iterator<Map.Entry<byte[], Integer>> keys, boolean reverse) {
            this.keys = keys;
            this.reverse = reverse;
        }

        @Override
        public boolean hasNext() {
            while (next == 0 && keys.hasNext()) {
                Map.Entry<byte[], Integer> entry = keys.next();
                key = entry.getKey();
                newest = newest(entry.getValue());
                next = newest != 0 && reverse ? numbered(newest, 0) : newest;
            }
            return next != 0;
        }

        @Override
        public MemVersion next() {
            if (!hasNext()) {
                throw new java.util.NoSuchElementException();
            }
            int version = next;
            if (!reverse) {
                next = link(version, BEFORE);
            } else {
                next = version == newest ? 0 : numbered(newest, link(version, NUMBER) + 1);
            }
            return new MemVersion(EncodedKeys.atRevision(key, revisionOf(version)), version);
        }
    }

    private final class MemVersion implements VersionEntry {
        private final byte[] key;
        private final int position;

        MemVersion(byte[] key, int position) {
            this.key = key;
            this.position = position;
        }

        @Override
        public byte[] key() {
            return key;
        }

        @Override
        public boolean isLive() {
            return !VersionCodec.isTombstone(arena.chunk(position)[Arena.offset(position) + HEAD_BYTES]);
        }

        @Override
        public Version version() {
            return MemVersions.this.version(position);
        }
    }
}
