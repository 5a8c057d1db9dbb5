package dev.parley.coordination.config;

import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressionFactory;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Regular expressions for schemas, as ECMA-262 defines them. What is none there but one of Java's is read as Java does, because schemas
 * that are in use have such patterns. Some, such as {@code a.*a.*a.*b}, look at a text again and again, and would take days for
 * a long one: a match that has looked at {@link #LOOKS_MAX} characters is given up.
 */
final class BoundedExpressions implements RegularExpressionFactory {
    /** Ten for each byte of the largest value; a tenth of a second. */
    static final int LOOKS_MAX = 10_000_000;

    private static final int LOOKS_PER_CHARGE = 1_024;
    private static final int COMPILED_BYTES_PER_CHAR = 32;

    /** Java prepares the search for a leading literal in quadratic time, which an empty group in front of it prevents. */
    private static final int SEARCHED_LITERAL_CHARS_MAX = 1_000;

    private final CheckBudget budget;
    private final LongConsumer memory;

    /** @param memory is charged for each compiled expression */
    BoundedExpressions(CheckBudget budget, LongConsumer memory) {
        this.budget = budget;
        this.memory = memory;
    }

    @Override
    public RegularExpression getRegularExpression(String expression) {
        memory.accept((long) COMPILED_BYTES_PER_CHAR * (16 + expression.length()));
        Pattern pattern = compiled(expression);
        // A match can try every part of the expression at the end of the text, where there is nothing left to look at.
        int stepsAtEnd = expression.length() / 8;
        return text -> {
            budget.spend(KeywordCosts.STEPS_PER_KEYWORD + (long) stepsAtEnd);
            budget.pauseIfDue();
            var counted = new Counted(text, stepsAtEnd);
            boolean isFound =
                    pattern.matcher(counted).useTransparentBounds(true).find();
            counted.charge();
            return isFound;
        };
    }

    static Pattern compiled(String expression) {
        try {
            String counted =
                    CountedExpression.of(EcmaExpression.translated(expression).orElse(expression));
            boolean mayHaveLongLiteral = counted.length() > SEARCHED_LITERAL_CHARS_MAX && !counted.startsWith("^");
            return Pattern.compile(mayHaveLongLiteral ? "(?:)" + counted : counted);
        } catch (PatternSyntaxException broken) {
            throw new IllegalArgumentException(
                    "the pattern " + expression + " is not a valid regular expression: " + broken.getDescription(),
                    broken);
        }
    }

    /** Of one match, on one thread. */
    private final class Counted implements CharSequence {
        private final String text;
        private final int stepsAtEnd;
        private int looks;
        private long uncharged;

        Counted(String text, int stepsAtEnd) {
            this.text = text;
            this.stepsAtEnd = stepsAtEnd;
        }

        @Override
        public char charAt(int index) {
            if (++looks > LOOKS_MAX) {
                throw budget.end(new UnusableSchema("matching a pattern took more than " + LOOKS_MAX + " steps"));
            }
            count(index == text.length() - 1 ? 1 + stepsAtEnd : 1);
            return text.charAt(index);
        }

        /** Also called by the lookaheads of {@link CountedExpression}. */
        @Override
        public int length() {
            count(2 + stepsAtEnd / 8);
            return text.length();
        }

        private void count(int steps) {
            uncharged += steps;
            if (uncharged >= LOOKS_PER_CHARGE) {
                charge();
            }
        }

        void charge() {
            budget.spend(uncharged);
            uncharged = 0;
            budget.pauseIfDue();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
