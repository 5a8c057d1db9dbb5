package dev.parley.coordination.config.edit;

import dev.parley.coordination.config.layer.ConfigLayer;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.SettingNames;
import dev.parley.coordination.config.layer.SpellingIndex;
import dev.parley.coordination.config.layer.UnrepresentableConfig;
import dev.parley.coordination.secret.SealedText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells settings apart by what a layer stores. Two spellings that already have different values are separate settings. */
final class LayerValues {
    /** The text of each scalar by name. Types do not count, because variables have none. */
    private final NavigableMap<String, String> scalars = new TreeMap<>();

    private final SpellingIndex<String> names;

    /** @throws UnrepresentableConfig if the layer is too large to be read */
    LayerValues(ConfigLayer layer) {
        MergedConfig merged = MergedConfig.of(List.of(layer));
        merged.scalars().forEach(scalar -> scalars.put(scalar.name(), scalar.text()));
        Set<String> all = new HashSet<>(scalars.keySet());
        all.addAll(NamedSetting.of(merged.properties()).keySet());
        names = new SpellingIndex<>(all, name -> name);
    }

    /** The similar names that must keep their values when this name gets a new one. */
    Set<String> separateFrom(String name) {
        Set<String> inStep = names.named(name);
        if (inStep.contains(name)) {
            inStep.removeIf(other -> !agree(name, other));
        } else if (!allAgree(inStep)) {
            // A new name could belong to either of the stored settings, unless it shares its variable with only one.
            inStep.removeIf(other -> !SettingNames.mustAgree(name, other));
            if (!allAgree(inStep)) {
                inStep.clear();
            }
        }
        Set<String> separate = names.lookAlikes(name);
        separate.removeAll(inStep);
        return separate;
    }

    /** The names of all scalars, including the elements of lists. */
    Set<String> names() {
        return scalars.keySet();
    }

    /** The other spellings of a scalar that become the same variable, so that no program can get two different values. */
    Stream<String> sharingVariableWith(String name) {
        return names.named(name).stream()
                .filter(other ->
                        !other.equals(name) && scalars.containsKey(other) && SettingNames.mustAgree(name, other))
                .filter(other -> !refersTo(scalars.getOrDefault(name, ""), other)
                        && !refersTo(scalars.getOrDefault(other, ""), name));
    }

    /** With {@code db.url=${DB_URL}}, Spring takes one spelling's value from the other, which must therefore keep its own. */
    static boolean refersTo(String text, String name) {
        return SettingNames.referencesIn(text).anyMatch(name::equals);
    }

    private boolean allAgree(Set<String> spellings) {
        return spellings.isEmpty()
                || spellings.stream().anyMatch(one -> spellings.stream().allMatch(other -> agree(one, other)));
    }

    /**
     * Sealing a secret twice gives two texts, and comparing their contents would let a writer test guesses. Such texts therefore count as
     * equal only where both become one variable.
     */
    boolean agree(String one, String other) {
        boolean ignoresSecrets = SettingNames.mustAgree(one, other);
        return one.equals(other) || valueOf(one, ignoresSecrets).equals(valueOf(other, ignoresSecrets));
    }

    /** A scalar has the empty key, and the elements of a list have keys such as {@code [0].port}. */
    private Map<String, String> valueOf(String name, boolean ignoresSecrets) {
        Map<String, String> parts = new HashMap<>();
        for (Map<String, String> range : List.of(
                scalars.subMap(name, true, name, true), scalars.subMap(name + "[0", name + "[" + (char) ('9' + 1)))) {
            range.forEach((part, text) -> parts.put(
                    part.substring(name.length()),
                    ignoresSecrets && text.startsWith(SealedText.PREFIX) ? SealedText.PREFIX : text));
        }
        return parts;
    }
}
