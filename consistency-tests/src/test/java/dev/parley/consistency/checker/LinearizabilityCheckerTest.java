package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.linearizability.Model;
import dev.parley.consistency.checker.linearizability.RegisterModel;
import dev.parley.consistency.checker.linearizability.VersionedRegisterModel;
import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {
    private static final Model REGISTER = new RegisterModel("register", Json.NULL);
    private static final SearchLimits LIMITS = new SearchLimits(Duration.ofSeconds(20), 64 << 20, 2);

    private static Verdict check(History history) {
        return new LinearizabilityChecker(REGISTER).check(history, LIMITS);
    }

    @Test
    void aCorrectRegisterIsValid() {
        for (int seed = 0; seed < 200; seed++) {
            History history = RandomHistories.linearizable(new Random(seed), 200, 2, 5, 0.05);
            assertEquals(Validity.VALID, check(history).answer(), "seed " + seed);
        }
    }

    @Test
    void everyPrefixOfAValidHistoryIsValid() {
        History history = RandomHistories.linearizable(new Random(7), 120, 1, 4, 0.05);
        for (int length = 0; length <= history.events().size(); length += 5) {
            History prefix = new History("prefix", history.events().subList(0, length));
            assertEquals(Validity.VALID, check(prefix).answer(), "length " + length);
        }
    }

    @Test
    void processNamesAndTimestampsDoNotMatter() {
        for (int seed = 0; seed < 300; seed++) {
            History history = RandomHistories.small(new Random(seed), 6, RandomHistories.REGISTER);
            List<HistoryEvent> renamed = history.events().stream()
                    .map(event -> new HistoryEvent(
                            event.position(),
                            event.line(),
                            "p" + (1000 - Integer.parseInt(event.process())),
                            event.type(),
                            event.f(),
                            event.key(),
                            event.value(),
                            event.timeNanos() + 12345,
                            event.fields()))
                    .toList();
            assertEquals(
                    check(history).answer(),
                    check(new History("renamed", renamed)).answer());
        }
    }

    @Test
    void aReadOfAValueNobodyWroteIsInvalid() {
        List<HistoryEvent> events =
                RandomHistories.linearizable(new Random(3), 200, 1, 4, 0.05).events();
        for (HistoryEvent event : events) {
            if (event.f().equals("read") && event.type() == Type.OK) {
                List<HistoryEvent> changed = new ArrayList<>(events);
                changed.set(event.position(), with(event, event.position(), Json.of(777)));
                Verdict verdict = check(new History("changed", changed));
                assertEquals(Validity.INVALID, verdict.answer());
                assertExplained(verdict, "777 was never written");
            }
        }
    }

    /** Operations that last longer allow more orders. */
    @Test
    void longerOperationsKeepAValidHistoryValid() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<HistoryEvent> events = new ArrayList<>(
                    RandomHistories.linearizable(random, 60, 1, 3, 0.05).events());
            for (int swap = 0; swap < 60; swap++) {
                int i = random.nextInt(events.size() - 1);
                HistoryEvent a = events.get(i);
                HistoryEvent b = events.get(i + 1);
                if (a.type() != Type.INVOKE
                        && b.type() == Type.INVOKE
                        && !a.process().equals(b.process())) {
                    events.set(i, with(b, i, b.value()));
                    events.set(i + 1, with(a, i + 1, a.value()));
                }
            }
            assertEquals(Validity.VALID, check(new History("longer", events)).answer(), "seed " + seed);
        }
    }

    private static HistoryEvent with(HistoryEvent event, int position, Json value) {
        return new HistoryEvent(
                position,
                position + 1,
                event.process(),
                event.type(),
                event.f(),
                event.key(),
                value,
                event.timeNanos(),
                event.fields());
    }

    @Test
    void sixteenThousandOperationsOnAHundredKeysAreCheckedWithinTheStandardLimits() {
        History history = RandomHistories.linearizable(new Random(1), 16_000, 100, 10, 0.02);
        assertEquals(
                Validity.VALID,
                new LinearizabilityChecker(REGISTER)
                        .check(history, SearchLimits.standard())
                        .answer());
    }

    @Test
    void aHardHistoryIsUnknownAfterItsTimeLimit() {
        HistoryBuilder history = new HistoryBuilder();
        addHardOperations(history, "");
        Verdict verdict = new LinearizabilityChecker(REGISTER)
                .check(history.history(), new SearchLimits(Duration.ofSeconds(2), 16 << 20, 2));
        assertEquals(Validity.UNKNOWN, verdict.answer());
        assertEquals("out-of-time", verdict.findings().getFirst().kind());
    }

    /** There are more hard keys than threads, and the key with the violation comes last. */
    @Test
    void hardKeysDoNotHideAViolationOfAnother() {
        HistoryBuilder history = new HistoryBuilder();
        for (int key = 0; key < 8; key++) {
            addHardOperations(history, "h" + key);
        }
        history.add(900, Type.INVOKE, "write", "z", Json.of(1));
        history.add(900, Type.OK, "write", "z", Json.of(1));
        history.add(900, Type.INVOKE, "read", "z", Json.NULL);
        history.add(900, Type.OK, "read", "z", Json.of(2));
        for (Model model : List.of(REGISTER, new VersionedRegisterModel())) {
            Verdict verdict = new LinearizabilityChecker(model).check(history.history(), LIMITS);
            assertEquals(Validity.INVALID, verdict.answer(), model.name());
            assertEquals("z", verdict.findings().getFirst().key());
        }
    }

    @Test
    void aStaleReadIsFoundWhereTheSearchDoesNotEnd() {
        HistoryBuilder history = new HistoryBuilder();
        history.addOperation(100, "write", Json.of("old"), Type.OK, Json.of("old"));
        history.addOperation(100, "write", Json.of("new"), Type.OK, Json.of("new"));
        addHardOperations(history, "");
        history.addOperation(101, "read", Json.NULL, Type.OK, Json.of("old"));
        Verdict verdict = check(history.history());
        assertEquals(Validity.INVALID, verdict.answer());
        assertExplained(verdict, "the value is stale");
    }

    /**
     * Both writes last all the time, so neither is the older one, but a value that was written once cannot come back.
     */
    @Test
    void aValueThatComesBackIsFoundWhereTheSearchDoesNotEnd() {
        HistoryBuilder history = new HistoryBuilder();
        history.add(100, Type.INVOKE, "write", "", Json.of("a"));
        history.add(101, Type.INVOKE, "write", "", Json.of("b"));
        addHardOperations(history, "");
        for (String value : List.of("a", "b", "a")) {
            history.addOperation(102, "read", Json.NULL, Type.OK, Json.of(value));
        }
        history.add(100, Type.OK, "write", "", Json.of("a"));
        history.add(101, Type.OK, "write", "", Json.of("b"));
        Verdict verdict = check(history.history());
        assertEquals(Validity.INVALID, verdict.answer());
        assertExplained(verdict, "process 102's read \"a\"");
    }

    private static void assertExplained(Verdict verdict, String words) {
        String sentence = verdict.findings().getFirst().sentence();
        assertTrue(sentence.contains(words), sentence);
    }

    @Test
    void whatIsRefutedWithoutASearchIsNotLinearizable() {
        int refuted = 0;
        for (int seed = 0; seed < 4000; seed++) {
            List<Operation> operations =
                    Operations.pair(RandomHistories.small(new Random(seed), 2 + seed % 6, RandomHistories.REGISTER));
            if (REGISTER.refuted(operations).isPresent()) {
                refuted++;
                assertFalse(BruteForce.isLinearizable(BruteForce::register, Json.NULL, operations), "seed " + seed);
            }
        }
        assertTrue(refuted > 300, "too few histories were refuted: " + refuted);
    }

    /**
     * Adds concurrent exchanges between eight values, one from each value to each other one, and three that are there
     * twice. A linearization is a path that uses each of them once, which does not exist, and the search must try very
     * many to see that.
     */
    private static void addHardOperations(HistoryBuilder history, String key) {
        List<Json> exchanges = new ArrayList<>();
        for (int from = 0; from < 8; from++) {
            for (int to = 0; to < 8; to++) {
                if (from != to) {
                    exchanges.add(Json.array(Json.of(from), Json.of(to)));
                }
            }
        }
        exchanges.addAll(exchanges.subList(0, 3));
        history.add(200, Type.INVOKE, "write", key, Json.of(0));
        history.add(200, Type.OK, "write", key, Json.of(0));
        for (Type type : List.of(Type.INVOKE, Type.OK)) {
            for (int i = 0; i < exchanges.size(); i++) {
                history.add(201 + i, type, "cas", key, exchanges.get(i));
            }
        }
    }

    @Test
    void anEmptyHistoryAndOneWithFaultsOnlyAreValid() {
        assertEquals(Validity.VALID, check(new History("empty", List.of())).answer());
        HistoryEvent fault = new HistoryEvent(
                0, 1, HistoryEvent.NEMESIS, Type.INFO, "kill", "", Json.NULL, 0, new Json.Obj(Map.of()));
        assertEquals(
                Validity.VALID, check(new History("faults", List.of(fault))).answer());
    }
}
