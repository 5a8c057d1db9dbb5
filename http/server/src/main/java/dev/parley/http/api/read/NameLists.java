package dev.parley.http.api.read;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.message.Problem;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Parses comma-separated lists of profiles. The caller supplies the problem that says where in the request a list stood. */
public final class NameLists {

    private NameLists() {}

    public static List<String> profiles(String list, Function<String, Problem> problem) {
        List<String> names =
                Arrays.stream(list.split(",", -1)).map(String::strip).toList();
        if (names.size() > LayerNames.PROFILES_MAX) {
            throw problem.apply("A request can name at most " + LayerNames.PROFILES_MAX + " profiles.");
        }
        if (!names.stream().allMatch(LayerNames::isProfile)) {
            throw problem.apply("The name of each profile must be " + LayerNames.RULE + ".");
        }
        return names;
    }
}
