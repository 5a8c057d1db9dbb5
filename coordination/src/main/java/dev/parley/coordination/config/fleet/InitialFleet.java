package dev.parley.coordination.config.fleet;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The names of the instances that were running when a roll-out began, as a Bloom filter that each census hands on to the next. It errs only
 * by taking a new instance for an old one, which then cannot succeed a crashed canary: for about 1 in 400 among 10,000 instances, and next
 * to never among 1,000.
 */
final class InitialFleet {
    private static final int BYTES_PER_NAME = 8;
    private static final int BYTES_MAX = 16 << 10;
    private static final int HASHES = 6;

    private final BitSet bits;
    private final int size;

    /** @param encoded empty if the names are unknown, in which case no instance is new */
    InitialFleet(String encoded) {
        byte[] bytes = Base64.getDecoder().decode(encoded);
        this.bits = BitSet.valueOf(bytes);
        this.size = bytes.length * Byte.SIZE;
    }

    static String encode(List<String> names) {
        byte[] bytes = new byte[Math.min(BYTES_MAX, (names.size() + 1) * BYTES_PER_NAME)];
        names.stream()
                .flatMapToInt(name -> positions(name, bytes.length * Byte.SIZE))
                .forEach(bit -> bytes[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE)));
        return Base64.getEncoder().encodeToString(bytes);
    }

    boolean isNew(String name) {
        return size > 0 && !positions(name, size).allMatch(bits::get);
    }

    private static IntStream positions(String name, int size) {
        return IntStream.range(0, HASHES)
                .map(seed -> Math.floorMod(
                        Hashing.murmur3_32_fixed(seed)
                                .hashString(name, StandardCharsets.UTF_8)
                                .asInt(),
                        size));
    }
}
