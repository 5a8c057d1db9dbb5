package dev.parley.http.cli.run;

import dev.parley.http.appconfig.LayerNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Notices a mistyped application or profile. Nobody declares these names, so a node answers for them as for any other. */
final class UnknownNames {
    private UnknownNames() {}

    static boolean hasOwnEntries(RunOptions options, Set<String> layers) {
        return layers.stream().map(LayerNames::applicationOf).anyMatch(options.application()::equals);
    }

    /** @param layers the prefixes of the layers that have entries */
    static List<String> warnings(RunOptions options, Set<String> layers) {
        List<String> warnings = new ArrayList<>();
        if (!hasOwnEntries(options, layers)) {
            warnings.add("the application " + options.application() + " has no entries in " + LayerNames.BASE + " or "
                    + String.join(" or ", options.profiles()) + "; check the spelling");
            return warnings;
        }
        for (String profile : options.profiles()) {
            if (!profile.equals(LayerNames.DEFAULT)
                    && layers.stream().map(LayerNames::profileOf).noneMatch(profile::equals)) {
                warnings.add("the profile " + profile + " has no entries for " + options.application()
                        + "; check the spelling");
            }
        }
        return warnings;
    }
}
