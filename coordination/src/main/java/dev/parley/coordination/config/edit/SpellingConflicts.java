package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.SettingNames;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.store.data.Lazy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Finds edits that would give one environment variable two values within a layer, of which a program would get only one.
 * Edits are the new values of entries by relative path, and a missing node stands for a deletion.
 */
public final class SpellingConflicts {
    private SpellingConflicts() {}

    /**
     * Spellings that already differ are separate settings, and so are new names that may be the keys of a map. An empty layer accepts
     * everything, so that every export can be restored.
     *
     * @throws PlanRefusal if the edits give different values to two spellings of one setting
     */
    public static void requireNone(ConfigLayer layer, Map<String, JsonNode> edits) {
        if (layer.entries().isEmpty()) {
            return;
        }
        try {
            ConfigLayer related = layer.relatedTo(edits.keySet());
            Supplier<LayerValues> before = new Lazy<>(() -> new LayerValues(related));
            var after = new LayerValues(related.with(edits));
            for (String name : after.names()) {
                Optional<String> conflict = after.sharingVariableWith(name)
                        .filter(other -> !after.agree(name, other) && areOneSetting(before.get(), name, other))
                        .findFirst();
                if (conflict.isPresent()) {
                    throw new PlanRefusal(
                            PlanRefusal.Reason.PATH_CONFLICT,
                            "The names " + name + " and " + conflict.get() + " in " + layer.prefix()
                                    + " are one environment variable, but would get different values."
                                    + " Give both the same value, or remove one of them.");
                }
            }
        } catch (UnrepresentableConfig tooLarge) {
            // No application can read such a layer, and the effect of the change says so.
        }
    }

    private static boolean areOneSetting(LayerValues before, String one, String other) {
        return before.names().containsAll(List.of(one, other))
                ? before.agree(one, other)
                : SettingNames.isVariable(one) || SettingNames.isVariable(other);
    }

    /**
     * Whether an entry that stays shares a variable with a written one. Values are not compared, so a caller who may not read the layer
     * cannot test guesses.
     *
     * @throws UnrepresentableConfig if the layer is too large to be read
     */
    public static boolean arePossible(ConfigLayer layer, Map<String, JsonNode> edits) {
        Set<String> written = new LayerValues(new ConfigLayer(layer.prefix(), Map.of()).with(edits)).names();
        var after = new LayerValues(layer.relatedTo(edits.keySet()).with(edits));
        return !written.stream().flatMap(after::sharingVariableWith).allMatch(written::contains);
    }
}
