package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.server.HttpReply;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class LockOverlapTest {
    @AutoClose
    private final EnforcedServer enforced = new EnforcedServer();

    private String alsoHeldAs(String owner, String... headers) {
        HttpReply grant = enforced.server()
                .post("/v1/semaphores/job", "{\"owner\":\"" + owner + "\",\"ttl\":\"1h\",\"limit\":9}", headers);
        assertEquals(201, grant.status(), grant::body);
        return grant.json().path("also_held_as").asString();
    }

    @Test
    void onlyAReaderLearnsThatALockOfTheSameNameIsHeld() {
        String reader = enforced.user("reader", "read lock job", "write lock job");
        String writer = enforced.user("writer", "write lock job");
        assertEquals("", alsoHeldAs("first", reader));
        enforced.done("POST /v1/locks/job {\"owner\":\"other\",\"ttl\":\"1h\"}");

        assertEquals("", alsoHeldAs("second", writer));
        assertEquals("lock", alsoHeldAs("third", reader, "Idempotency-Key: repeated-request"));
        assertEquals("lock", alsoHeldAs("third", reader, "Idempotency-Key: repeated-request"));
    }
}
