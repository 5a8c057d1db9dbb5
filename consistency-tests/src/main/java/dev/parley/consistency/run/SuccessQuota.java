package dev.parley.consistency.run;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.workload.Call;
import dev.parley.consistency.workload.Completion;
import dev.parley.consistency.workload.RequiredOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The successes that one period without faults must contain. A history of refusals violates no guarantee, so a checker alone would call it
 * valid. Any thread may call the methods.
 */
final class SuccessQuota {
    static final int PER_OPERATION = 5;

    private final String period;
    /** The successes so far of the operations that need more. */
    private final Map<RequiredOperation, Integer> unmet = new LinkedHashMap<>();

    private String lastError = "";

    /** @param period completes a sentence, such as "after the fault kill" */
    SuccessQuota(String period, List<RequiredOperation> required) {
        this.period = period;
        required.forEach(operation -> unmet.put(operation, 0));
    }

    /** Counts an operation that began in this period. */
    synchronized void record(Call call, Completion completion) {
        if (completion.type() == Type.OK) {
            unmet.replaceAll((operation, count) -> operation.matches().test(call, completion) ? count + 1 : count);
            unmet.values().removeIf(count -> count == PER_OPERATION);
        } else if (completion.fields().containsKey("err")) {
            lastError = " The last error was: " + completion.fields().get("err").asText();
        }
    }

    synchronized boolean isMet() {
        return unmet.isEmpty();
    }

    synchronized Verdict verdict() {
        if (isMet()) {
            return Verdict.valid();
        }
        String counts = unmet.entrySet().stream()
                .map(entry -> entry.getKey().name() + ": " + entry.getValue() + " of " + PER_OPERATION)
                .collect(Collectors.joining(", "));
        return Verdict.unknown(new Finding(
                "no-evidence", "", "Too few operations succeeded " + period + " (" + counts + ")." + lastError));
    }
}
