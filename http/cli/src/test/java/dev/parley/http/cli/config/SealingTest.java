package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class SealingTest {
    @Test
    void onlyAnotherDefinitionOfItsNameKeepsASecretFromBeingResealed() throws IOException {
        JsonNode entries = new ObjectMapper().readTree("""
            {"shop-1-12":1, "shop-11-2":2, "GMT+1":3, "GMT-1":4, "db":{"key":5}, "db.key":6}""");

        assertTrue(Sealing.overlapping(entries, "shop-1-12").isEmpty());
        assertTrue(Sealing.overlapping(entries, "GMT+1").isEmpty());
        assertEquals("db", Sealing.overlapping(entries, "db.key").orElseThrow());
        assertTrue(Sealing.sharesVariable(entries, "GMT+1"));
        assertFalse(Sealing.sharesVariable(entries, "shop-1-12"));
    }
}
