package dev.parley.http.cli.config.release;

import static dev.parley.store.GenerousWaits.awaitEagerly;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A plan is bounded, shows nobody what they may not read, and never fails with a server error. */
@Tag("slow")
final class PlanRequestTest {
    @TempDir
    Path directory;

    private ProtectedNode node;

    @BeforeEach
    void start() throws IOException {
        node = new ProtectedNode(directory);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String admin(String line) {
        return node.output("admin", line);
    }

    private JsonNode plan(String user, String body, int status) throws IOException {
        var answer = node.server()
                .post(
                        "/v1/config-plans?values=true",
                        body.replace('\'', '"'),
                        node.header(user).strip());
        assertEquals(status, answer.status(), () -> body + " " + answer.json());
        return answer.json();
    }

    @Test
    void noKindOfPlanShowsAValueOrANameThatItsCallerMayNotRead() throws IOException {
        node.addLimitedUser("tester", "read config@test *", "read config@_base *", "write config *");
        admin("config set shop/test/pool 1");
        String hidden = admin("config set shop/live/classified \"planted\"");
        admin("config set shop/live/POOL \"planted\"");
        admin("config set shop/live/classified \"planted2\" --stage zone=a:1h");
        String review = admin("config set shop/live/other \"planted\" --review");

        Map<String, Integer> statuses = Map.of(
                "{'set':{'path':'shop/live/pool','value':2}}",
                200,
                "{'set':{'path':'shop/_base/pool','value':2}}",
                200,
                "{'changes':[{'path':'shop/live/POOL','delete':true}]}",
                200,
                "{'promote':{'application':'shop','from':'live','to':'test','all':true}}",
                403,
                "{'promote':{'application':'shop','from':'test','to':'live','all':true}}",
                403,
                "{'undo':{'revision':" + hidden + "}}",
                400,
                "{'rollback':{'prefix':'shop/','revision':2}}",
                403,
                "{'rename':{'application':'shop','to':'store'}}",
                403,
                "{'remove':{'application':'shop'}}",
                403,
                "{'review':'" + review + "'}",
                404);
        Map<String, Integer> ofValues = Map.of(
                "{'assign':{'values':[{'layer':'shop/live/','name':'pool','value':2}]}}", 200,
                "{'apply':{'layers':[{'prefix':'shop/live/','files':[]}],'compare_only':true}}", 403,
                "{'apply':{'layers':[{'prefix':'shop/live/','files':[],'prune':true}]}}", 403);
        for (Map.Entry<String, Integer> request : Sets.union(statuses.entrySet(), ofValues.entrySet())) {
            String response =
                    plan("tester", request.getKey(), request.getValue()).toString();
            assertFalse(response.contains("planted") || response.contains("classified"), response);
        }
    }

    @Test
    void largeValuesAreLeftOutAndAChangeBeyondOneReleaseIsRefusedByName() throws IOException {
        for (int i = 0; i < 6; i++) {
            node.server().put("/v1/config/shop/p" + i + "/text", '"' + "x".repeat(900_000) + '"', node.header("admin"));
        }
        JsonNode removal = plan("dev", "{'remove':{'application':'shop'}}", 200);
        assertEquals(6, removal.path("entries").size());
        assertTrue(removal.at("/entries/5/from_omitted").asBoolean());
        assertTrue(removal.toString().length() < 5 << 20);

        String undo = "{'undo':{'revision':" + admin("service delete shop") + "}}";
        assertTrue(plan("dev", undo, 413).path("detail").asString().startsWith("Undoing revision"));
    }

    @Test
    void randomRequestsAreAnsweredOrRefusedAndChangeNothing() throws IOException {
        Stream.of(
                        "test/db {\"a/b\":1,\"\":[{\"x\":[]}],\"..\":2}",
                        "test/hosts[0]/port 1",
                        "live/db 1",
                        "live/HOSTS_0_PORT 2")
                .forEach(entry -> admin("config set shop/" + entry));
        Map<String, List<String>> kinds = new TreeMap<>(Map.of(
                "set", List.of("path", "value", "if_revision"),
                "promote", List.of("application", "from", "to", "names", "all"),
                "undo", List.of("revision", "prefix"),
                "rollback", List.of("prefix", "revision"),
                "rename", List.of("application", "to", "keep"),
                "remove", List.of("application")));
        Map<String, List<String>> plausible = Map.of(
                "path", List.of("'shop/live/hosts'", "'shop/live/db/x'", "'shop/test/DB'", "'shop/live/'", "'a'"),
                "application", List.of("'shop'", "'application'"),
                "from", List.of("'test'", "'live'", "'_base'"),
                "to", List.of("'live'", "'test'", "'_base'", "'new'"),
                "names", List.of("[]", "['db']", "['hosts']", "['']", "['db.']", "['[']"),
                "all", List.of("true"),
                "keep", List.of("true", "false"),
                "revision", List.of("1", "2", "4", "16", "18", "20"),
                "prefix", List.of("''", "'shop/'", "'s'"),
                "if_revision", List.of("0", "7"));
        List<String> any =
                List.of("null", "-1", "1e99", "''", "'/'", "'ü\\u0000'", "[[]]", "{}", "[{'port':3}]", "true");
        var random = new Random(62);
        long revision = node.server().revision();
        Set<Integer> statuses = new TreeSet<>();
        for (int round = 0; round < 600; round++) {
            String kind = List.copyOf(kinds.keySet()).get(random.nextInt(kinds.size()));
            String body = kinds.get(kind).stream()
                    .map(field -> {
                        List<String> values = random.nextInt(8) == 0 ? any : plausible.getOrDefault(field, any);
                        return "'" + field + "':" + values.get(random.nextInt(values.size()));
                    })
                    .collect(Collectors.joining(",", "{'" + kind + "':{", "}}"))
                    .replace('\'', '"');
            int status = node.server()
                    .post("/v1/config-plans", body, node.header("dev"))
                    .status();
            assertTrue(status < 500, body);
            statuses.add(status);
        }
        assertTrue(statuses.containsAll(List.of(200, 400, 409)), statuses::toString);
        assertEquals(revision, node.server().revision());
    }

    @Test
    void theSuggestedStagesSatisfyAllProtections() throws IOException {
        admin("config set shop/live/a 0");
        node.addLimitedUser("writer", "write config *");
        admin("config protect --prefix shop/ --approvals 0 --staged --min-duration 30m");
        node.run("writer", "config set shop/live/a 1").assertFails(ExitCode.FAILED, "--stage 1:30m");
        node.run("dev", "config set shop/live/a 1 --review").assertFails(ExitCode.FAILED, "--stage 1:30m");

        admin("config protect --env live --approvals 0 --staged --stage 2:5m --stage 50%:1m");
        String stages = "--stage 2:30m --stage 50%:1m";
        admin("config set shop/test/a 1 --emergency test");
        node.run("dev", "config promote shop --from test --to live --all").assertFails(ExitCode.FAILED, stages);
        node.run("dev", "config set shop/live/a 1").assertFails(ExitCode.FAILED, stages);
        node.output("dev", "config set shop/live/a 1 " + stages);
        node.run("dev", "config set shop/live/b 1 --review").assertFails(ExitCode.OK, "2:30m 50%:1m");
    }

    @Test
    void oddNamesInFilesAndAssignmentsNeverCauseAServerError() throws IOException {
        admin("config set shop/live/a {\"b\":[1],\"\":{}}");
        admin("config set shop/live/A_B_0 1");
        List<String> parts =
                List.of("a", "a", "b", "A_B", "_0", "/", "/", ".", "[0]", "[", "]", "~", "ü", "\\u0000", "");
        List<String> values = List.of("1", "'[1'", "'1e9999999999'", "null", "[]", "[[2]]", "{}", "{'b':1}");
        var random = new Random(81);
        Function<List<String>, String> pick = choices -> choices.get(random.nextInt(choices.size()));
        Supplier<String> name = () -> pick.apply(parts) + pick.apply(parts) + pick.apply(parts);
        Set<Integer> statuses = new TreeSet<>();
        for (int round = 0; round < 400; round++) {
            String body = random.nextBoolean()
                    ? "{'assign':{'values':[{'layer':'shop/live/','name':'%s','value':%s}]}}"
                            .formatted(name.get(), pick.apply(values))
                    : "{'apply':{'layers':[{'prefix':'%s','prune':%s,'files':[{'name':'f','syntax':'%s','values':{'%s':%s,'%s':'2'}}]}]}}"
                            .formatted(
                                    pick.apply(List.of("shop/live/", "shop/live/", "shop/", "")),
                                    random.nextBoolean(),
                                    pick.apply(List.of("typed", "properties", "env")),
                                    name.get(),
                                    pick.apply(values),
                                    name.get());
            int status = node.server()
                    .post("/v1/config-plans", body.replace('\'', '"'), node.header("dev"))
                    .status();
            assertTrue(status < 500, body);
            statuses.add(status);
        }
        assertTrue(statuses.containsAll(List.of(200, 400, 409)), statuses::toString);
        assertEquals(
                "/apply/layers/0/prune",
                plan("dev", "{'apply':{'layers':[{'prefix':'','files':[],'prune':true}]}}", 400)
                        .path("field")
                        .asString());
    }

    @Test
    void applyingADirectoryMakesNoRequestThatItsUserMayNotMake() throws IOException {
        node.addLimitedUser("pipeline", "read config shop/live/*", "write config shop/live/*");
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("shop-live.yml"), "pool: 1");
        String header = node.header("admin");
        BooleanSupplier hasRefused =
                () -> node.server().get("/metrics", header).body().contains("\"403\"");

        node.output("pipeline", "config apply --env live " + files);

        assertFalse(hasRefused.getAsBoolean());
        node.run("pipeline", "config get shop/_schema").assertFails(ExitCode.FAILED, "403");
        awaitEagerly().until(hasRefused::getAsBoolean);
    }
}
