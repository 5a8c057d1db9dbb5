package dev.parley.http.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.command.Submission.Fence;
import dev.parley.store.data.LockName;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The spelling of names in fences, in paths and in stored keys. */
final class FenceTextTest {
    private static final List<String> PIECES =
            List.of("a|7|:|:12|/|%|%2F|%25|25|2F|,| |+|.|@|;|ü|😀|\n|lock/|election/|process/".split("\\|"));
    private static final List<String> KINDS = List.of("lock", "semaphore", "election");

    private final Random random = new Random(129);

    private Stream<String> texts() {
        return Stream.generate(() -> random.ints(random.nextInt(1, 7), 0, PIECES.size())
                        .mapToObj(PIECES::get)
                        .collect(Collectors.joining()))
                .limit(20_000);
    }

    @Test
    void everyNameSurvivesEachOfItsSpellings() {
        texts().filter(LockName::isValid).forEach(name -> {
            String encoded = LockPaths.encode(name);
            assertTrue(encoded.matches("[A-Za-z0-9._%-]+"), encoded);
            assertEquals(name, LockPaths.nameOf(encoded));

            var fence = new Fence(KINDS.get(random.nextInt(KINDS.size())), name, random.nextLong(1, 1L << 50));
            assertEquals(fence, FenceText.parse(FenceText.of(fence)));

            assertFalse(LockName.segment(name).contains("/"), name);
            assertEquals(name, LockName.ofSegment(LockName.segment(name)));
            assertEquals(5, LockName.leaseOf(new LockName(LockName.Kind.LOCK, name).grantKey(5, name)));
        });
    }

    @Test
    void anyTextIsRefusedOrNamesWhatItSays() {
        long accepted = texts().filter(text -> {
                    Fence fence;
                    try {
                        fence = FenceText.parse(text + ":12");
                    } catch (Problem refused) {
                        return false;
                    }
                    assertEquals(fence, FenceText.parse(FenceText.of(fence)));
                    assertEquals(12, fence.token());
                    assertTrue(
                            text.contains("%")
                                    || text.equals(fence.kind() + "/" + fence.name())
                                    || (text.equals(fence.name())
                                            && fence.kind().equals("lock")),
                            text);
                    return true;
                })
                .count();
        assertTrue(accepted > 2_000 && accepted < 18_000, () -> accepted + " were accepted");
    }

    @Test
    void aFenceNeedsNoEncodingWhereItHasOnlyOneMeaning() {
        assertEquals(new Fence("lock", "order:7", 12), FenceText.parse("order:7:12"));
        assertEquals(new Fence("lock", "a+b@c.d", 12), FenceText.parse("a+b@c.d:12"));
        assertEquals(new Fence("election", "orders/7", 12), FenceText.parse("election/orders/7:12"));
        assertEquals(new Fence("lock", "election/7", 12), FenceText.parse("election%2f7:12"));
    }

    @Test
    void aRefusalGivesTheRightSpelling() {
        Map.of(
                        "orders/7:12", "write orders%2F7:12.",
                        "election/a b:12", "write election/a%20b:12.",
                        "100%:12", "%25",
                        "Smith", "%2C",
                        "process/a%2Fb:12", "not valid")
                .forEach((text, advice) -> {
                    String detail = assertThrows(Problem.class, () -> FenceText.parse(text))
                            .getMessage();
                    assertTrue(detail.contains(advice), detail);
                });
    }

    @Test
    void theRuleForNamesHasTheseEdges() {
        Stream.of("a", "-", "...", ".a", "a b", "😀".repeat(128), "/".repeat(128))
                .forEach(name -> assertTrue(LockName.isValid(name), name));
        Stream.of(
                        "",
                        ".",
                        "..",
                        " a",
                        "a ",
                        "a\u00A0",
                        "a\tb",
                        "a\n",
                        "a\u0085b",
                        "a\uD83D",
                        "a\uFFFD",
                        "a".repeat(129))
                .forEach(name -> assertFalse(LockName.isValid(name), name));
    }
}
