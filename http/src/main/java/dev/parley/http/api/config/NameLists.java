package dev.parley.http.api.config;

import dev.parley.http.appconfig.LayerNames;
import dev.parley.http.message.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Parses comma-separated lists of profiles and applications. The caller supplies the problem that says where in the request a list stood. */
public final class NameLists {
    private static final int APPLICATIONS_MAX = 8;

    private NameLists() {}

    public static List<String> profiles(String list, Function<String, Problem> problem) {
        return parse(list, "profile", LayerNames::isProfile, LayerNames.PROFILES_MAX, problem);
    }

    public static List<String> applications(String list, Function<String, Problem> problem) {
        return parse(list, "application", LayerNames::isApplication, APPLICATIONS_MAX, problem);
    }

    private static List<String> parse(
            String list, String noun, Predicate<String> isName, int max, Function<String, Problem> problem) {
        List<String> names =
                Arrays.stream(list.split(",", -1)).map(String::strip).toList();
        if (names.size() > max) {
            throw problem.apply("A request can name at most " + max + " " + noun + "s.");
        }
        if (!names.stream().allMatch(isName)) {
            throw problem.apply("The name of each " + noun + " must be " + LayerNames.RULE + ".");
        }
        return names;
    }
}
