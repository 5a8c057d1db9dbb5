package dev.parley.coordination.config.edit;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that the author of a change should know, although the change is valid.
 *
 * @param message a lower-case sentence without a final period, which names paths but never values
 */
public record PlanWarning(Type type, String message) {
    private static final int NAMES_SHOWN_MAX = 10;

    public enum Type {
        DROPS_VALUES,
        CHANGES_TYPE,
        MISSES_SERVICE,
        EMPTIES_LAYER,
        DELETES_SECRET,
        LOSES_ACCESS,
        EARLIER_SECRET,
        OTHER_SPELLING,
        UNKNOWN_PROFILE,
        UNKNOWN_PATH,
        MISSING_SLASH,
        SKIPPED_SECRET,
        STAYS_DIFFERENT,
        NOT_RESTORED,
        PARTLY_RESTORED,
        LEFT_BEHIND,
        PARTLY_READABLE;

        /** Whether a warning of this type says that a change may not do what its author meant. The other types are notices. */
        public static boolean isDoubt(String type) {
            return Stream.of(DROPS_VALUES, CHANGES_TYPE, MISSES_SERVICE, UNKNOWN_PROFILE, UNKNOWN_PATH)
                    .anyMatch(doubt -> doubt.text().equals(type));
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** One warning for all names, so that the number of warnings does not grow with the change. Empty if there are no names. */
    public static Optional<PlanWarning> about(Type type, Collection<String> names, UnaryOperator<String> sentence) {
        return names.isEmpty() ? Optional.empty() : Optional.of(new PlanWarning(type, sentence.apply(list(names))));
    }

    static String list(Collection<String> names) {
        String shown = names.stream().limit(NAMES_SHOWN_MAX).collect(Collectors.joining(", "));
        int more = names.size() - NAMES_SHOWN_MAX;
        return more > 0 ? shown + " and " + more + " more" : shown;
    }
}
