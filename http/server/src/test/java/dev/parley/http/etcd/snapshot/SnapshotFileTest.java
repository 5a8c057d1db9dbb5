package dev.parley.http.etcd.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.parley.http.etcd.message.KeyValue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    private static final int PAGE = 4_096;
    private static final List<SnapshotLease> LEASES =
            List.of(new SnapshotLease(7, 60, 12), new SnapshotLease(-3, 9_000_000_000L, 0));

    @TempDir
    Path directory;

    private Path file() {
        return directory.resolve("snapshot.db");
    }

    private static KeyValue put(String key, long revision, int bytes) {
        byte[] value = new byte[bytes];
        Arrays.fill(value, (byte) revision);
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setCreateRevision(revision)
                .setModRevision(revision)
                .setVersion(1)
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    /** @param sizes of the values, of which each gets a revision */
    private List<KeyValue> save(int keys, int... sizes) throws IOException {
        TreeMap<String, KeyValue> live = new TreeMap<>();
        try (FileChannel out = FileChannel.open(file(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            SnapshotWriter snapshot = new SnapshotWriter(out);
            for (int i = 0; i < sizes.length; i++) {
                KeyValue put = put("k" + i % keys, i + 2, sizes[i]);
                snapshot.put(i + 2, 0, put.toByteArray());
                live.put(put.getKey().toStringUtf8(), put);
            }
            if (sizes.length > 0) {
                KeyValue gone = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k0"))
                        .build();
                snapshot.delete(sizes.length + 2, 0, gone.toByteArray());
                live.remove("k0");
            }
            snapshot.leases(LEASES);
            snapshot.finish(1);
        }
        Files.write(file(), sha256(Files.readAllBytes(file())), StandardOpenOption.APPEND);
        return List.copyOf(live.values());
    }

    private static byte[] sha256(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private List<KeyValue> read() throws IOException {
        try (SnapshotReader reader = SnapshotReader.open(file(), directory)) {
            assertEquals(LEASES, reader.leases());
            SnapshotReader.LiveKeys keys = reader.keys();
            List<KeyValue> all = new ArrayList<>();
            for (Optional<KeyValue> next = keys.next(); next.isPresent(); next = keys.next()) {
                all.add(next.get());
            }
            return all;
        }
    }

    @Test
    void anEmptyDatabaseIsRead() throws IOException {
        assertEquals(save(1), read());
    }

    /** Three levels of pages, and values that take up to 400 of them. */
    @Test
    void whatIsWrittenIsRead() throws IOException {
        Random random = new Random(1);
        int[] sizes = random.ints(20_000, 0, 200).toArray();
        for (int size : new int[] {4_000, 4_096, 9_000, 1_600_000}) {
            sizes[random.nextInt(10_000, 20_000)] = size;
        }
        List<KeyValue> written = save(17_000, sizes);
        assertEquals(16_999, written.size());
        assertEquals(written, read());
    }

    @Test
    void aCutOrDamagedFileIsRefused() throws IOException {
        save(10, 10, 20, 30);
        byte[] whole = Files.readAllBytes(file());
        for (int size : new int[] {0, 31, 32, 4_096, whole.length - 32, whole.length - 1}) {
            Files.write(file(), Arrays.copyOf(whole, size));
            assertTrue(
                    assertThrows(DamagedSnapshot.class, this::read).getMessage().contains("checksum"));
        }
        Files.writeString(file(), "no database at all");
        assertThrows(DamagedSnapshot.class, this::read);
    }

    private void writeWithChecksum(byte[] database) throws IOException {
        Files.write(file(), database);
        Files.write(file(), sha256(database), StandardOpenOption.APPEND);
    }

    private ByteBuffer database() throws IOException {
        byte[] whole = Files.readAllBytes(file());
        return ByteBuffer.wrap(Arrays.copyOf(whole, whole.length - 32)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Damage below a correct checksum. {@code -Dfuzz.seed} and {@code -Dfuzz.rounds} make it search further. */
    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("slow")
    void wrongPagesAreRefusedOrRead() throws IOException {
        save(200, new Random(2).ints(400, 0, 60).toArray());
        byte[] sound = database().array();
        int pages = sound.length / PAGE;
        Random random = new Random(Long.getLong("fuzz.seed", 3));
        int rounds = Integer.getInteger("fuzz.rounds", 1_000);
        int refused = 0;
        for (int round = 0; round < rounds; round++) {
            ByteBuffer database = ByteBuffer.wrap(sound.clone()).order(ByteOrder.LITTLE_ENDIAN);
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int page = random.nextInt(pages) * PAGE;
                int[] numbers = {0, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, PAGE, random.nextInt(pages), page / PAGE};
                if (random.nextBoolean()) {
                    database.putInt(page + 4 * random.nextInt(24), numbers[random.nextInt(numbers.length)]);
                } else {
                    database.put(page + random.nextInt(random.nextBoolean() ? 200 : PAGE), (byte) random.nextInt());
                }
            }
            for (int meta : new int[] {0, PAGE}) {
                long checksum = BoltFormat.checksum(database.slice(meta, PAGE));
                database.putLong(meta + BoltFormat.PAGE_HEAD_BYTES + BoltFormat.META_CHECKED_BYTES, checksum);
            }
            writeWithChecksum(
                    Arrays.copyOf(database.array(), round % 10 == 0 ? random.nextInt(sound.length) : sound.length));
            try (SnapshotReader reader = SnapshotReader.open(file(), directory)) {
                reader.leases();
                reader.users();
                long bytes = 0;
                SnapshotReader.LiveKeys keys = reader.keys();
                for (Optional<KeyValue> next = keys.next(); next.isPresent(); next = keys.next()) {
                    bytes += next.get().getValue().size();
                }
                assertTrue(bytes <= sound.length, "round " + round);
            } catch (DamagedSnapshot expected) {
                refused++;
            }
        }
        assertTrue(refused > rounds / 5 && refused < rounds, refused + " were refused");
    }

    /** In a large file the number of pages alone would allow a recursion that overflows the stack. */
    @Test
    void aPageThatIsItsOwnChildIsRefused() throws IOException {
        save(200, new Random(2).ints(400, 0, 60).toArray());
        ByteBuffer database = database();
        for (int at = 2 * PAGE; at < database.capacity(); at += PAGE) {
            if (database.getShort(at + 8) == BoltFormat.BRANCH) {
                database.putLong(at + BoltFormat.PAGE_HEAD_BYTES + 8, at / PAGE);
            }
        }
        Files.write(file(), database.array());
        try (FileChannel file = FileChannel.open(file())) {
            var reader = new BoltReader(file, 1L << 30);
            assertThrows(DamagedSnapshot.class, () -> reader.visit("key", (key, value) -> {}));
        }
    }

    @Test
    void usersAndRolesAreListed() throws Exception {
        SnapshotWithUsers.write(file(), "ann", "shop");
        try (SnapshotReader reader = SnapshotReader.open(file(), directory)) {
            assertEquals(List.of("ann"), reader.users());
            assertEquals(List.of("shop"), reader.roles());
        }
    }

    @Test
    void moreThanTheMemoryHoldsIsSortedOnDiskInStableOrder() throws IOException {
        Random random = new Random(4);
        List<byte[]> keys = Stream.generate(() -> new byte[] {(byte) random.nextInt(), (byte) random.nextInt(3)})
                .limit(5_000)
                .toList();
        List<String> expected = new ArrayList<>();
        List<String> sorted = new ArrayList<>();
        try (DiskSort sort = new DiskSort(directory, 10_000)) {
            for (int i = 0; i < keys.size(); i++) {
                sort.add(keys.get(i), new byte[] {(byte) (i >> 8), (byte) i});
                expected.add(String.format("%02x%02x%04x", keys.get(i)[0], keys.get(i)[1], i));
            }
            DiskSort.Sorted all = sort.sorted();
            for (Optional<DiskSort.Entry> next = all.next(); next.isPresent(); next = all.next()) {
                byte[] key = next.get().key();
                byte[] value = next.get().value();
                sorted.add(String.format("%02x%02x%02x%02x", key[0], key[1], value[0], value[1]));
            }
            expected.sort(null);
            assertEquals(expected, sorted);
        }
        try (Stream<Path> left = Files.list(directory)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
