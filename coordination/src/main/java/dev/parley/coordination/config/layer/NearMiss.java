package dev.parley.coordination.config.layer;

import dev.parley.coordination.text.Nearest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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

    /** The usual names of environments, each with the short form that all names of its meaning share. */
    private static final Map<String, String> USUAL = Map.ofEntries(
            Map.entry("prod", "prod"),
            Map.entry("production", "prod"),
            Map.entry("prd", "prod"),
            Map.entry("dev", "dev"),
            Map.entry("development", "dev"),
            Map.entry("develop", "dev"),
            Map.entry("stage", "stage"),
            Map.entry("staging", "stage"),
            Map.entry("stg", "stage"),
            Map.entry("test", "test"),
            Map.entry("testing", "test"),
            Map.entry("live", "live"),
            Map.entry("qa", "qa"));

    /** Whether the name is recognizable as an environment, and is no typing mistake even if only one team uses it. */
    public static boolean isUsualEnvironment(String name) {
        return USUAL.containsKey(name);
    }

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

    /**
     * Texts of which any two names that {@linkplain #resembles resemble} each other share at least one, and other names rarely do. After one
     * slip in a word, both forms of the word become equal if one letter is dropped from either or from both.
     */
    public Set<String> groups() {
        Set<String> groups = new LinkedHashSet<>(List.of(String.join("", words)));
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            groups.add(withWord(i, shortForm(word)));
            if (word.length() >= MISSPELLED_WORD_CHARS_MIN && !isNumber(word)) {
                for (int at = 0; at < word.length(); at++) {
                    groups.add(withWord(i, word.substring(0, at) + word.substring(at + 1)));
                }
            }
        }
        return groups;
    }

    private String withWord(int index, String word) {
        return String.join("", words.subList(0, index))
                + word
                + String.join("", words.subList(index + 1, words.size()));
    }

    private static String shortForm(String word) {
        return USUAL.getOrDefault(word, word);
    }

    private List<String> numbers() {
        return words.stream().filter(NearMiss::isNumber).toList();
    }

    private static boolean isNumber(String word) {
        return Character.isDigit(word.charAt(0));
    }

    private static boolean isSlip(String one, String other) {
        if (shortForm(one).equals(shortForm(other))) {
            return true;
        }
        return Math.max(one.length(), other.length()) >= MISSPELLED_WORD_CHARS_MIN
                && Math.abs(one.length() - other.length()) <= 1
                && !isNumber(one)
                && Nearest.distance(one, other) == 1;
    }
}
