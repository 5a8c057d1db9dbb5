package dev.parley.http.cli.run;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One read of an application's layers, and what the program gets of them.
 *
 * @param layers a digest of the entries of each layer that has any, by prefix
 * @param answer the node's answer, which the cache stores unchanged
 * @param rollouts the roll-outs under way whose values this read contains
 * @param withoutRollouts what clients outside those roll-outs get; empty if there are no roll-outs
 */
record ProgramConfig(
        long revision,
        Map<String, String> layers,
        ProgramInput input,
        String answer,
        Set<Long> rollouts,
        Optional<ProgramConfig> withoutRollouts) {
    ProgramConfig(long revision, Map<String, String> layers, ProgramInput input, String answer) {
        this(revision, layers, input, answer, Set.of(), Optional.empty());
    }

    /** Drops the answer to save memory, since only stable configurations are cached. */
    ProgramConfig inRollouts(Set<Long> ids, ProgramConfig stable) {
        return new ProgramConfig(revision, layers, input, "", ids, Optional.of(stable));
    }

    /** This configuration without the values of unfinished roll-outs. */
    ProgramConfig stable() {
        return withoutRollouts.orElse(this);
    }

    /** Whether an unfinished roll-out changes what the program gets. */
    boolean isCanary() {
        return !looksLike(stable());
    }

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
