package dev.parley.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wrong guess keeps its status, and its detail names a request that exists. */
final class NextRequestsTest {
    private static final Pattern REQUEST = Pattern.compile("(GET|PUT|POST|DELETE) (/[^\\s?,]*[\\w>])");

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        GET    | /v1/kv/app/                  | 404 | GET /v1/kv?prefix=app/ instead
        GET    | /v1/kv/app/*                 | 404 | GET /v1/kv?prefix=app/ instead
        GET    | /v1/kv/                      | 400 | GET /v1/kv?prefix=<prefix>
        DELETE | /v1/kv/                      | 400 | DELETE /v1/kv?prefix=<prefix>
        GET    | /v1/config/app/              | 404 | GET /v1/config?prefix=app/
        GET    | /v1/config/                  | 400 | GET /v1/config?prefix=<prefix>
        GET    | /v1/kv/app?recurse           | 400 | GET /v1/kv?prefix=app
        GET    | /v1/kv/app/?keys             | 400 | GET /v1/kv?prefix=app/
        DELETE | /v1/kv/app/?recurse=true     | 400 | DELETE /v1/kv?prefix=app/
        DELETE | /v1/config/app/?recurse      | 400 | POST /v1/config-releases
        GET    | /v1/kv/a?raw                 | 400 | the value itself
        GET    | /v1/kv/a?index=3             | 400 | Prefer: wait
        GET    | /v1/kv/a?stale               | 400 | did you mean consistency?
        PUT    | /v1/kv/a?cas=3               | 400 | If-Match
        PUT    | /v1/kv/a?acquire=3           | 400 | POST /v1/locks/<name>
        PUT    | /v1/kv/a?ex=30               | 400 | did you mean ttl?
        GET    | /v1/config-apps/a?env=prod   | 400 | did you mean profiles?
        GET    | /                            | 404 | /v1/openapi.json
        GET    | /v1                          | 404 | /console/
        GET    | /v1/                         | 404 | /v1/openapi.json
        GET    | /ui                          | 404 | /console/
        GET    | /kv/a                        | 404 | Did you mean /v1/kv/a?
        GET    | /v1/members/                 | 404 | Did you mean /v1/members?
        POST   | /v1/lock/a                   | 404 | Did you mean /v1/locks/a?
        PUT    | /v1/singletons               | 405 | GET /v1/processes
        DELETE | /v1/singletons/a             | 405 | DELETE /v1/processes/<name>
        POST   | /v1/singletons/a:stop        | 404 | POST /v1/processes/<name>:stop
        GET    | /v1/singletons/a/logs        | 404 | /v1/processes
        PUT    | /v1/kv                       | 405 | PUT /v1/kv/<key>
        POST   | /v1/config                   | 405 | PUT /v1/config/<path>
        POST   | /v1/set_cluster_wide         | 404 | PUT /v1/config/<path>
        DELETE | /v1/locks/a                  | 405 | DELETE /v1/locks/<name>/holders/<token>
        GET    | /v2/keys/a                   | 404 | GET /v1/kv/<key>
        GET    | /v1/watch/a                  | 404 | GET /v1/watch?prefix=
        GET    | /v1/catalog/services         | 404 | GET /v1/config-apps
        PUT    | /v1/session/create           | 404 | POST /v1/leases
        GET    | /v1/acl/tokens               | 404 | GET /v1/access/users
        GET    | /v1/snapshot                 | 404 | GET /v1/backup
        GET    | /v1/status/leader            | 404 | GET /v1/members
        """)
    void aWrongGuessPointsOnward(String method, String target, int status, String advice) {
        HttpReply reply = server.send(method, target, "");

        assertEquals(status, reply.status(), reply::toString);
        String detail = reply.json().required("detail").asString();
        assertTrue(detail.contains(advice), detail);
        REQUEST.matcher(detail)
                .results()
                .forEach(named -> assertTrue(exists(named.group(1), named.group(2)), named::group));
    }

    private static boolean exists(String method, String template) {
        return TestServer.routes().stream()
                .anyMatch(route -> route.allow().contains(method)
                        && route.template().replaceAll("<\\w+>", "*").equals(template.replaceAll("<\\w+>", "*")));
    }

    @Test
    void theAdvisedListingFindsTheKeysOfAnyFolder() {
        server.put("/v1/kv/a+b&c%20%C3%A4/key", "1");
        server.put("/v1/kv/a%20b/other", "1");
        Matcher advised = Pattern.compile("GET (\\S+)").matcher(detailOf("/v1/kv/a+b&c%20%C3%A4/"));

        assertTrue(advised.find());
        assertEquals(
                "[a+b&c ä/key]",
                server.get(advised.group(1)).json().findValuesAsString("key").toString());
    }

    @Test
    void anOrdinaryMissGetsNoAdvice() {
        assertEquals("There is no key missing.", detailOf("/v1/kv/missing"));
        server.put("/v1/kv/folder/", "1");
        assertEquals(200, server.get("/v1/kv/folder/").status());
    }

    private static String detailOf(String target) {
        return server.get(target).json().required("detail").asString();
    }
}
