package dev.parley.http.cli.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A configuration in the form that the program and its commands read.
 *
 * @param digest equal for two inputs that the program cannot tell apart
 * @param variables empty with {@code --file}
 * @param file the content of {@code --file}, or empty
 * @param warnings about values that are left out
 * @param problem why the configuration has no such form; it names entries, but never a value
 * @param names of all values; empty without {@code --restart-on-removal}, which alone needs them
 * @param overrides the variables that the program does not get, because its own environment wins
 */
record ProgramInput(
        String digest,
        Map<String, String> variables,
        String file,
        List<String> warnings,
        Optional<String> problem,
        Set<String> names,
        Set<String> overrides) {

    ProgramInput(
            String digest,
            Map<String, String> variables,
            String file,
            List<String> warnings,
            Optional<String> problem) {
        this(digest, variables, file, warnings, problem, Set.of(), Set.of());
    }

    ProgramInput withNames(Set<String> names) {
        return new ProgramInput(digest, variables, file, warnings, problem, names, overrides);
    }

    static ProgramInput unusable(String problem) {
        return new ProgramInput(problem, Map.of(), "", List.of(), Optional.of(problem));
    }

    /** Leaves out the values, which may be opened secrets. */
    @Override
    public String toString() {
        return digest;
    }
}
