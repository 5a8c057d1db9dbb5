package dev.parley.manual;

import org.junit.jupiter.api.Tag;

/** Runs the pages that {@link FirstHourTest} leaves out, or all pages whose path matches {@code -Dmanual.pages}. */
@Tag("extended")
final class ManualTest extends ManualExamples {
    @Override
    boolean includes(String page) {
        String chosen = System.getProperty("manual.pages");
        return chosen == null ? !page.matches(FirstHourTest.PAGES) : page.matches(chosen);
    }
}
