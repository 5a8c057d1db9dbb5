package dev.parley.store.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.parley.store.command.LockCommand;
import dev.parley.store.command.Outcome;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.KeyRange;
import dev.parley.store.state.Guards.Guard;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GuardIndexTest {
    private final SplittableRandom random = new SplittableRandom(1);

    /** Few different bytes make prefixes nest, and 00 and FF are the edge cases of a prefix's range. */
    private Bytes randomBytes() {
        byte[] bytes = new byte[random.nextInt(4)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.nextInt(-1, 2);
        }
        return Bytes.wrap(bytes);
    }

    private KeyRange randomRange() {
        return new KeyRange(randomBytes(), random.nextInt(5) == 0 ? Optional.empty() : Optional.of(randomBytes()));
    }

    @Test
    void findsTheSameGuardsInTheSameOrderAsAComparisonWithEach() {
        for (int round = 0; round < 5_000; round++) {
            List<Guard> guards = IntStream.range(0, random.nextInt(12))
                    .mapToObj(number -> new Guard("lock", "g" + number, randomBytes()))
                    .toList();
            List<KeyRange> ranges =
                    Stream.generate(this::randomRange).limit(random.nextInt(3)).toList();

            List<Guard> expected = guards.stream()
                    .filter(guard -> ranges.stream().anyMatch(KeyRange.prefix(guard.prefix())::overlaps))
                    .toList();
            assertEquals(expected, new GuardIndex(guards).overlapping(ranges), ranges::toString);
        }
    }

    @Test
    void theCachedIndexFollowsChangesFromTheLogAndFromCopiedTables() {
        var script = new StateScript();
        var write = StateScript.put("a/1", "x");
        assertInstanceOf(Outcome.Stored.class, script.run(write));

        script.run(new LockCommand.PutGuard("lock", "g", Bytes.utf8("a/")));
        assertInstanceOf(Outcome.Guarded.class, script.run(write));

        script.elsewhere(() -> script.run(new LockCommand.PutGuard("lock", "g", Bytes.utf8("b/"))));
        assertInstanceOf(Outcome.Stored.class, script.run(write));
        assertInstanceOf(Outcome.Guarded.class, script.run(StateScript.put("b/1", "x")));

        script.run(new LockCommand.DeleteGuard("lock", "g"));
        assertInstanceOf(Outcome.Stored.class, script.run(StateScript.put("b/1", "x")));
    }
}
