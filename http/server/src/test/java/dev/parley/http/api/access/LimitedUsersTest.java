package dev.parley.http.api.access;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.parley.http.server.HttpReply;
import dev.parley.http.server.TestServer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * What users with few rights get, subject by subject. Each line of a table is a status, a method, a path and perhaps a body. Whatever is
 * called {@code hidden} belongs to others, and no answer may tell of it unless the request did.
 */
final class LimitedUsersTest {
    private static EnforcedServer enforced;

    @BeforeAll
    static void enforce() {
        enforced = new EnforcedServer();
    }

    @AfterAll
    static void close() {
        enforced.close();
    }

    private static String user(String name, String... permissions) {
        return enforced.user(name, permissions);
    }

    private static JsonNode done(String request) {
        return enforced.done(request);
    }

    private static void assertTable(String user, String table) {
        List<String> wrong = new ArrayList<>();
        table.lines().filter(line -> !line.isBlank()).forEach(line -> {
            String request = line.strip().substring(4);
            HttpReply answer = enforced.send(request, user);
            boolean tells = answer.body().contains("hidden")
                    && !request.contains("idden")
                    && !request.contains(base64("hidden"));
            if (answer.status() != Integer.parseInt(line.strip().substring(0, 3)) || tells) {
                wrong.add(request + " -> " + answer.status() + " " + answer.body());
            }
        });
        assertEquals(List.of(), wrong);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @Test
    void keysHoweverTheyAreWritten() {
        done("PUT /v1/kv/hidden/1 hidden");
        done("PUT /v1/kv/keys/1 mine");
        String user = user("keys", "read key keys/*", "write key keys/*");
        assertTable(user, """
            200 GET /v1/kv/keys/1
            200 GET /v1/kv/keys%2F1
            200 GET /v1/kv/%6beys/1
            404 GET /v1/kv/keys/../hidden/1
            404 GET /v1/kv/keys/%2e%2e/hidden/1
            403 GET /v1/kv/%68idden/1
            403 GET /v1/kv//keys/1
            403 GET /v1/kv/keys
            403 GET /v1/kv
            400 GET /v1/kv?key=keys/1
            400 GET /v1/kv?path=keys/1
            400 GET /v1/kv?prefix=keys/&prefix=
            400 GET /v1/kv?prefix=keys/&start=a
            400 GET /v1/kv?prefix=keys/&%70refix=
            403 GET /v1/kv?start=keys/
            200 GET /v1/kv?start=keys/&end=keys0
            403 GET /v1/kv?start=keys/&end=keys1
            200 GET /v1/kv?prefix=keys/&count_only=true
            403 GET /v1/kv?prefix=&contains=a
            403 HEAD /v1/kv/hidden/1
            400 DELETE /v1/kv?key=keys/1&all=true
            400 DELETE /v1/kv?path=keys/1&all=true
            403 DELETE /v1/kv?start=keys/&all=true
            """);
    }

    @Test
    void transactions() {
        done("PUT /v1/kv/hidden/t hidden");
        String user = user("txn", "read key txn/*", "write key txn/*", "write key log/*");
        String compare = "{\"key\":\"hidden/t\",\"target\":\"version\",\"op\":\"=\",\"version\":1}";
        assertTable(user, """
            200 POST /v1/txn {"success":[{"put":{"key":"txn/1","value":"x"}},{"get":{"key":"txn/1"}}]}
            200 POST /v1/txn {"success":[{"put":{"key":"log/1","value":"x"}}]}
            403 POST /v1/txn {"success":[{"get":{"key":"log/1"}}]}
            403 POST /v1/txn {"compare":[%s],"success":[]}
            403 POST /v1/txn {"success":[{"get":{"key":"hidden/t"}}]}
            403 POST /v1/txn {"success":[],"failure":[{"get":{"key":"hidden/t"}}]}
            403 POST /v1/txn {"success":[{"get":{"key_base64":"%s"}}]}
            403 POST /v1/txn {"success":[],"failure":[{"put":{"key":"hidden/t","value":"x"}}]}
            403 POST /v1/txn {"success":[{"delete":{"prefix":"hidden/"}}]}
            403 POST /v1/txn {"success":[{"range":{"start":"txn/"}}]}
            403 POST /v1/txn {"success":[{"range":{}}]}
            """.formatted(compare, base64("hidden/t")));
        HttpReply bulk = enforced.server()
                .post(
                        "/v1/bulk",
                        "{\"put\":{\"key\":\"txn/2\",\"value\":\"x\"}}\n"
                                + "{\"put\":{\"key\":\"hidden/t\",\"value\":\"x\"}}\n"
                                + "{\"delete\":{\"key\":\"hidden/t\"}}\n",
                        user);
        assertEquals(
                "{\"lines\":3,\"applied\":1,\"refused\":2,\"unknown\":0}",
                bulk.body().lines().toList().getLast());
    }

    @Test
    void ledgers() {
        done("POST /v1/ledgers/hidden/entries {\"key\":\"k\",\"value\":\"hidden\"}");
        String entry = "{\"key\":\"k\",\"value\":\"v\"}";
        done("POST /v1/ledgers/books/entries " + entry);
        String snapshot = enforced.server()
                .get("/v1/ledgers/books/snapshot", enforced.root())
                .body();
        assertTable(user("reader", "read ledger books"), """
            200 GET /v1/ledgers
            200 GET /v1/ledgers/books/entries
            200 GET /v1/ledgers/books/entries/1
            200 GET /v1/ledgers/books/entries/1/proof
            200 GET /v1/ledgers/books/root
            200 GET /v1/ledgers/books/snapshot
            404 GET /v1/ledgers/books/entries/2
            403 POST /v1/ledgers/books/entries {"key":"k","value":"v"}
            403 PUT /v1/ledgers/books/snapshot
            403 GET /v1/ledgers/hidden/entries
            403 GET /v1/ledgers/hidden/entries/1
            403 GET /v1/ledgers/hidden/entries/9
            403 GET /v1/ledgers/hidden/entries/1/proof
            403 GET /v1/ledgers/hidden/root
            403 GET /v1/ledgers/hidden/snapshot
            403 GET /v1/ledgers/hidden/watch
            403 GET /v1/ledgers/%68idden/entries
            403 GET /v1/ledgers/parley.audit/entries
            """);
        assertTable(user("writer", "write ledger books", "write ledger parley.*"), """
            201 POST /v1/ledgers/books/entries {"key":"k","value":"v"}
            403 GET /v1/ledgers/books/entries
            403 POST /v1/ledgers/parley.audit/entries {"key":"k","value":"v"}
            403 POST /v1/ledgers/parley.audit-roots/entries {"key":"k","value":"v"}
            403 POST /v1/ledgers/hidden/entries {"key":"k","value":"v"}
            """);
    }

    @Test
    void aLedgerIsLoadedByAUserWhoMayOnlyWrite() {
        done("POST /v1/ledgers/source/entries {\"key\":\"k\",\"value\":\"v\"}");
        done("POST /v1/ledgers/load-taken/entries {\"key\":\"hidden\",\"value\":\"hidden\"}");
        TestServer server = enforced.server();
        byte[] snapshot =
                server.get("/v1/ledgers/source/snapshot", enforced.root()).bytes();
        String user = user("loader", "write ledger load-*", "write ledger parley.*");
        Function<String, HttpReply> load =
                name -> server.send("PUT", "/v1/ledgers/" + name + "/snapshot", snapshot, user);
        assertEquals(1, load.apply("load-new").json().path("restored").asInt());
        assertEquals(
                done("GET /v1/ledgers/source/root").get("root"),
                done("GET /v1/ledgers/load-new/root").get("root"));
        assertEquals(
                403, enforced.send("GET /v1/ledgers/load-new/snapshot", user).status());
        assertEquals(403, load.apply("elsewhere").status());
        assertEquals(403, load.apply("parley.audit-roots").status());
        HttpReply taken = load.apply("load-taken");
        assertEquals(409, taken.status());
        assertFalse(taken.body().contains("hidden"), taken::body);
    }

    @Test
    void aConflictNamesOnlyPathsThatTheUserMayRead() {
        done("PUT /v1/config/beside/hidden 1");
        done("PUT /v1/config/rolled/hidden 1");
        String stages = ",\"stages\":[{\"percent\":50,\"for\":\"1h\"}]";
        String change = "{\"changes\":[{\"path\":\"%s\",\"value\":2}]%s}";
        done("POST /v1/config-rollouts " + change.formatted("rolled/hidden", stages));
        String user = user("conflicts", "write config beside", "write config rolled", "manage config rolled/*");
        assertTable(user, """
            409 PUT /v1/config/beside 1
            409 POST /v1/config-releases %s
            409 POST /v1/config-rollouts %s
            409 PUT /v1/config/rolled 1
            409 PUT /v1/config-schemas/rolled/ {}
            """.formatted(change.formatted("beside", ""), change.formatted("beside", stages)));
        enforced.role("conflicts", "write config *", "read config *");
        for (String path : List.of("beside", "rolled")) {
            HttpReply conflict = enforced.send("PUT /v1/config/" + path + " 1", user);
            assertEquals(path + "/hidden", conflict.json().path("path").asString());
        }
    }

    @Test
    void theOwnerSeesALeaseWhateverIsTiedToIt() {
        String owner = user("owner", "read key owner/*", "write key owner/*");
        String lease = enforced.send("POST /v1/leases {\"ttl\":\"1h\"}", owner)
                .json()
                .path("id")
                .asString();
        String empty = enforced.send("POST /v1/leases {\"ttl\":\"1h\"}", owner)
                .json()
                .path("id")
                .asString();
        done("PUT /v1/kv/hidden-tied?lease=" + lease + " x");
        assertTable(owner, """
            201 PUT /v1/kv/owner/1?lease=%1$s x
            200 GET /v1/leases/%1$s
            200 GET /v1/leases
            200 POST /v3/lease/timetolive {"ID":"%1$s"}
            """.formatted(lease));
        JsonNode shown = enforced.send("GET /v1/leases/" + lease, owner).json();
        assertEquals("[\"owner/1\"] true", shown.path("keys") + " " + shown.path("filtered"));
        assertEquals(
                2, enforced.send("GET /v1/leases", owner).json().path("items").size());
        assertEquals(
                2,
                enforced.send("POST /v3/lease/leases {}", owner)
                        .json()
                        .path("leases")
                        .size());
        JsonNode ofEtcd = enforced.send("POST /v3/lease/timetolive {\"ID\":\"" + lease + "\",\"keys\":true}", owner)
                .json();
        assertEquals("[\"" + base64("owner/1") + "\"]", ofEtcd.path("keys").toString());
        assertTable(user("stranger", "read key stranger/*", "write key stranger/*"), """
            403 PUT /v1/kv/stranger/1?lease=%1$s x
            403 POST /v3/kv/put {"key":"%2$s","lease":"%1$s"}
            404 GET /v1/leases/%1$s
            403 POST /v3/lease/timetolive {"ID":"%1$s"}
            """.formatted(
                        empty, base64("stranger/1")));
        assertTable(user("manager", "manage key *", "read key manager/*"), "200 GET /v1/leases/" + lease);
    }

    @Test
    void theLeaseOfALockTakesNoRightToKeys() {
        String holder = user("holder", "write lock holder");
        String lease = enforced.send("POST /v1/locks/holder {\"owner\":\"a\",\"ttl\":\"1h\"}", holder)
                .json()
                .path("lease")
                .asString();
        assertTable(holder, """
            200 GET /v1/leases/%1$s
            200 POST /v3/lease/timetolive {"ID":"%1$s"}
            200 POST /v1/leases/%1$s:keepalive
            204 DELETE /v1/leases/%1$s
            403 GET /v1/leases/%1$s
            403 POST /v3/lease/timetolive {"ID":"%1$s"}
            """.formatted(lease));
    }

    @Test
    void aLockOfEtcdTakesTheRightToItsWholeQueue() {
        String user = user("queue", "write key queue/*", "read key queue/4d2");
        assertTable(user, """
            200 POST /v3/lease/grant {"ID":"1234","TTL":"3600"}
            403 POST /v3/lock/lock {"name":"%1$s","lease":"1234"}
            403 POST /v3/election/campaign {"name":"%1$s","lease":"1234"}
            """.formatted(base64("queue")));
    }

    @Test
    void channelsAndGroups() {
        done("POST /v1/channels/hidden/messages {\"data\":1}");
        done("PUT /v1/config/hidden/channel 1");
        done("PUT /v1/config/channels/1 1");
        await().until(() -> enforced.server()
                .get("/v1/channels/config/messages", enforced.root())
                .body()
                .contains("channels/1"));
        done("POST /v1/config-releases"
                + " {\"changes\":[{\"path\":\"channels/1\",\"value\":2},{\"path\":\"hidden/b\",\"value\":2}]}");
        await().until(() -> enforced.server()
                .get("/v1/channels/config/messages", enforced.root())
                .body()
                .contains("hidden/b"));
        String user =
                user("channels", "read channel c*", "read config channels/*", "write channel d*", "read group c*");
        List<String> paths = new ArrayList<>();
        enforced.server()
                .get("/v1/channels/config/messages", user)
                .json()
                .path("messages")
                .forEach(message -> paths.add(message.at("/data/paths").toString() + message.at("/data/filtered")));
        assertEquals(List.of("[\"channels/1\"]", "[\"channels/1\"]true"), paths);
        assertTable(user, """
            200 GET /v1/channels/config/messages
            200 GET /v1/channels/control/messages
            403 GET /v1/channels/hidden/messages
            403 POST /v1/channels/config/messages {"data":1}
            202 POST /v1/channels/data/messages {"data":1}
            403 GET /v1/channels/data/messages
            200 GET /v1/groups/c
            403 GET /v1/groups/hidden
            403 GET /v1/groups/hidden/events
            403 POST /v1/groups/c:broadcast {"data":1}
            """);
    }

    @Test
    void exportsBackupsHistoryAndProofs() {
        String hidden = done("PUT /v1/kv/hidden/e hidden").path("revision").asString();
        done("PUT /v1/kv/export/1 x");
        String mine = done("PUT /v1/kv/export/1 y").path("revision").asString();
        assertTable(user("export", "read key export/*", "write key export/*"), """
            200 GET /v1/export?prefix=export/
            403 GET /v1/export
            400 GET /v1/export?key=export/1
            400 GET /v1/export?path=export/1
            200 GET /v1/history/export/1
            403 GET /v1/history/hidden/e
            200 GET /v1/proof?revision=%2$s
            403 GET /v1/proof?revision=%1$s
            200 GET /v1/proof/consistency?from=0&to=%2$s
            403 GET /v1/root
            403 GET /v1/digest?prefix=export/
            403 GET /v1/backup
            403 POST /v1/compact {"revision":1}
            200 POST /v1/restore {"prefix":"export/","revision":%2$s}
            403 POST /v1/restore {"prefix":"hidden/","revision":1}
            403 POST /v1/restore?all=true {"prefix":"","revision":1}
            """.formatted(hidden, mine));
        assertTable(user("cluster", "read cluster", "write cluster"), """
            403 GET /v1/backup
            403 GET /v1/export?prefix=export/
            200 GET /v1/root
            200 GET /v1/events
            """);
    }

    @Test
    void configuration() {
        done("PUT /v1/config-schemas/hidden-conf/ {\"const\":\"hidden\"}");
        done("PUT /v1/config/hidden-conf/a \"hidden\"");
        String change = "{\"changes\":[{\"path\":\"%s\",\"value\":1}]}";
        String stages = ",\"stages\":[{\"percent\":50,\"for\":\"1h\"}]}";
        String begin = change.substring(0, change.length() - 1) + stages;
        done("PUT /v1/config/conf/a 1");
        done("PUT /v1/config/conf/b 1");
        String theirs = done("POST /v1/config-rollouts "
                        + begin.formatted("hidden-conf/b").replace(":1}", ":\"hidden\"}"))
                .path("id")
                .asString();
        String user = user("conf", "read config conf/*", "write config conf/*");
        assertTable(user, """
            200 GET /v1/config?prefix=conf/
            403 GET /v1/config
            400 GET /v1/config?path=conf/a
            400 GET /v1/config-diff?path=conf/a&from=0
            400 GET /v1/config-history?path=conf/a&prefix=
            403 GET /v1/config-history?prefix=
            403 GET /v1/config-schemas/hidden-conf/
            200 GET /v1/config-schemas
            200 GET /v1/config-acks
            200 GET /v1/config-rollouts
            404 GET /v1/config-rollouts/%1$s
            404 GET /v1/config-proposals/%1$s
            404 POST /v1/config-rollouts/%1$s:pause
            404 POST /v1/config-rollouts/%1$s:abort
            403 POST /v1/config-releases %2$s
            403 POST /v1/config-rollouts %3$s
            403 POST /v1/config-rollbacks {"prefix":"","revision":1}
            403 POST /v1/config-acks {"client":"c","prefix":"","revision":1,"status":"applied"}
            """.formatted(theirs, change.formatted("hidden-conf/c"), begin.formatted("hidden-conf/c")));
        String writer = user("confwriter", "write config conf/*");
        assertTable(writer, """
            200 PUT /v1/config/conf/a 2
            200 POST /v1/config-releases %1$s
            403 GET /v1/config/conf/a
            403 GET /v1/config-proposals/1
            """.formatted(change.formatted("conf/a")));
        HttpReply begun = enforced.server().post("/v1/config-rollouts", begin.formatted("conf/a"), writer);
        assertEquals(201, begun.status(), begun::body);
        String id = begun.json().path("id").asString();
        assertTable(writer, """
            200 POST /v1/config-rollouts/%1$s:pause
            403 GET /v1/config-rollouts/%1$s
            200 POST /v1/config-rollouts/%1$s:abort
            """.formatted(id));
    }

    @Test
    void hooksAndQuotas() {
        String hook = "{\"event\":\"*\",\"url\":\"http://127.0.0.1:9/\"}";
        done("PUT /v1/hooks/hidden " + hook);
        done("PUT /v1/quotas/hidden/* {\"keys\":5}");
        done("PUT /v1/quotas/q/* {\"keys\":5}");
        assertTable(user("hooks", "manage hook h*", "read hook h*"), """
            403 PUT /v1/hooks/h1 %1$s
            403 GET /v1/hooks/hidden
            403 GET /v1/hooks
            """.formatted(hook));
        assertTable(
                user("hooker", "manage hook h1", "read cluster", "read key q/*", "write key q/*"), """
                    201 PUT /v1/hooks/h1 %1$s
                    200 GET /v1/hooks/h1
                    403 GET /v1/hooks
                    403 GET /v1/hooks/hidden
                    403 PUT /v1/hooks/hidden %1$s
                    403 DELETE /v1/hooks/hidden
                    204 DELETE /v1/hooks/h1
                    200 GET /v1/quotas
                    200 GET /v1/quotas/q/*
                    403 PUT /v1/quotas/q/* {"keys":50}
                    403 DELETE /v1/quotas/q/*
                    403 GET /v1/quotas/hidden/*
                    403 GET /v1/quotas/*
                    """.formatted(hook));
    }

    @Test
    void leasesAndLocks() {
        String lease = done("POST /v1/leases {\"ttl\":\"1h\"}").path("id").asString();
        done("PUT /v1/kv/hidden/l?lease=" + lease + " x");
        String held = done("POST /v1/locks/hidden {\"owner\":\"hidden\",\"ttl\":\"1h\"}")
                .path("token")
                .asString();
        String mine = done("POST /v1/locks/locks {\"owner\":\"a\",\"ttl\":\"1h\"}")
                .path("token")
                .asString();
        assertTable(
                user("locks", "read key locks/*", "write key locks/*", "read lock locks", "write lock locks"),
                """
                404 GET /v1/leases/%1$s
                403 DELETE /v1/leases/%1$s
                403 POST /v1/leases/%1$s:keepalive
                403 POST /v1/locks/locks {"owner":"b","lease":"%1$s"}
                403 DELETE /v1/locks/locks/holders/%3$s
                403 DELETE /v1/locks/hidden/holders/%2$s
                403 GET /v1/locks/hidden
                200 GET /v1/locks
                200 GET /v1/leases
                403 PUT /v1/locks/locks/guards/g {"prefix":"hidden/"}
                201 PUT /v1/locks/locks/guards/g {"prefix":"locks/"}
                """.formatted(lease, held, mine));
    }

    @Test
    void etcdsApi() {
        String lease =
                done("POST /v3/lease/grant {\"TTL\":\"3600\"}").path("ID").asString();
        String key = base64("hidden/v3");
        done("POST /v3/kv/put {\"key\":\"" + key + "\",\"value\":\"" + base64("hidden") + "\",\"lease\":\"" + lease
                + "\"}");
        String own = base64("etcd/1");
        String user = user("etcd", "read key etcd/*", "write key etcd/*", "write key log/*");
        assertTable(user, """
            200 POST /v3/kv/put {"key":"%1$s","value":"eA==","prev_kv":true}
            200 POST /v3/kv/range {"key":"%1$s"}
            403 POST /v3/kv/range {"key":"%1$s","range_end":"AA=="}
            403 POST /v3/kv/put {"key":"%4$s","value":"eA==","prev_kv":true}
            200 POST /v3/kv/put {"key":"%4$s","value":"eA=="}
            403 POST /v3/kv/deleterange {"key":"%2$s"}
            403 POST /v3/kv/txn {"compare":[{"key":"%2$s","target":"VERSION","version":"1"}]}
            403 POST /v3/kv/txn {"failure":[{"request_range":{"key":"%2$s"}}]}
            403 POST /v3/kv/txn {"success":[{"request_txn":{"success":[{"request_range":{"key":"%2$s"}}]}}]}
            403 POST /v3/kv/compaction {"revision":"1"}
            403 POST /v3/lease/revoke {"ID":"%3$s"}
            403 POST /v3/lease/timetolive {"ID":"%3$s","keys":true}
            403 POST /v3/lease/timetolive {"ID":"%3$s"}
            403 POST /v3/maintenance/hash {}
            403 POST /v3/maintenance/defragment {}
            200 POST /v3/election/leader {"name":"%5$s"}
            403 POST /v3/auth/user/list {}
            403 POST /v3/auth/user/get {"name":"ann"}
            403 POST /v3/auth/user/get {"name":"nobody"}
            403 POST /v3/auth/user/add {"name":"ann","password":"x"}
            403 POST /v3/auth/user/add {"name":"other","password":"x"}
            403 POST /v3/auth/user/delete {"name":"nobody"}
            403 POST /v3/auth/user/changepw {"name":"nobody","password":"x"}
            403 POST /v3/auth/user/grant {"user":"nobody","role":"root"}
            403 POST /v3/auth/user/revoke {"name":"nobody","role":"root"}
            403 POST /v3/auth/role/add {"name":"etcd"}
            403 POST /v3/auth/role/get {"role":"nothing"}
            403 POST /v3/auth/role/delete {"role":"nothing"}
            403 POST /v3/auth/role/grant {"name":"nothing","perm":{"permType":"READ","key":"YQ=="}}
            403 POST /v3/auth/role/revoke {"role":"nothing","key":"YQ=="}
            403 POST /v3/auth/disable {}
            200 POST /v3/auth/user/get {"name":"etcd"}
            """.formatted(own, key, lease, base64("log/1"), base64("etcd")));
        JsonNode leases = enforced.server().post("/v3/lease/leases", "{}", user).json();
        assertEquals(0, leases.path("leases").size(), "of others");
        assertTable("A: b", """
            400 POST /v3/kv/range {"key":"%1$s"}
            400 POST /v3/cluster/member/list {}
            204 OPTIONS /v1/locks/locks
            400 POST /v3/auth/user/add {"name":"ann","password":"x"}
            400 POST /v3/auth/user/changepw {"name":"nobody","password":"x"}
            400 POST /v3/auth/enable {}
            400 POST /v3/auth/user/list {}
            400 POST /v3/auth/role/list {}
            400 POST /v3/auth/role/get {"role":"etcd"}
            """.formatted(own));
        assertTable(enforced.root(), """
            400 POST /v3/auth/user/add {"name":"x1","hashedPassword":"!"}
            400 POST /v3/auth/user/add {"name":"x2","hashedPassword":"aGFzaA=="}
            """);
        assertEquals(0, enforced.server().http().faults());
    }

    @Test
    void permissionsByEnvironment() {
        done("PUT /v1/config/env/_base/size 1");
        done("PUT /v1/config/env/live/pool 2");
        done("PUT /v1/config/env/hidden/pool 3");
        String user = user("env", "write config@try *", "read config@live env*", "manage access env-*");
        assertTable(user, """
            201 PUT /v1/config/env/try/pool 4
            201 PUT /v1/config/env2/try/hidden 4
            403 PUT /v1/config/env/live/pool 4
            403 PUT /v1/config/env/_base/size 4
            403 POST /v1/config-releases {"changes":[{"path":"env/try/a","value":1},{"path":"env/live/a","value":1}]}
            403 POST /v1/config-rollbacks {"prefix":"env/","revision":1}
            200 GET /v1/config-apps/env?profiles=live
            403 GET /v1/config-apps/env?profiles=try
            403 GET /v1/config
            403 GET /v1/config?readable=false
            403 GET /v1/config-history?prefix=env/
            403 GET /v1/config-diff?from=0
            200 GET /v1/config?readable=true&prefix=env&relative=true&as=properties
            200 GET /v1/config-history?prefix=&readable=true
            200 GET /v1/config-diff?from=0&readable=true
            400 GET /v1/config?readable=true&client=a
            201 PUT /v1/access/roles/env-a {"permissions":["write config@try a*","write config a/try/*"]}
            403 PUT /v1/access/roles/env-b {"permissions":["write config@live *"]}
            403 PUT /v1/access/roles/env-b {"permissions":["write config a/*"]}
            """);
        assertTable(user("no-config", "read key *"), "403 GET /v1/config?readable=true");
        assertEquals(
                "{\"env/_base/size\":1,\"env/live/pool\":2}",
                enforced.send("GET /v1/config?readable=true", user).json().toString());
        JsonNode newest = enforced.send("GET /v1/config-history?prefix=&readable=true&limit=1", user)
                .json();
        assertEquals(List.of("env/live/pool"), newest.findValuesAsString("path"));
    }
}
