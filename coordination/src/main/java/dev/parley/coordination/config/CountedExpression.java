package dev.parley.coordination.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites an expression of {@link Pattern} so that no match can run for long without touching its text. A match is limited by counting
 * those accesses, but {@code (|)(|)(|)…} or {@code (){1000000000}} would never make one.
 *
 * <p>Wherever a match can arrive without having read a character, the rewritten expression has an empty lookahead. That always succeeds,
 * and asks the text for its length if the matcher has transparent bounds.
 */
final class CountedExpression {
    private static final String TICK = "(?=)";

    private static final String ESCAPE = "\\\\(?:Q.*?(?:\\\\E|\\z)|[pPxN]\\{[^}]*+}|c.|.)";
    private static final Pattern CLASS_TOKEN = Pattern.compile(ESCAPE + "|\\[\\^?+]?+|.", Pattern.DOTALL);
    private static final Pattern TOKEN = Pattern.compile(
            "(?<assertion>[$^]|\\\\(?:b\\{g}|[bBAGZz]|[1-9][0-9]*+|k<\\w*+>))"
                    + "|(?<quantifier>(?:[*+?]|\\{[0-9]++(?:,[0-9]*+)?+})[?+]?+)"
                    + "|(?<opening>\\((?:\\?(?:[a-zA-Z-]*+[:)]|<?+[=!]|>|<\\w*+>))?+)"
                    + "|" + ESCAPE + "|.",
            Pattern.DOTALL);
    private static final Pattern COMMENTS_FLAG = Pattern.compile("\\(\\?[a-zA-Z]*x.*");

    private enum Previous {
        NOTHING,
        CHARACTER,
        ASSERTION,
        GROUP,
        REPEATED_CHARACTER
    }

    private CountedExpression() {}

    static String of(String expression) {
        var counted = new StringBuilder();
        Matcher tokens = TOKEN.matcher(expression);
        Previous previous = Previous.NOTHING;
        int previousStart = 0;
        boolean hasComments = false;
        int at = 0;
        while (at < expression.length() && tokens.find(at)) {
            char first = expression.charAt(at);
            int end = first == '[' ? endOfClass(expression, at) : tokens.end();
            if (hasComments && (first == '#' || Character.isWhitespace(first))) {
                int lineEnd = first == '#' ? expression.indexOf('\n', at) : end;
                end = lineEnd < 0 ? expression.length() : lineEnd;
            } else if (tokens.start("quantifier") >= 0) {
                if (previous == Previous.ASSERTION) {
                    counted.insert(previousStart, "(?:" + TICK).append(')');
                } else if (first == '{' && previous != Previous.CHARACTER && previous != Previous.GROUP) {
                    counted.append(TICK); // Java repeats the empty text here
                }
                previous =
                        previous == Previous.CHARACTER && first == '+' ? Previous.REPEATED_CHARACTER : Previous.NOTHING;
            } else if (first == '|' || first == ')') {
                if (previous != Previous.CHARACTER && previous != Previous.REPEATED_CHARACTER) {
                    counted.append(TICK);
                }
                previous = first == ')' ? Previous.GROUP : Previous.NOTHING;
            } else if (tokens.start("opening") >= 0) {
                hasComments |= COMMENTS_FLAG.matcher(tokens.group()).matches()
                        && tokens.group().charAt(2) != '<';
                previous = Previous.NOTHING;
            } else if (!expression.startsWith("\\Q\\E", at)) {
                previous = tokens.start("assertion") >= 0 ? Previous.ASSERTION : Previous.CHARACTER;
                previousStart = counted.length();
            }
            counted.append(expression, at, end);
            at = end;
        }
        return counted.toString();
    }

    private static int endOfClass(String expression, int start) {
        Matcher tokens = CLASS_TOKEN.matcher(expression).region(start, expression.length());
        int depth = 0;
        while (tokens.find()) {
            char first = expression.charAt(tokens.start());
            depth += first == '[' ? 1 : first == ']' ? -1 : 0;
            if (depth == 0) {
                return tokens.end();
            }
        }
        return expression.length();
    }
}
