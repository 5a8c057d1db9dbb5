package dev.parley.client;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The only implementation of {@link KeyTransaction}. Its lists refuse null. */
record TransactionParts(List<Check> checks, List<KeyOperation> success, List<KeyOperation> failure)
        implements KeyTransaction {
    @Override
    public KeyTransaction and(Check... more) {
        return new TransactionParts(append(checks, more), success, failure);
    }

    @Override
    public KeyTransaction then(KeyOperation... operations) {
        return new TransactionParts(checks, append(success, operations), failure);
    }

    @Override
    public KeyTransaction otherwise(KeyOperation... operations) {
        return new TransactionParts(checks, success, append(failure, operations));
    }

    private static <T> List<T> append(List<T> earlier, T[] more) {
        return Stream.concat(earlier.stream(), Stream.of(more))
                .map(part -> Objects.requireNonNull(part, "a check or an operation of the transaction is null"))
                .toList();
    }
}
