package dev.parley.manual;

import org.junit.jupiter.api.Tag;

/** Runs the pages that every new user follows. Unlike {@link ManualTest}, this class is part of every gate. */
@Tag("extended")
final class FirstHourTest extends ManualExamples {
    static final String PAGES = "README\\.md|docs/start/.*";

    @Override
    boolean includes(String page) {
        return page.matches(PAGES);
    }
}
