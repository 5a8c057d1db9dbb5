package dev.parley.coordination.config.layer;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Two definitions of one layer, of which the first takes effect only because its entry was changed later. */
public record Precedence(Property.Source winner, Property.Source loser) {
    /** The precedences that decide a name or a variable. Any order of the entries that keeps them all gives the same values. */
    public static Set<Precedence> allIn(MergedConfig config) {
        Set<Precedence> all = ofVariablesIn(config);
        if (config.dependsOnEntryOrder()) {
            Map<Property.Source, Property> definitions = new HashMap<>();
            config.definitions().forEach(definition -> definitions.put(definition.source(), definition));
            // If two entries agree on a name, the later one still competes with that name's rivals.
            Set<String> rivals = config.rivalPaths();
            for (Property winner : config.properties()) {
                for (Property.Source source : winner.hidden()) {
                    Property loser = Objects.requireNonNull(definitions.get(source));
                    if (!loser.name().equals(winner.name())
                            || !loser.json().equals(winner.json())
                            || rivals.contains(source.path())) {
                        all.add(new Precedence(winner.source(), source));
                    }
                }
            }
            all.removeIf(Precedence::isFixed);
        }
        return all;
    }

    /** The precedences between different names that become one environment variable. */
    public static Set<Precedence> ofVariablesIn(MergedConfig config) {
        Set<Precedence> all = new LinkedHashSet<>();
        try {
            if (!config.rivalPaths().isEmpty()) {
                all.addAll(ConfigVariables.of(config).precedences());
            }
        } catch (UnrepresentableConfig tooLarge) {
            // No order of the entries gives such a configuration any variables.
        }
        all.removeIf(Precedence::isFixed);
        return all;
    }

    /** The age of an entry changes neither the order of its members nor that of the layers. */
    private boolean isFixed() {
        return winner.rank() != loser.rank() || winner.entry().equals(loser.entry());
    }
}
