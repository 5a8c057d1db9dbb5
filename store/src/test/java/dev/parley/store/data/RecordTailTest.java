package dev.parley.store.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RecordTailTest {
    enum Shade {
        PLAIN,
        DARK
    }

    record Sample(
            String name,
            @Tagged(tag = 1, level = 15) long number,
            @Tagged(tag = 2, level = 15) Shade shade,
            @Tagged(tag = 4, level = 17) List<String> texts) {}

    private static final Sample HEAD = new Sample("a", 0, Shade.PLAIN, List.of());

    private static Sample read(String hex) {
        return RecordTail.read(new BinaryReader(Bytes.wrap(HexFormat.of().parseHex(hex))), HEAD);
    }

    private static void check(Sample sample, int level, String hex) {
        Bytes tail = RecordTail.write(new BinaryWriter(16), sample).toBytes();
        assertEquals(hex, HexFormat.of().formatHex(tail.toArray()));
        assertEquals(sample, read(hex));
        assertEquals(level, RecordTail.level(sample));
    }

    @Test
    void onlyComponentsThatAreSetTakeBytesAndRaiseTheLevel() {
        check(HEAD, 1, "");
        check(new Sample("a", 7, Shade.DARK, List.of()), 15, "010000000000000007" + "0200000001");
        check(new Sample("a", 0, Shade.DARK, List.of("x")), 17, "0200000001" + "0400000001000178");
    }

    @Test
    void unknownRepeatedAndTruncatedFieldsAreMalformed() {
        for (String hex : List.of("00", "0300", "0200000002", "02000000010200000001", "0100", "047fffffff")) {
            assertThrows(Malformed.class, () -> read(hex), hex);
        }
    }
}
