package dev.parley.consistency.checker;

import dev.parley.consistency.history.History;
import dev.parley.consistency.history.Operation;
import dev.parley.consistency.history.Operations;
import dev.parley.consistency.json.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether every read of all accounts of a bank shows the same total and no negative balance. A {@code read}
 * returns an object of balances by account; a {@code transfer} moves money between accounts and must not change the
 * total.
 */
public final class BankChecker implements Checker {
    private final Optional<BigDecimal> total;

    /** Takes the total of the first read for the right one. */
    public BankChecker() {
        this.total = Optional.empty();
    }

    public BankChecker(long total) {
        this.total = Optional.of(BigDecimal.valueOf(total));
    }

    @Override
    public Verdict check(History history, SearchLimits limits) {
        List<Finding> findings = new ArrayList<>();
        long[] reads = {0};
        Operations.byKey(Operations.pair(history)).forEach((key, operations) -> {
            Optional<BigDecimal> expected = total;
            for (Operation read : operations) {
                if (read.f().equals("read") && read.ok() && !read.output().isNull()) {
                    reads[0]++;
                    BigDecimal sum = sum(key, read, findings);
                    if (expected.isPresent() && expected.get().compareTo(sum) != 0) {
                        findings.add(new Finding(
                                "wrong-total",
                                key,
                                "The read at line " + read.line() + " by process " + read.process()
                                        + " shows a total of " + text(sum) + " instead of " + text(expected.get())
                                        + ", so it saw half a transfer, or money was created or lost.",
                                read.line()));
                    }
                    expected = expected.or(() -> Optional.of(sum));
                }
            }
        });
        return Verdict.of(findings, Map.of("reads", Json.of(reads[0])));
    }

    private static BigDecimal sum(String key, Operation read, List<Finding> findings) {
        if (!(read.output() instanceof Json.Obj(Map<String, Json> balances))) {
            throw malformed(read, "an object of balances", read.output());
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (Map.Entry<String, Json> account : balances.entrySet()) {
            String found = "The read at line " + read.line() + " shows ";
            if (account.getValue().isNull()) {
                findings.add(new Finding(
                        "missing-account", key, found + "no account " + account.getKey() + ".", read.line()));
                continue;
            }
            BigDecimal balance = balance(read, account.getValue());
            if (balance.signum() < 0) {
                findings.add(new Finding(
                        "negative",
                        key,
                        found + "a balance of " + text(balance) + " in account " + account.getKey() + ".",
                        read.line()));
            }
            sum = sum.add(balance);
        }
        return sum;
    }

    private static BigDecimal balance(Operation read, Json value) {
        return switch (value) {
            case Json.Int(long whole) -> BigDecimal.valueOf(whole);
            case Json.Decimal(BigDecimal number) -> number;
            default -> throw malformed(read, "an object of numbers", value);
        };
    }

    private static String text(BigDecimal amount) {
        return amount.stripTrailingZeros().toPlainString();
    }

    private static RuntimeException malformed(Operation read, String expected, Json actual) {
        return read.malformed("the value of a read must be " + expected + ", not " + actual.text());
    }
}
