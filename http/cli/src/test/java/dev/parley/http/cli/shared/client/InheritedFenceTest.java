package dev.parley.http.cli.shared.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.Submission.Fence;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class InheritedFenceTest {
    private static final List<String> PIECES =
            List.of("a", "7", "/", ":", "@", ",", " ", "%", "+", ".", "ü", "😀", "election/");
    private static final List<String> KINDS = List.of("lock", "semaphore", "election");

    private final SplittableRandom random = new SplittableRandom(129);

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String text() {
        return Stream.generate(() -> pick(PIECES)).limit(random.nextInt(1, 8)).collect(Collectors.joining());
    }

    @Test
    void everyNameSurvivesTheVariable() {
        for (int round = 0; round < 1_000; round++) {
            List<InheritedFence> all = Stream.generate(() -> new InheritedFence(
                            new Fence(pick(KINDS), "a" + text() + "z", random.nextLong(1, 1L << 53)),
                            pick(List.of("", "log")),
                            List.of("http://a:1", "https://[::1]:2").subList(0, random.nextInt(3))))
                    .limit(random.nextInt(4))
                    .toList();

            assertEquals(all, InheritedFence.allIn(Map.of(InheritedFence.VARIABLE, InheritedFence.join(all))));
        }
    }
}
