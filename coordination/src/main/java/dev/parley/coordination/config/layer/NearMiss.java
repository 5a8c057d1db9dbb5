package dev.parley.coordination.config.layer;

import dev.parley.coordination.text.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The name of a service or an environment, prepared for comparing it with names that it may be a mistake for. Numbers, short words and
 * additional words tell siblings apart, as in {@code qa2}, {@code prod-us} and {@code prod-eu} beside {@code prod}, so a difference in them
 * is taken as intended.
 */
public record NearMiss(String name, List<String> words) {
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[-_.]+|(?<=[a-z])(?=[A-Z])|(?<=\\D)(?=\\d)|(?<=\\d)(?=\\D)");
    private static final int MISSPELLED_WORD_CHARS_MIN = 4;

    private static final Map<String, String> SHORT_FORMS = Map.of(
            "production", "prod",
            "prd", "prod",
            "development", "dev",
            "develop", "dev",
            "staging", "stage",
            "stg", "stage",
            "testing", "test");

    public static NearMiss of(String name) {
        return new NearMiss(
                name,
                WORD_BOUNDARY
                        .splitAsStream(name)
                        .filter(word -> !word.isEmpty())
                        .map(word -> word.toLowerCase(Locale.ROOT))
                        .toList());
    }

    /** Whether the names differ only in case and separators, by one slip in one word, or in the usual forms of a word. */
    public boolean resembles(NearMiss other) {
        if (String.join("", words).equals(String.join("", other.words))) {
            return numbers().equals(other.numbers());
        }
        if (words.size() != other.words.size()) {
            return false;
        }
        int[] differing = IntStream.range(0, words.size())
                .filter(i -> !words.get(i).equals(other.words.get(i)))
                .toArray();
        return differing.length == 1 && isSlip(words.get(differing[0]), other.words.get(differing[0]));
    }

    private List<String> numbers() {
        return words.stream().filter(NearMiss::isNumber).toList();
    }

    private static boolean isNumber(String word) {
        return Character.isDigit(word.charAt(0));
    }

    private static boolean isSlip(String one, String other) {
        if (SHORT_FORMS.getOrDefault(one, one).equals(SHORT_FORMS.getOrDefault(other, other))) {
            return true;
        }
        return Math.max(one.length(), other.length()) >= MISSPELLED_WORD_CHARS_MIN
                && Math.abs(one.length() - other.length()) <= 1
                && !isNumber(one)
                && Nearest.distance(one, other) == 1;
    }
}
