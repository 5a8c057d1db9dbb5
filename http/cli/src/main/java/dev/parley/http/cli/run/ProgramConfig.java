package dev.parley.http.cli.run;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * One read of an application's layers, and what the program gets of them.
 *
 * @param layers a digest of the entries of each layer that has any, by prefix
 * @param answer the node's answer, which the cache stores unchanged
 */
record ProgramConfig(long revision, Map<String, String> layers, ProgramInput input, String answer) {
    /** The prefixes of the layers that were added, changed or emptied since {@code formerLayers}. */
    Set<String> layersChangedSince(Map<String, String> formerLayers) {
        Set<String> prefixes = new TreeSet<>(layers.keySet());
        prefixes.addAll(formerLayers.keySet());
        prefixes.removeIf(prefix -> Objects.equals(layers.get(prefix), formerLayers.get(prefix)));
        return prefixes;
    }

    /** Whether the program could not tell the two apart, because they differ only in hidden values. */
    boolean looksLike(ProgramConfig other) {
        return input.digest().equals(other.input.digest());
    }

    /** Leaves out the values, which may be opened secrets. */
    @Override
    public String toString() {
        return "revision " + revision;
    }
}
