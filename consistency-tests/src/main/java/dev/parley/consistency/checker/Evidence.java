package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a recorded history gave its model anything to judge. A store that refuses every request violates no guarantee, and
 * neither do writes that nobody reads. The suite's own runs have the stricter {@link StatsChecker}.
 */
public final class Evidence {
    /** The models that can refute only certain operations. Any successful operation is evidence for the other models. */
    private static final Map<String, List<String>> JUDGED = Map.ofEntries(
            Map.entry("register", List.of("read", "cas")),
            Map.entry("cas-register", List.of("read", "cas")),
            Map.entry("kv", List.of("get")),
            Map.entry("set", List.of("read")),
            Map.entry("counter", List.of("read")),
            Map.entry("bank", List.of("read")),
            Map.entry("unordered-queue", List.of("dequeue")),
            Map.entry("long-fork", List.of("read")),
            Map.entry("causal-reverse", List.of("read")));

    private Evidence() {}

    /** Returns the model's verdict, or {@code unknown} in place of a {@code valid} that rests on nothing. An empty history stays valid. */
    public static Verdict require(String model, History history, Verdict verdict) {
        if (verdict.answer() != Validity.VALID) {
            return verdict;
        }
        List<Operation> operations = Operations.pairLeniently(history);
        List<String> judged = JUDGED.getOrDefault(model, List.of());
        boolean hasEvidence = operations.stream()
                .anyMatch(operation -> isAnswered(operation) && (judged.isEmpty() || judged.contains(operation.f())));
        if (operations.isEmpty() || hasEvidence) {
            return verdict;
        }
        String missing = judged.isEmpty() ? "operation" : String.join(" or ", judged);
        return verdict.and(Verdict.unknown(
                new Finding("no-evidence", "", "No " + missing + " has succeeded, so the history proves nothing.")));
    }

    /** In published histories, a cas that fails without an error is the store's answer to the comparison. Some have no other answer. */
    private static boolean isAnswered(Operation operation) {
        boolean hasError = operation.result().has("err") || operation.result().has("error");
        return operation.ok() || (operation.failed() && operation.f().equals("cas") && !hasError);
    }
}
