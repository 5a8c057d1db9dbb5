package dev.parley.client;

import java.util.List;

/**
 * Several operations in one revision, all or none. Immutable.
 *
 * <pre>{@code
 * KeyTransaction.when(Check.absent("orders/7"))
 *         .and(Check.value("shop/state", "open"))
 *         .then(KeyOperation.put("orders/7", "new"), KeyOperation.put("orders/newest", "7"))
 *         .otherwise(KeyOperation.get("orders/7"));
 * }</pre>
 *
 * <p>This is an interface so that {@link #when} and {@link #of} cannot be called on a transaction, which they would drop.
 */
public sealed interface KeyTransaction permits TransactionParts {
    /** Begins a transaction that depends on these checks. Add further checks with {@link #and}. */
    static KeyTransaction when(Check... checks) {
        return new TransactionParts(List.of(), List.of(), List.of()).and(checks);
    }

    /** A transaction that always does these operations. */
    static KeyTransaction of(KeyOperation... operations) {
        return when().then(operations);
    }

    /** Returns this transaction with further checks, which must hold as well as the earlier ones. */
    KeyTransaction and(Check... more);

    /** Returns this transaction with further operations for the case that all checks hold. They run after the earlier ones. */
    KeyTransaction then(KeyOperation... operations);

    /** Returns this transaction with further operations for the case that a check fails. They run after the earlier ones. */
    KeyTransaction otherwise(KeyOperation... operations);

    /** The checks on which it depends. */
    List<Check> checks();

    /** What it does if all checks hold, or if there are none. */
    List<KeyOperation> success();

    /** What it does otherwise. */
    List<KeyOperation> failure();
}
