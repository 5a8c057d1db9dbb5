package dev.parley.http.cli.shared.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlainFlagsTest {
    private final List<String> taken = new ArrayList<>();

    @Test
    void aValueStandsBehindItsFlagOrBehindAnEqualsSign() {
        assertTrue(read("--port 7071 --data=a=b --id n1"));
        assertEquals(List.of("--port 7071", "--data a=b", "--id n1"), taken);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--help", "--port", "--port --data x", "--port=", "-h", "x", "--port 1 x", "-- x", "--port -1"})
    void allElseLeavesAQuestion(String words) {
        assertFalse(read(words));
    }

    @Test
    void aFlagThatIsNotTakenLeavesAQuestion() {
        assertFalse(PlainFlags.read(List.of("--prot", "1"), (flag, value) -> false));
    }

    private boolean read(String words) {
        return PlainFlags.read(List.of(words.split(" ")), (flag, value) -> taken.add(flag + " " + value));
    }
}
