package dev.parley.coordination.config.fleet;

import dev.parley.coordination.config.layer.PropertyNames;
import dev.parley.store.config.Spellings;
import java.util.Collection;
import java.util.List;

/**
 * Which of an application's values its program gets, as far as the instance has said.
 *
 * @param overrides the variables for which the program's own environment wins
 * @param uses the dotted name below which the program reads; empty if it reads everything
 */
public record ProgramScope(List<String> overrides, String uses) {
    public static final ProgramScope ALL = new ProgramScope(List.of(), "");

    /** How much of a change a program gets. */
    public enum Reach {
        NONE,
        /** The program can fail because of the change, but its health does not vouch for all of the change. */
        PARTIAL,
        FULL
    }

    public ProgramScope {
        overrides =
                overrides.stream().map(Spellings::variable).distinct().sorted().toList();
    }

    /** In case of doubt a name counts as used, because a program that gets a value must be able to reject it. */
    public Reach reach(Collection<String> changedNames) {
        String used = ChangedValues.stem(uses);
        List<String> variables = changedNames.stream()
                .filter(name -> used.isEmpty()
                        || ChangedValues.stem(name).startsWith(used)
                        || used.startsWith(ChangedValues.stem(name)))
                .map(Spellings::variable)
                .toList();
        if (overrides.containsAll(variables)) {
            return Reach.NONE;
        }
        boolean isCertain = uses.isEmpty() || changedNames.stream().anyMatch(this::isCertainlyUsed);
        return isCertain && variables.stream().noneMatch(this::isOverridden) ? Reach.FULL : Reach.PARTIAL;
    }

    /** Only whole levels count here: a program that reads {@code db} does not vouch for {@code dbcache.size}. */
    private boolean isCertainlyUsed(String name) {
        String changed = levels(name);
        String used = levels(uses);
        return changed.startsWith(used) || used.startsWith(changed);
    }

    /** The names that the program uses, in the form of {@link TargetParts}; empty if it uses all. */
    public String part() {
        return uses.isEmpty() ? "" : partOf(uses);
    }

    static String partOf(String name) {
        return TargetParts.of(levels(name));
    }

    private static String levels(String name) {
        return Spellings.relaxed(PropertyNames.withoutIndex(name)).replace('[', '.') + ".";
    }

    /** A list is one changed name, but each of its elements is a variable. */
    private boolean isOverridden(String variable) {
        int index = variable.length() + 1;
        return overrides.stream()
                .anyMatch(override -> override.equals(variable)
                        || (override.startsWith(variable + "_")
                                && override.length() > index
                                && Character.isDigit(override.charAt(index))));
    }
}
