package dev.parley.client;

import java.util.List;
import java.util.stream.Stream;

/**
 * Several operations in one revision, all or none.
 *
 * <pre>{@code
 * KeyTransaction.when(Check.absent("orders/7"))
 *         .and(Check.value("shop/state", "open"))
 *         .then(KeyOperation.put("orders/7", "new"), KeyOperation.put("orders/newest", "7"))
 *         .otherwise(KeyOperation.get("orders/7"));
 * }</pre>
 *
 * @param checks on which it depends
 * @param success what to do if all of them hold, or if there are none
 * @param failure what to do otherwise
 */
public record KeyTransaction(List<Check> checks, List<KeyOperation> success, List<KeyOperation> failure) {
    /** Copies the lists. */
    public KeyTransaction {
        checks = List.copyOf(checks);
        success = List.copyOf(success);
        failure = List.copyOf(failure);
    }

    /**
     * Begins a transaction that depends on these checks. Add further checks with {@link #and}: this method is static, so calling it on a
     * transaction begins an unrelated one.
     */
    public static KeyTransaction when(Check... checks) {
        return new KeyTransaction(List.of(checks), List.of(), List.of());
    }

    /** A transaction that always does these operations. */
    public static KeyTransaction of(KeyOperation... operations) {
        return when().then(operations);
    }

    /** Returns this transaction with further checks, which must hold as well as the earlier ones. */
    public KeyTransaction and(Check... more) {
        return new KeyTransaction(append(checks, more), success, failure);
    }

    /** Returns this transaction with further operations for the case that all checks hold. They run after the earlier ones. */
    public KeyTransaction then(KeyOperation... operations) {
        return new KeyTransaction(checks, append(success, operations), failure);
    }

    /** Returns this transaction with further operations for the case that a check fails. They run after the earlier ones. */
    public KeyTransaction otherwise(KeyOperation... operations) {
        return new KeyTransaction(checks, success, append(failure, operations));
    }

    private static <T> List<T> append(List<T> earlier, T[] more) {
        return Stream.concat(earlier.stream(), Stream.of(more)).toList();
    }
}
