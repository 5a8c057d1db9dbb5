package dev.parley.http.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command does what its prefix or its value was meant to say, or changes nothing. */
final class MistypedArgumentsTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandRun run(String line, String input) {
        return new CommandRun(server.port(), line, input.getBytes(UTF_8));
    }

    private static String printed(String line) {
        return run(line, "").output();
    }

    private static void assertRefused(String line, String input, String message) {
        long before = server.revision();
        run(line, input).assertFails(ExitCode.USAGE, message);
        assertEquals(before, server.revision());
    }

    private static void put(String... keys) {
        List.of(keys).forEach(key -> server.put("/v1/kv/" + key, "1"));
    }

    @Test
    void aDeleteIsRefusedExactlyIfItsPrefixIsAFolderAndTheStartOfOtherNames() {
        var random = new Random(26);
        List<String> others = List.of("-a/x", "-b", "-c/x", "-c/y", "-d", "-e", "-f", ".g/x", "0", "s/x");
        Set<Boolean> verdicts = new TreeSet<>();
        for (int round = 0; round < 30; round++) {
            String prefix = "random" + round + "/orders";
            List<String> endings = new ArrayList<>(others);
            Collections.shuffle(endings, random);
            endings.subList(random.nextBoolean() ? random.nextInt(2) : random.nextInt(others.size() + 1), others.size())
                    .clear();
            boolean hasNeighbour = !endings.isEmpty();
            boolean isFolder = random.nextInt(3) > 0;
            endings.addAll(isFolder ? List.of("/a", "/b/c") : List.of());
            endings.addAll(random.nextBoolean() ? List.of("") : List.of());
            endings.forEach(ending -> put(prefix + ending));

            String line = "kv del --prefix " + prefix;
            verdicts.add(isFolder && hasNeighbour);
            if (isFolder && hasNeighbour) {
                assertRefused(line, "", "for the folder alone, use " + prefix + "/");
                line += " --literal";
            }
            assertEquals(endings.size() + "\n", printed(line), endings::toString);
        }
        assertEquals(2, verdicts.size());
    }

    @Test
    void aRestoreLooksAtBothRevisions() {
        put("past/orders/a");
        long withFolder = server.revision();
        printed("kv del --prefix past/orders");
        put("past/orders-api/a");
        long withNeighbour = server.revision();

        assertRefused("kv restore past/orders --revision " + withFolder, "", "but also past/orders-api/;");
        assertEquals("1 restored, 0 deleted\n", printed("kv restore past/orders/ --revision " + withFolder));
        printed("kv del past/orders-api/a");
        assertRefused("kv restore past/orders --revision " + withNeighbour, "", "but also past/orders-api/;");
        assertEquals(
                "1 restored, 1 deleted\n", printed("kv restore past/orders --literal --revision " + withNeighbour));
    }

    @Test
    void aTransactionInTextIsCheckedAndOneInJsonIsARequest() {
        put("txn/orders/a", "txn/orders-api/a");
        assertRefused("kv txn", "\ndel txn/orders --prefix", "but also txn/orders-api/;");
        assertRefused("kv txn", "\nget txn/* --prefix", "not a wildcard");
        assertTrue(run("kv txn", "\nget txn/orders --prefix").output().contains("txn/orders-api/a"));
        assertEquals(
                "SUCCESS\n\n2\n",
                run("kv txn", "{\"success\":[{\"delete\":{\"prefix\":\"txn/orders\"}}]}")
                        .output());
    }

    @Test
    void aUserWhoMayOnlyWriteCanStillDeleteAPrefix(@TempDir Path directory) throws IOException {
        try (var node = new ProtectedNode(directory)) {
            node.addLimitedUser("cleaner", "write key tmp*");
            node.addLimitedUser("owner", "read key tmp*", "write key tmp*");
            node.output("owner", "kv put tmp-1/a 1");
            node.output("owner", "kv put tmp-10/a 1");

            node.run("owner", "kv del --prefix tmp-1").assertFails(ExitCode.USAGE, "but also tmp-10/;");
            node.run("cleaner", "kv del --prefix tmp-*").assertFails(ExitCode.USAGE, "not a wildcard");
            assertEquals("2", node.output("cleaner", "kv del --prefix tmp-"));
        }
    }

    @Test
    void deletingAServiceSparesItsNeighbour() {
        printed("config set orders/prod/pool 20");
        printed("config set orders-api/prod/pool 5");

        for (String options : List.of("", " --yes", " --review")) {
            assertRefused("config delete --prefix orders" + options, "", "but also orders-api/;");
        }
        assertEquals("1\n", printed("config delete --prefix orders-api"));
        printed("config set orders-api/prod/pool 5");
        assertEquals("2\n", printed("config delete --prefix orders --literal"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kv ls %s",
                "kv get --prefix %s",
                "kv export %s",
                "kv watch --prefix --from 1 --count 1 %s",
                "kv restore --revision 1 %s",
                "kv del --prefix %s",
                "kv del %s",
                "config ls %s",
                "config get --as flat %s",
                "config history %s",
                "config diff 1 --prefix %s",
                "config watch --from 1 --count 1 %s",
                "config secrets %s",
                "config acks %s",
                "config delete --prefix %s",
                "config delete %s"
            })
    // A watch that is not refused never ends.
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aFinalStarIsRefusedUnlessNamesHaveIt(String command) {
        String folder = "star" + server.revision() + "-";
        String path = command.startsWith("kv") ? "/v1/kv/" : "/v1/config/";
        server.put(path + folder + "a", "1");
        run(command.formatted(folder + "*"), "")
                .assertFails(ExitCode.USAGE, "is not a wildcard; use the prefix " + folder);
        assertEquals(200, server.get(path + folder + "a").status());

        server.put(path + folder + "*", "1");
        printed(command.formatted(folder + "*"));
    }

    private static void assertNodeRefuses(String line, String message) {
        long before = server.revision();
        run(line, "").assertFails(ExitCode.FAILED, message);
        assertEquals(before, server.revision());
    }

    @Test
    void revertingAServiceSparesItsNeighbour() {
        long before = server.put("/v1/config/cart/prod/pool", "1").revision();
        long release = server.post("/v1/config-releases", """
                        {"changes":[{"path":"cart/prod/pool","value":2},{"path":"cart-api/prod/pool","value":2}]}""").revision();
        String rollback = "{\"prefix\":\"cart\",\"revision\":" + before;

        assertNodeRefuses("config undo --prefix cart " + release, "but also cart-api/;");
        assertNodeRefuses("config rollback cart/* " + before, "not a wildcard");
        Map.of(
                        "/v1/config-rollbacks", rollback + "}",
                        "/v1/config-plans", "{\"rollback\":" + rollback + "}}",
                        "/v1/config-reviews", "{\"rollback\":" + rollback + "}}")
                .forEach((path, body) -> {
                    String refusal = server.post(path, body).body();
                    assertTrue(refusal.contains("but also cart-api/;"), refusal);
                });
        assertEquals(release, server.revision());

        assertTrue(printed("config undo --plan --prefix cart-api " + release).contains("cart-api/prod/pool"));
        assertTrue(
                printed("config undo --plan --literal --prefix cart " + release).contains("cart-api/prod/pool"));
        assertEquals(
                200,
                server.post("/v1/config-rollbacks", rollback + ",\"literal\":true}")
                        .status());
        assertEquals(404, server.get("/v1/config/cart-api/prod/pool").status());
    }

    @Test
    void aSchemaTakesAStarOnlyAsAWholeSegmentOrAsAPartOfAName() {
        printed("config set mail/prod/caps/day 1");
        printed("config set mail/prod/hosts/a* 1");
        assertNodeRefuses("config schema set mail/*/caps* {}", "use the prefix mail/*/caps.");
        printed("config schema set mail/prod/caps/* {}");
        printed("config schema set mail/*/hosts/a* {}");

        printed("config schema set mail/prod/stored* {} --force");
        printed("service rename mail post");
        printed("config schema get post/prod/stored*");
    }

    @Test
    void aScriptCanInsistOnDeletingAStarAgain() {
        assertEquals("0\n", printed("kv del --literal gone*"));
        assertEquals("0\n", printed("config delete --literal gone*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv put value", "config set value --string"})
    void aValueComesFromWhereTheUserMeant(String command, @TempDir Path directory) throws IOException {
        String read = command.startsWith("kv") ? "kv get value" : "config get value";
        String file = "@" + Files.writeString(directory.resolve("file"), "content");

        run(command + " -", "piped").output();
        assertEquals("piped", unquoted(printed(read)));
        assertRefused(command, "", "standard input is empty");
        assertRefused(command + " -", "", "standard input is empty");
        assertRefused(command + " @-", "piped", "looks like a file");
        new CommandRun(Map.of(Endpoint.VARIABLE, "127.0.0.1:" + server.port()), words(command, file))
                .assertFails(ExitCode.USAGE, "looks like a file");
        assertEquals("piped", unquoted(printed(read)));

        for (String text : List.of("", "@", "@nobody", "a-b")) {
            run(command + " " + text, "unread").output();
            assertEquals(text, unquoted(printed(read)));
        }
        for (String text : List.of("-", file)) {
            run(command, text).output();
            assertEquals(text, unquoted(printed(read)));
        }
    }

    private static List<String> words(String command, String last) {
        List<String> words = new ArrayList<>(List.of(command.split(" ")));
        words.add(last);
        return words;
    }

    private static String unquoted(String output) {
        return output.strip().replace("\"", "");
    }

    @Test
    void jsonComesFromStandardInputTooAndALoneLineEndIsEmpty() {
        run("config set piped -", "[1]\n").output();
        assertRefused("config set piped", "", "standard input is empty");
        assertRefused("config set piped --string", "\n", "standard input is empty");
        assertEquals("[1]", printed("config get piped").strip());
    }

    @Test
    void leasedKeysDoNotBecomePermanent() {
        put("leased/motd", "leased/instance?ttl=1h");
        long then = server.revision();

        CommandRun export = run("kv export leased/", "");
        assertEquals(1, export.output().lines().count());
        assertTrue(export.errors().startsWith("left out 1 key with a lease"), export::errors);
        CommandRun forPrograms = run("kv export leased/ --json", "");
        assertEquals(export.output(), forPrograms.output());
        assertEquals("{\"left_out\":1}\n", forPrograms.errors());
        CommandRun all = run("kv export leased/ --include-leased", "");
        assertEquals(2, all.output().lines().count());
        assertEquals("", all.errors());

        printed("kv del --prefix leased/");
        assertEquals(
                "1 restored, 0 deleted, 1 skipped because the lease has ended\n",
                printed("kv restore leased/ --revision " + then));
    }
}
