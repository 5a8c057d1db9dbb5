package dev.parley.coordination.config;

import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressionFactory;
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

    @Override
    public RegularExpression getRegularExpression(String expression) {
        Pattern pattern = compiled(expression);
        return text -> pattern.matcher(new Counted(text)).find();
    }

    static Pattern compiled(String expression) {
        try {
            return Pattern.compile(EcmaExpression.translated(expression).orElse(expression));
        } catch (PatternSyntaxException broken) {
            throw new IllegalArgumentException(
                    "the pattern " + expression + " is not a valid regular expression: " + broken.getDescription(),
                    broken);
        }
    }

    /** Of one match, on one thread. */
    private static final class Counted implements CharSequence {
        private final String text;
        private int looks;

        Counted(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++looks > LOOKS_MAX) {
                throw new IllegalStateException("matching a pattern took more than " + LOOKS_MAX + " steps");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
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
