package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.ProcessNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnerlessTest {
    private static final String ENFORCE = "PUT /v1/access {\"mode\":\"enforce\"}";
    private static final String PROCESS = "PUT /v1/processes/nightly {\"kind\":\"cron\"}";
    private static final String NOBODY = "Accept: */*";

    private ProcessNode node;
    private EnforcedServer cluster;

    @BeforeEach
    void start(@TempDir Path output) {
        node = new ProcessNode(output);
        cluster = new EnforcedServer(node.server());
        cluster.done("PUT /v1/access {\"mode\":\"observe\"}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String hook(String name) {
        return "PUT /v1/hooks/" + name + " {\"event\":\"degraded\",\"url\":\"http://127.0.0.1:9/\"}";
    }

    private void create(String request, String header) {
        HttpReply created = cluster.send(request, header);
        assertEquals(201, created.status(), created::body);
    }

    private String refusal() {
        HttpReply refused = cluster.send(ENFORCE, cluster.root());
        assertEquals(409, refused.status(), refused::body);
        assertEquals("observe", mode());
        return refused.json().path("detail").asString();
    }

    private String mode() {
        return cluster.done("GET /v1/access").path("mode").asString();
    }

    @Test
    void enforcementIsRefusedUntilEveryProcessAndHookHasAnOwner() {
        create(PROCESS, NOBODY);
        create(hook("pager"), NOBODY);
        create(hook("owned"), cluster.root());
        assertTrue(refusal().contains(": process nightly, hook pager. "), this::refusal);

        cluster.done(PROCESS);
        assertTrue(refusal().contains(": hook pager. "), this::refusal);

        cluster.done(hook("pager"));
        cluster.done(ENFORCE);
        assertEquals("enforce", mode());
    }

    @Test
    void aDeletedUserIsNoOwner() {
        create(hook("pager"), cluster.user("bob", "manage hook *", "read cluster"));
        cluster.done("DELETE /v1/access/users/bob");

        assertTrue(refusal().contains(": hook pager. "), this::refusal);
    }

    @Test
    void anOperatorCanInsistAndNeedNotInsistAgain() {
        create(PROCESS, NOBODY);

        cluster.done("PUT /v1/access {\"mode\":\"enforce\",\"force\":true}");
        assertEquals("enforce", mode());

        cluster.done(ENFORCE);
        cluster.done("PUT /v1/access {\"mode\":\"off\"}");
    }

    @Test
    void theRefusalCountsWhatItDoesNotName() {
        for (int number = 10; number < 33; number++) {
            create(hook("h" + number), NOBODY);
        }

        assertTrue(refusal().contains("hook h29, and 3 more in parley access report"), this::refusal);
        assertEquals(
                23, cluster.done("GET /v1/access/report").path("without_user").size());
    }

    @Test
    void etcdsAuthEnableIsRefusedToo() {
        cluster.done("PUT /v1/access/users/root {\"roles\":[\"root\"]}");
        create(hook("pager"), NOBODY);

        HttpReply refused = cluster.send("POST /v3/auth/enable {}", NOBODY);
        assertEquals(9, refused.json().path("code").asInt(), refused::body);
        assertTrue(refused.body().contains("hook pager"), refused::body);
        assertFalse(cluster.done("POST /v3/auth/status {}").path("enabled").asBoolean(false));

        cluster.done("DELETE /v1/hooks/pager");
        cluster.done("POST /v3/auth/enable {}");
        assertEquals("enforce", mode());
    }
}
