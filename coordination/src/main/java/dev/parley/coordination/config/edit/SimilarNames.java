package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.text.Nearest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warns of a new service or environment whose name looks like a misspelling of an existing one. Numbers and short words tell siblings
 * apart, as in {@code service2} and {@code prod-us}, so a difference in them is taken as intended.
 */
public final class SimilarNames {
    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("[-_.]+|(?<=[a-z])(?=[A-Z])|(?<=\\D)(?=\\d)|(?<=\\d)(?=\\D)");
    private static final int MISSPELLED_WORD_CHARS_MIN = 4;

    /** Each new name is compared with all existing ones. */
    private static final int NEW_NAMES_MAX = 100;

    private SimilarNames() {}

    /**
     * All arguments are prefixes of layers.
     *
     * @param vacated the existing layers that the change empties; a rename that corrects a name must not suggest the old one
     */
    public static List<PlanWarning> warnings(List<String> created, List<String> existing, Set<String> vacated) {
        return Stream.of(
                        PlanWarning.about(
                                PlanWarning.Type.UNKNOWN_PATH,
                                suspects(
                                        created,
                                        existing,
                                        vacated,
                                        LayerNames::applicationOf,
                                        Set.of(LayerNames.SHARED)),
                                list -> "the change creates a new service: " + list),
                        PlanWarning.about(
                                PlanWarning.Type.UNKNOWN_PROFILE,
                                suspects(
                                        created,
                                        existing,
                                        vacated,
                                        LayerNames::profileOf,
                                        Set.of(LayerNames.BASE, LayerNames.DEFAULT)),
                                list -> "the change creates a new environment: " + list))
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<String> suspects(
            List<String> created,
            List<String> existing,
            Set<String> vacated,
            UnaryOperator<String> nameOf,
            Set<String> builtIn) {
        Set<String> known = existing.stream().map(nameOf).collect(Collectors.toSet());
        List<Words> candidates = existing.stream()
                .filter(layer -> !vacated.contains(layer))
                .map(nameOf)
                .distinct()
                .map(Words::of)
                .toList();
        return created.stream()
                .map(nameOf)
                .filter(name -> !known.contains(name) && !builtIn.contains(name))
                .distinct()
                .limit(NEW_NAMES_MAX)
                .map(Words::of)
                .flatMap(given -> candidates.stream()
                        .filter(given::resembles)
                        .limit(1)
                        .map(meant -> given.name() + " (did you mean " + meant.name() + "?)"))
                .toList();
    }

    private record Words(String name, List<String> words, String joined) {
        static Words of(String name) {
            List<String> words = WORD_BOUNDARY
                    .splitAsStream(name)
                    .filter(word -> !word.isEmpty())
                    .map(word -> word.toLowerCase(Locale.ROOT))
                    .toList();
            return new Words(name, words, String.join("", words));
        }

        /** Whether the names differ only in case and separators, or by one slip in one word. */
        boolean resembles(Words other) {
            if (joined.equals(other.joined)) {
                return true;
            }
            if (words.size() != other.words.size() || Math.abs(joined.length() - other.joined.length()) > 1) {
                return false;
            }
            int[] differing = IntStream.range(0, words.size())
                    .filter(i -> !words.get(i).equals(other.words.get(i)))
                    .toArray();
            return differing.length == 1 && isSlip(words.get(differing[0]), other.words.get(differing[0]));
        }

        private static boolean isSlip(String one, String other) {
            return Math.max(one.length(), other.length()) >= MISSPELLED_WORD_CHARS_MIN
                    && !Character.isDigit(one.charAt(0))
                    && Nearest.distance(one, other) == 1;
        }
    }
}
