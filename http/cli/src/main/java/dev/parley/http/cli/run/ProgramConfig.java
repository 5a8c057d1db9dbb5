package dev.parley.http.cli.run;

import dev.parley.client.instance.ConfigVersion;
import dev.parley.client.instance.InstanceConfig;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One read of an application's layers, and what the program gets of them.
 *
 * @param layers a digest of the entries of each layer that has any, by prefix
 * @param hasOwnEntries whether any of these layers is the application's own, and not a shared one
 * @param answer the node's answer, which the cache stores unchanged
 * @param withoutRollouts what clients outside all roll-outs get; empty if this configuration is stable
 * @param version what a verdict refers to; empty unless the session has offered this configuration
 */
record ProgramConfig(
        long revision,
        Map<String, String> layers,
        boolean hasOwnEntries,
        ProgramInput input,
        String answer,
        Optional<ProgramConfig> withoutRollouts,
        Optional<ConfigVersion> version)
        implements InstanceConfig {
    ProgramConfig(long revision, Map<String, String> layers, boolean hasOwnEntries, ProgramInput input, String answer) {
        this(revision, layers, hasOwnEntries, input, answer, Optional.empty(), Optional.empty());
    }

    /** Drops the answer to save memory, since only stable configurations are cached. */
    ProgramConfig inRollout(ProgramConfig stable) {
        return new ProgramConfig(revision, layers, hasOwnEntries, input, "", Optional.of(stable), version);
    }

    ProgramConfig offeredAs(ConfigVersion offered) {
        return new ProgramConfig(revision, layers, hasOwnEntries, input, answer, withoutRollouts, Optional.of(offered));
    }

    boolean isStable() {
        return withoutRollouts.isEmpty();
    }

    /** Includes those of the stable configuration, because a roll-out may delete a variable. */
    @Override
    public Set<String> overrides() {
        Set<String> names = new TreeSet<>(input.overrides());
        names.addAll(stable().input.overrides());
        return names;
    }

    /** This configuration without the values of unfinished roll-outs. */
    ProgramConfig stable() {
        return withoutRollouts.orElse(this);
    }

    /** Whether an unfinished roll-out changes what the program gets. */
    boolean isCanary() {
        return !looksLike(stable());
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
