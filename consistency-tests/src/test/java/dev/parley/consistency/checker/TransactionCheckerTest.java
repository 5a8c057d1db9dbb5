package dev.parley.consistency.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.HistoryEvent;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges transactions that a simulated store executed, correctly or with stale reads. */
class TransactionCheckerTest {
    private static final SearchLimits LIMITS = new SearchLimits(Duration.ofSeconds(20), 64 << 20, 2);
    private static final int CLIENTS = 4;

    private static Verdict check(boolean lists, History history) {
        return (lists ? TransactionChecker.ofLists() : TransactionChecker.ofRegisters(Json.NULL))
                .check(history, LIMITS);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aCorrectStoreIsValid(boolean lists) {
        for (int seed = 0; seed < Tier.seeds(60); seed++) {
            Verdict verdict = check(lists, execute(new Random(seed), lists, 300, 0));
            assertEquals(
                    Validity.VALID, verdict.answer(), () -> verdict.findings().toString());
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    @Tag("slow")
    void staleReadsAreInvalidExactlyWhenNoSerialOrderExists(boolean lists) {
        int invalid = 0;
        for (int seed = 0; seed < Tier.seeds(3000); seed++) {
            History history = execute(new Random(seed), lists, 5, 0.25);
            assertSameAsBruteForce(lists, history);
            invalid += check(lists, history).answer() == Validity.INVALID ? 1 : 0;
        }
        assertTrue(invalid > Tier.seeds(100), "too few histories were invalid: " + invalid);
    }

    /** A transaction of unknown outcome happened as a whole or not at all, and an aborted one did not. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    @Tag("slow")
    void unknownAndAbortedTransactionsAreJudgedByWhatOthersRead(boolean lists) {
        for (int seed = 0; seed < Tier.seeds(6000); seed++) {
            History history = execute(new Random(seed), lists, 5, 0.15);
            assertSameAsBruteForce(lists, withoutSomeAnswers(new Random(seed), history));
        }
    }

    /** Turns some acknowledgements into an {@code info} or a {@code fail}, although the transaction was executed. */
    private static History withoutSomeAnswers(Random random, History history) {
        HistoryBuilder changed = new HistoryBuilder();
        Map<String, Json> arguments = new HashMap<>();
        for (HistoryEvent event : history.events()) {
            if (event.type() == Type.INVOKE) {
                arguments.put(event.process(), event.value());
            }
            int draw = random.nextInt(8);
            Type type = event.type() == Type.INVOKE || draw > 2 ? event.type() : draw == 0 ? Type.FAIL : Type.INFO;
            Json value = type == event.type() ? event.value() : arguments.get(event.process());
            changed.add(Integer.parseInt(event.process()), type, "txn", "", value);
        }
        return changed.history();
    }

    private static void assertSameAsBruteForce(boolean lists, History history) {
        boolean serializable =
                BruteForce.isLinearizable(BruteForce::transactions, new Json.Obj(Map.of()), Operations.pair(history));
        Verdict verdict = check(lists, history);
        assertEquals(
                serializable ? Validity.VALID : Validity.INVALID,
                verdict.answer(),
                () -> history.events() + "\n" + verdict.findings());
    }

    @Test
    void twentyThousandTransactionsGetAVerdict() {
        assertEquals(
                Validity.VALID,
                check(true, execute(new Random(1), true, 20_000, 0)).answer());
    }

    /** Executes transactions of several clients, each at one moment between its invocation and its completion. */
    private static History execute(Random random, boolean lists, int transactions, double stale) {
        HistoryBuilder history = new HistoryBuilder();
        Map<String, List<Json>> writes = new HashMap<>();
        Json[] arguments = new Json[CLIENTS];
        Json[] results = new Json[CLIENTS];
        int written = 0;
        int begun = 0;
        int open = 0;
        while (begun < transactions || open > 0) {
            int client = random.nextInt(CLIENTS);
            if (arguments[client] == null && begun < transactions) {
                List<Json> steps = new ArrayList<>();
                for (int step = 0; step <= random.nextInt(3); step++) {
                    // New keys now and then keep the lists short.
                    Json key = Json.of("k" + begun / 200 + random.nextInt(2));
                    steps.add(
                            random.nextBoolean()
                                    ? Json.array(Json.of(lists ? "append" : "w"), key, Json.of(written++))
                                    : Json.array(Json.of("r"), key, Json.NULL));
                }
                arguments[client] = new Json.Array(steps);
                history.add(client, Type.INVOKE, "txn", "", arguments[client]);
                begun++;
                open++;
            } else if (arguments[client] != null && results[client] == null) {
                results[client] = new Json.Array(arguments[client].items().stream()
                        .map(step -> execute(random, lists, writes, step, stale))
                        .toList());
            } else if (arguments[client] != null) {
                history.add(client, Type.OK, "txn", "", results[client]);
                arguments[client] = null;
                results[client] = null;
                open--;
            }
        }
        return history.history();
    }

    /** Executes one step. With the probability {@code stale} a read shows an earlier state of the key. */
    private static Json execute(Random random, boolean lists, Map<String, List<Json>> writes, Json step, double stale) {
        List<Json> all = writes.computeIfAbsent(step.items().get(1).asText(), key -> new ArrayList<>());
        if (!step.items().get(0).asText().equals("r")) {
            all.add(step.items().get(2));
            return step;
        }
        int shown = random.nextDouble() < stale && !all.isEmpty() ? random.nextInt(all.size()) : all.size();
        Json found = lists ? new Json.Array(all.subList(0, shown)) : shown == 0 ? Json.NULL : all.get(shown - 1);
        return Json.array(step.items().get(0), step.items().get(1), found);
    }
}
