package dev.parley.coordination.config.layer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Finds the names in a read that no layer has. */
public final class MissingNames {
    private MissingNames() {}

    /** A mistyped name has no layers, and would silently give a program the shared or the base values. */
    public static List<String> in(LayerStack stack, String application, List<String> profiles) {
        List<String> missing = new ArrayList<>(0);
        if (stack.layers().stream().noneMatch(layer -> layer.prefix().startsWith(application + "/"))) {
            missing.add("application");
        }
        for (String profile : new LinkedHashSet<>(profiles)) {
            if (!profile.equals(LayerNames.DEFAULT)
                    && !profile.equals(LayerNames.BASE)
                    && stack.layers().stream().noneMatch(layer -> layer.prefix().endsWith("/" + profile + "/"))) {
                missing.add("profile:" + profile);
            }
        }
        return missing;
    }
}
