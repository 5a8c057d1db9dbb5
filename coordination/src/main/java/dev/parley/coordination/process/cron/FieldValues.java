package dev.parley.coordination.process.cron;

import com.cronutils.model.field.expression.Always;
import com.cronutils.model.field.expression.And;
import com.cronutils.model.field.expression.Between;
import com.cronutils.model.field.expression.Every;
import com.cronutils.model.field.expression.FieldExpression;
import com.cronutils.model.field.expression.On;
import com.cronutils.model.field.expression.QuestionMark;
import com.cronutils.model.field.value.FieldValue;
import java.util.BitSet;

/**
 * The numbers that a field of a cron expression can have.
 *
 * @param min the smallest one
 * @param max the largest one
 * @param cycle how many different ones there are; less than the numbers from min to max where Sunday is both 0 and 7
 */
record FieldValues(int min, int max, int cycle) {
    static final FieldValues SECONDS = new FieldValues(0, 59, 60);
    static final FieldValues MINUTES = new FieldValues(0, 59, 60);
    static final FieldValues HOURS = new FieldValues(0, 23, 24);
    static final FieldValues DAYS = new FieldValues(1, 31, 31);
    static final FieldValues MONTHS = new FieldValues(1, 12, 12);
    static final FieldValues WEEKDAYS = new FieldValues(0, 7, 7);

    /** The numbers that an expression names. */
    BitSet of(FieldExpression expression) {
        return of(expression, 1);
    }

    private BitSet of(FieldExpression expression, int step) {
        return switch (expression) {
            case Always always -> range(min, max, step);
            case QuestionMark any -> range(min, max, step);
            case On on -> range(number(on.getTime()), number(on.getTime()), 1);
            case Between between -> range(number(between.getFrom()), number(between.getTo()), step);
            case Every every
            when every.getExpression() instanceof On start ->
                range(number(start.getTime()), max, every.getPeriod().getValue());
            case Every every -> of(every.getExpression(), every.getPeriod().getValue());
            case And list -> {
                BitSet all = new BitSet();
                list.getExpressions().forEach(each -> all.or(of(each, step)));
                yield all;
            }
            default -> throw new IllegalArgumentException(expression.asString() + " is not supported");
        };
    }

    /** The only word that can stand in a range is L, for the last. */
    private int number(FieldValue<?> value) {
        return value.getValue() instanceof Integer number ? number : max;
    }

    /** A range such as FRI-MON goes on from the beginning. */
    private BitSet range(int from, int to, int step) {
        BitSet numbers = new BitSet();
        for (int number = from; number <= (to < from ? to + cycle : to); number += step) {
            numbers.set((number - min) % cycle + min);
        }
        return numbers;
    }
}
