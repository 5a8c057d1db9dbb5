package dev.parley.client.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RejectionReasonsTest {
    @Test
    void aMessageThatQuotesAnyPartOfASecretIsWithheld() {
        RejectionReasons reasons = new RejectionReasons();
        reasons.protect(Set.of("jdbc://app:Hunter2@db", "q7", ""));
        reasons.protect(Set.of("rotated-later"));
        for (String message : List.of(
                "bad jdbc://app:Hunter2@db", "For input string: \"HUNTER2\"", "pin q7", "x".repeat(995) + "Hunter2")) {
            assertEquals(
                    "java.lang.IllegalStateException (the message is withheld because it may contain a secret)",
                    reasons.of(new IllegalStateException(message)));
        }
        assertEquals("a pool needs a connection", reasons.of(new IllegalStateException("a pool needs a connection")));
    }
}
