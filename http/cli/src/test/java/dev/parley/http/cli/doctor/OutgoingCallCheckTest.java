package dev.parley.http.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class OutgoingCallCheckTest {
    @Test
    void aHookThatHasMissedEventsIsReportedAlthoughItsLastCallSucceeded() throws IOException {
        var json = new ObjectMapper();
        JsonNode hooks = json.readTree("""
                {"hooks":[{"id":"chat","last_result":{"delivered":true}},
                          {"id":"pager","last_result":{"delivered":true},"missed_events":3,"last_missed_at":"2026-01-02T03:04:05Z"}]}""");

        List<Diagnosis> findings = OutgoingCallCheck.of(hooks, json.createObjectNode());

        assertEquals(1, findings.size());
        assertTrue(findings.toString().contains("the hook pager has missed 3 events"), findings::toString);
    }
}
