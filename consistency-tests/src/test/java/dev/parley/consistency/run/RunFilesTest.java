package dev.parley.consistency.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.consistency.checker.Finding;
import dev.parley.consistency.checker.Validity;
import dev.parley.consistency.checker.Verdict;
import dev.parley.consistency.history.HistoryEvent.Type;
import dev.parley.consistency.json.Json;
import dev.parley.consistency.json.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFilesTest {
    @TempDir
    Path directory;

    @Test
    void aValidReportNamesTheGuaranteeCountsTheSuccessesAndHasNoRawFacts() throws IOException {
        String html = report(
                "nothing is lost",
                Verdict.valid(Map.of("operations", JsonParser.parse("{\"add\":{\"ok\":1,\"fail\":2}}"))));

        assertTrue(html.contains("<h1>The scenario “nothing is lost” found no violation in 1 successful operation,"
                + " with the fault nothing is lost</h1>"));
        assertTrue(html.contains("What was checked: nothing is lost."));
        assertTrue(html.contains("1 of 3 operations succeeded"));
        assertTrue(html.contains("<td>add (ok: 1, fail: 2)<"));
    }

    @Test
    void markupInNamesAndValuesStaysText() throws IOException {
        String markup = "\"><img src=x>&lt;";
        Map<String, Json> facts = Map.of(markup, new Json.Obj(Map.of(markup, Json.array(Json.of(markup)))));

        for (Validity answer : Validity.values()) {
            String html = report(markup, new Verdict(answer, List.of(new Finding(markup, markup, markup, 3)), facts));

            assertFalse(html.contains("<img"), html);
            assertTrue(html.contains("&quot;&gt;&lt;img src=x&gt;&amp;lt;"));
        }
    }

    /** Returns the report of a run in which every name and value is the given text. */
    private String report(String text, Verdict verdict) throws IOException {
        var recorder = new Recorder();
        Json value = Json.of(text);
        recorder.note(text, value, Map.of("phase", Json.of("begin")));
        for (Type type : List.of(Type.OK, Type.FAIL, Type.FAIL)) {
            recorder.record("0", Type.INVOKE, text, text, value, Map.of("node", value));
            recorder.record("0", type, text, text, value, Map.of("node", value, "err", value));
        }
        recorder.note(text, value, Map.of("phase", Json.of("evidence")));
        var plan = new Plan(text, List.of(text), Duration.ZERO, 1, 1, 1, Duration.ofSeconds(1));
        RunFiles.write(directory, new RunOutcome(plan, text, text, recorder.history(), verdict, Duration.ZERO), text);
        return Files.readString(directory.resolve("report.html"));
    }
}
