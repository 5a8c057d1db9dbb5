package dev.parley.http.cli.run;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.MissingLayers;
import java.util.List;
import java.util.Set;

/** Notices an application or a profile without entries, which a node serves unless its name resembles a known one. */
final class UnknownNames {
    private UnknownNames() {}

    static boolean hasOwnEntries(RunOptions options, Set<String> layers) {
        return layers.stream().map(LayerNames::applicationOf).anyMatch(options.application()::equals);
    }

    /** @param layers the prefixes of the layers that have entries */
    static List<String> warnings(RunOptions options, Set<String> layers) {
        List<String> profiles = options.profiles().stream()
                .filter(profile -> !profile.equals(LayerNames.DEFAULT)
                        && layers.stream().map(LayerNames::profileOf).noneMatch(profile::equals))
                .toList();
        return new MissingLayers(!hasOwnEntries(options, layers), profiles)
                .warnings(options.application(), options.profiles());
    }
}
