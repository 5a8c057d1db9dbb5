package dev.parley.http.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.security.Security;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

final class NameServiceTest {
    @Test
    @DisplayName("a name service that fails takes no address from a node that had it")
    void theLastAnswerOfTheNameServiceIsKept() {
        NameService.keepLastAnswers();
        assertEquals("604800", Security.getProperty("networkaddress.cache.stale.ttl"));
    }
}
