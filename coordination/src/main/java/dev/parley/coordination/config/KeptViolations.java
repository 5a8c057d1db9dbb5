package dev.parley.coordination.config;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides which of the violations that one keyword gathers from its subschemas can be among the first hundred that are reported.
 *
 * <p>If some violations are undecided, {@link SealedViolations#decidable} later drops those, and the other alternatives of their choices.
 * Each choice therefore has an allowance of its own, and keeps one undecided violation.
 */
final class KeptViolations {
    static final int COUNT_MAX = 100;

    /** A message can quote a large value or schema, so the messages also end once they have this many characters. */
    static final int CHARS_MAX = 1_000_000;

    private static final int MESSAGE_BYTES = 400;

    private record Group(Optional<NodePath> choice, boolean isUndecided) {
        /** The violations that are reported whatever else is found. */
        static final Group CERTAIN = new Group(Optional.empty(), false);
    }

    private static final class Usage {
        int count;
        long chars;
    }

    private final Optional<Predicate<Error>> isUndecided;
    private final Map<Group, Usage> usages = new HashMap<>(2);
    private boolean hasEnough;

    /** @param isUndecided empty if all violations count */
    KeptViolations(Optional<Predicate<Error>> isUndecided) {
        this.isUndecided = isUndecided;
    }

    /** Whether so many violations are certain that no further one would be reported. */
    boolean hasEnough() {
        return hasEnough;
    }

    /** Returns the memory of the violation if it is kept, and 0 otherwise. */
    long offer(Error violation) {
        Group group = isUndecided
                .map(test -> new Group(SealedViolations.outermostChoice(violation), test.test(violation)))
                .orElse(Group.CERTAIN);
        Usage usage = usages.computeIfAbsent(group, absent -> new Usage());
        if (isFull(group, usage)) {
            return 0;
        }
        long chars = chars(violation);
        usage.count++;
        usage.chars += chars;
        hasEnough |= isFull(group, usage) && group.equals(Group.CERTAIN);
        return MESSAGE_BYTES + chars;
    }

    private static boolean isFull(Group group, Usage usage) {
        return usage.count >= (group.isUndecided() ? 1 : COUNT_MAX) || usage.chars >= CHARS_MAX;
    }

    /** Estimates the length of a message without formatting it. A schema's own message can repeat a placeholder any number of times. */
    private static long chars(Error violation) {
        long arguments = 0;
        for (NodePath path = violation.getInstanceLocation(); path != null; path = path.getParent()) {
            arguments += path.getElement(-1) instanceof String name ? name.length() + 1 : 4;
        }
        if (violation.getArguments() != null) {
            for (Object argument : violation.getArguments()) {
                arguments += argument instanceof String text ? text.length() : 16;
            }
        }
        String template = String.valueOf(violation.getMessageKey());
        long placeholders = 0;
        for (int at = template.indexOf('{'); at >= 0; at = template.indexOf('{', at + 1)) {
            placeholders++;
        }
        return template.length() + Math.max(1, placeholders) * arguments;
    }
}
