package dev.parley.store.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SealingStreamTest {
    private static final int PIECE = SealedFormat.PIECE_BYTES;
    private static final ArchiveKey KEY = key(7);
    private static final int LINE = SealedFormat.lineBytes();

    private static byte[] random(int seed, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(seed).nextBytes(bytes);
        return bytes;
    }

    private static ArchiveKey key(int seed) {
        return ArchiveKey.ofBytes(random(seed, 32)).orElseThrow();
    }

    private static byte[] sealed(byte[] content) throws IOException {
        var file = new ByteArrayOutputStream();
        var sealing = new SealingStream(file, KEY, random(8, SealingStream.SALT_BYTES));
        int half = content.length / 2;
        sealing.write(content, 0, half);
        sealing.write(content, half, content.length - half);
        sealing.finish();
        return file.toByteArray();
    }

    private static byte[] opened(byte[] file, ArchiveKey key) throws IOException {
        return new UnsealingStream(new ByteArrayInputStream(file), key).readAllBytes();
    }

    private static String damage(byte[] file, ArchiveKey key) {
        return assertThrows(UnsealingStream.Damage.class, () -> opened(file, key))
                .verdict()
                .toString();
    }

    @Test
    void whatWasSealedComesBackWhateverItsLength() throws IOException {
        for (int length : List.of(0, 1, PIECE - 1, PIECE, PIECE + 1, 3 * PIECE)) {
            byte[] content = random(length, length);
            byte[] file = sealed(content);
            assertArrayEquals(content, opened(file, KEY), "of " + length);
            assertEquals(
                    LINE + length + SealedFormat.TAG_BYTES * Math.max(1, (length + PIECE - 1) / PIECE), file.length);
        }
    }

    @Test
    void aChangedByteIsNamedByItsPlace() throws IOException {
        byte[] file = sealed(random(1, 2 * PIECE + 5));
        int second = LINE + PIECE + SealedFormat.TAG_BYTES;
        int last = second + PIECE + SealedFormat.TAG_BYTES;
        for (int at : List.of(0, LINE / 2, LINE - 1)) {
            assertEquals(
                    "the first line: the header was modified, or has a format that this version of Parley cannot read",
                    damage(changed(file, at), KEY));
        }
        assertEquals(
                "bytes " + LINE + " to " + second + ": the data was modified", damage(changed(file, second - 1), KEY));
        assertEquals("bytes " + second + " to " + last + ": the data was modified", damage(changed(file, second), KEY));
        String end = ": the data was modified or truncated";
        assertEquals("bytes " + last + " to " + file.length + end, damage(changed(file, last), KEY));
        assertEquals("bytes " + second + " to " + last + end, damage(Arrays.copyOf(file, last), KEY));
        assertEquals("bytes " + LINE + " to " + LINE + end, damage(Arrays.copyOf(file, LINE), KEY));
    }

    private static byte[] changed(byte[] file, int at) {
        byte[] changed = file.clone();
        changed[at] ^= 1;
        return changed;
    }

    @Test
    void aWrongKeyIsNamed() throws IOException {
        assertEquals(
                "the key: the key file contains the key " + key(9).fingerprint()
                        + ", but the backup was encrypted with the key " + KEY.fingerprint(),
                damage(sealed(new byte[10]), key(9)));
    }

    @Test
    void aKeyIsReadAsToolsPrintIt() {
        byte[] secret = random(7, 32);
        for (String text : List.of(
                HexFormat.of().formatHex(secret) + "\n",
                HexFormat.of().withUpperCase().formatHex(secret),
                Base64.getEncoder().encodeToString(secret) + "\r\n")) {
            assertEquals(Optional.of(KEY), ArchiveKey.parse(text), text);
        }
        for (String text : List.of("", "a passphrase", "0123456789abcdef", "x".repeat(33))) {
            assertEquals(Optional.empty(), ArchiveKey.parse(text), text);
        }
        assertFalse(KEY.toString().contains(HexFormat.of().formatHex(secret, 0, 4)));
    }
}
