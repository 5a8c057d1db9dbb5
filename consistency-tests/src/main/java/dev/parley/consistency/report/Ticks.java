package dev.parley.consistency.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The ticks of a linear axis, which are the multiples of a step of 1, 2 or 5 times a power of ten. */
@NullMarked
record Ticks(BigDecimal step) {
    record Tick(double value, String text) {}

    /** Chooses the smallest round step that divides a positive length into at most so many intervals. */
    static Ticks dividing(double length, int intervalsMax) {
        double least = length / intervalsMax;
        int exponent = (int) Math.floor(Math.log10(least));
        return new Ticks(Stream.of(1, 2, 5, 10, 20)
                .map(factor -> BigDecimal.valueOf(factor).scaleByPowerOfTen(exponent))
                .filter(step -> step.doubleValue() >= least)
                .findFirst()
                .orElseThrow()
                .stripTrailingZeros());
    }

    /** Returns the first tick that is not below a value. */
    double ceiling(double value) {
        return multiple(value).doubleValue();
    }

    /** Returns the ticks in a range, including its ends. */
    List<Tick> between(double from, double to) {
        return Stream.iterate(multiple(from), tick -> tick.doubleValue() <= to, step::add)
                .map(tick ->
                        new Tick(tick.doubleValue(), tick.stripTrailingZeros().toPlainString()))
                .toList();
    }

    private BigDecimal multiple(double least) {
        return BigDecimal.valueOf(least).divide(step, 0, RoundingMode.CEILING).multiply(step);
    }
}
