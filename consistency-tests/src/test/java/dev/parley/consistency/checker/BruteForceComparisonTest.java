package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.BruteForce.Specification;
import dev.parley.consistency.checker.RandomHistories.Workload;
import dev.parley.consistency.checker.linearizability.SetModel;
import dev.parley.consistency.checker.linearizability.VersionedRegisterModel;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares checkers with {@link BruteForce} on small random histories. */
@Tag("slow")
class BruteForceComparisonTest {
    private static final int HISTORIES = Tier.seeds(2000);
    private static final SearchLimits LIMITS = new SearchLimits(Duration.ofSeconds(20), 64 << 20, 1);
    private static final Json EMPTY = new Json.Obj(Map.of());

    @Test
    void registers() {
        assertSameAnswers("cas-register", RandomHistories.REGISTER, BruteForce::register, Json.NULL);
    }

    /** Most violations of such registers are refuted without a search. */
    @Test
    void registersWithUniqueValues() {
        Workload workload = new RandomWorkload(List.of("read", "write"), 0) {
            private int written;

            @Override
            public Json argument(Random random, String f) {
                return f.equals("read") ? Json.NULL : Json.of(written++);
            }

            @Override
            public Json result(Random random, String f, Json argument) {
                return f.equals("read") ? Json.of(written - 1 - random.nextInt(3)) : argument;
            }
        };
        assertSameAnswers("register", workload, BruteForce::register, Json.NULL);
    }

    @Test
    void versionedRegisters() {
        Workload workload = new RandomWorkload(List.of("read", "read", "write", "write", "cas", "delete"), 3) {
            @Override
            public Json argument(Random random, String f) {
                return f.equals("delete") ? Json.NULL : RandomHistories.REGISTER.argument(random, f);
            }

            @Override
            public Json result(Random random, String f, Json argument) {
                return RandomHistories.REGISTER.result(random, f, argument);
            }

            /** A third of the results name a version: 0 to 2 for a read, 1 to 3 for a write. */
            @Override
            public Map<String, Json> fields(Random random, String f) {
                long lowest = f.equals("write") || f.equals("cas") ? 1 : 0;
                return random.nextInt(3) == 0 && !f.equals("delete")
                        ? Map.of("version", Json.of(lowest + random.nextInt(3)))
                        : Map.of();
            }
        };
        assertSameAnswers(
                new LinearizabilityChecker(new VersionedRegisterModel()),
                workload,
                BruteForce::versionedRegister,
                Json.array(Json.of(0), Json.NULL));
    }

    @Test
    void strings() {
        Workload workload = new RandomWorkload(List.of("get", "get", "append", "append", "append", "put"), 2) {
            @Override
            public Json argument(Random random, String f) {
                return f.equals("get") ? Json.NULL : Json.of(random.nextBoolean() ? "a" : "b");
            }

            @Override
            public Json result(Random random, String f, Json argument) {
                List<String> strings = List.of("", "a", "b", "ab", "ba", "aa");
                return f.equals("get") ? Json.of(strings.get(random.nextInt(strings.size()))) : argument;
            }
        };
        assertSameAnswers("kv", workload, BruteForce::string, Json.of(""));
    }

    @Test
    void mutexes() {
        assertSameAnswers(
                "mutex", new RandomWorkload(List.of("acquire", "release"), 0), BruteForce::mutex, Json.of(false));
    }

    /** Elements are added repeatedly, as by a client that got no answer. */
    @Test
    void growingSets() {
        Workload workload = new RandomWorkload(List.of("add", "add", "read"), 3);
        assertSameAnswers("set", workload, BruteForce::collection, EMPTY);
        assertSameAnswers(new LinearizabilityChecker(new SetModel()), workload, BruteForce::collection, EMPTY);
    }

    @Test
    void setsWithRemovals() {
        assertSameAnswers(
                "set", new RandomWorkload(List.of("add", "add", "read", "remove"), 2), BruteForce::collection, EMPTY);
    }

    @Test
    void queues() {
        assertSameAnswers(
                "unordered-queue", new RandomWorkload(List.of("enqueue", "dequeue"), 2), BruteForce::collection, EMPTY);
    }

    @Test
    void transactionsWhoseValuesRepeat() {
        assertSameAnswers("rw-register", new TransactionWorkload(false), BruteForce::transactions, EMPTY);
    }

    @Test
    void transactionsWithUniqueValues() {
        assertSameAnswers("rw-register", new TransactionWorkload(true), BruteForce::transactions, EMPTY);
    }

    /** The bounds of a counter are weaker than linearizability, but whatever leaves them is a violation. */
    @Test
    void countersOutOfBoundsAreNotLinearizable() {
        Workload workload = new RandomWorkload(List.of("read", "add", "add"), 0) {
            @Override
            public Json argument(Random random, String f) {
                return f.equals("read") ? Json.NULL : Json.of(random.nextInt(5) - 2);
            }

            @Override
            public Json result(Random random, String f, Json argument) {
                return f.equals("read") ? Json.of(random.nextInt(5) - 2) : argument;
            }
        };
        int invalid = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = RandomHistories.small(new Random(seed), 2 + seed % 5, workload);
            Validity answer = new CounterChecker(0).check(history, LIMITS).answer();
            if (BruteForce.isLinearizable(BruteForce::counter, Json.of(0), Operations.pair(history))) {
                assertNotEquals(Validity.INVALID, answer, () -> history.events().toString());
            }
            invalid += answer == Validity.INVALID ? 1 : 0;
        }
        assertTrue(invalid > HISTORIES / 5, "too few histories were invalid: " + invalid);
    }

    /** Operations drawn from a list. Elements are small numbers, and a read returns some of them. */
    private static class RandomWorkload implements Workload {
        private final List<String> operations;
        private final int elements;

        RandomWorkload(List<String> operations, int elements) {
            this.operations = operations;
            this.elements = elements;
        }

        @Override
        public String f(Random random) {
            return operations.get(random.nextInt(operations.size()));
        }

        @Override
        public Json argument(Random random, String f) {
            return elements == 0 || f.equals("read") || f.equals("dequeue")
                    ? Json.NULL
                    : Json.of(random.nextInt(elements));
        }

        @Override
        public Json result(Random random, String f, Json argument) {
            return switch (f) {
                case "dequeue" -> Json.of(random.nextInt(elements));
                case "read" ->
                    new Json.Array(random.ints(0, elements)
                            .limit(random.nextInt(elements + 1))
                            .distinct()
                            .mapToObj(Json::of)
                            .toList());
                default -> argument;
            };
        }
    }

    /** Transactions of one to three steps over two registers. */
    private static final class TransactionWorkload extends RandomWorkload {
        private final boolean unique;
        private int written;

        TransactionWorkload(boolean unique) {
            super(List.of("txn"), 0);
            this.unique = unique;
        }

        @Override
        public Json argument(Random random, String f) {
            List<Json> steps = new ArrayList<>();
            for (int step = 0; step <= random.nextInt(3); step++) {
                Json key = Json.of(random.nextBoolean() ? "x" : "y");
                steps.add(
                        random.nextBoolean()
                                ? Json.array(Json.of("w"), key, Json.of(unique ? written++ : random.nextInt(3)))
                                : Json.array(Json.of("r"), key, Json.NULL));
            }
            return new Json.Array(steps);
        }

        @Override
        public Json result(Random random, String f, Json argument) {
            return new Json.Array(argument.items().stream()
                    .map(step -> step.items().get(0).asText().equals("r")
                            ? Json.array(step.items().get(0), step.items().get(1), found(random))
                            : step)
                    .toList());
        }

        private Json found(Random random) {
            return random.nextInt(3) == 0
                    ? Json.NULL
                    : Json.of(unique ? written - 1 - random.nextInt(4) : random.nextInt(3));
        }
    }

    private static void assertSameAnswers(String model, Workload workload, Specification object, Json initial) {
        assertSameAnswers(Checkers.named(model).orElseThrow(), workload, object, initial);
    }

    private static void assertSameAnswers(Checker checker, Workload workload, Specification object, Json initial) {
        int invalid = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            History history = RandomHistories.small(new Random(seed), 2 + seed % 6, workload);
            boolean valid = BruteForce.isLinearizable(object, initial, Operations.pair(history));
            assertEquals(
                    valid ? Validity.VALID : Validity.INVALID,
                    checker.check(history, LIMITS).answer(),
                    () -> history.events().toString());
            invalid += valid ? 0 : 1;
        }
        assertTrue(
                invalid > HISTORIES / 10 && invalid < HISTORIES * 9 / 10,
                "the random histories must be of both kinds, but so many were invalid: " + invalid);
    }
}
