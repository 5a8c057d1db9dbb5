package dev.parley.coordination.config.edit;

import dev.parley.store.data.Texts;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The distinct subjects of one warning, in bounded memory. */
final class Findings {
    private static final int SUBJECTS_MAX = 10_000;
    private static final int PART_CHARS_MAX = 200;

    private final Set<String> subjects = new LinkedHashSet<>();

    void add(String place, String detail) {
        if (subjects.size() < SUBJECTS_MAX) {
            subjects.add(Texts.shortened(place, PART_CHARS_MAX) + Texts.shortened(detail, PART_CHARS_MAX));
        }
    }

    Optional<PlanWarning> warning(PlanWarning.Type type, UnaryOperator<String> sentence) {
        return PlanWarning.about(type, subjects, sentence);
    }

    String list() {
        return PlanWarning.list(subjects);
    }
}
