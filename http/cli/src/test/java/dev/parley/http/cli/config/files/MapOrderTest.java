package dev.parley.http.cli.config.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ParleyClient;
import dev.parley.client.PropertyLayers;
import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerStack;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.MergedConfig;
import dev.parley.coordination.config.layer.NginxDirectives;
import dev.parley.coordination.config.layer.ProgramForm;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.server.TestServer;
import dev.parley.store.command.EntryCodec;
import dev.parley.store.replica.SingleNode;
import dev.parley.store.storage.StateView;
import dev.parley.store.view.ClusterEvents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A map from a file reaches its readers in the file's order, and reordering it is a change. */
final class MapOrderTest {
    private static final List<String> SECTIONS = List.of("web", "db", "rules", "zone");
    private static final List<String> KEYS = List.of("/login", "/api/**", "b.org", "a.net", "x", "m9", "m10");
    private static final String OPEN_FIRST = "rules:\n  /login: open\n  /**: closed\n";
    private static final String CLOSED_FIRST = "rules:\n  /**: closed\n  /login: open\n";

    private final TestServer server = TestServer.start();

    @TempDir
    Path directory;

    @BeforeEach
    void raiseTheFormatLevel() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static CommandRun run(TestServer node, String line) {
        return new CommandRun(node.port(), line, new byte[0]);
    }

    private String succeeds(String line) {
        try (CommandRun run = run(server, line)) {
            assertEquals(0, run.exitCode(), run::errors);
            return run.output().strip();
        }
    }

    /** @return the arguments that name the file */
    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text) + " --env prod,test";
    }

    private String apply(String name, String text) throws IOException {
        return succeeds("config apply " + file(name, text));
    }

    private String tree(String service, String environment) {
        return server.get("/v1/config-apps/" + service + "?as=tree&profiles=" + environment)
                .body();
    }

    private List<String> rules(String service, String environment) {
        return List.copyOf(
                RandomValues.json(tree(service, environment)).path("rules").propertyNames());
    }

    private String etag() {
        return server.get("/v1/config-apps/shop?profiles=prod").header("ETag").orElseThrow();
    }

    @Test
    void randomFilesReachEveryReaderInTheirOrder() throws IOException {
        for (int seed = 0; seed < 8; seed++) {
            var random = new Random(seed);
            String service = "s" + seed;
            ObjectNode base = randomMap(random, 2);
            ObjectNode prod = randomMap(random, 2);
            for (int round = 0; round < 2; round++) {
                apply(service + ".json", base.toString());
                apply(service + "-prod.json", prod.toString());
                assertServed(service, base, prod);
                String unchanged = succeeds("config apply --json " + file(service + ".json", base.toString()));
                assertEquals("[]", RandomValues.json(unchanged).path("paths").toString());
                base = shuffled(base, random);
                prod = shuffled(prod, random);
            }
        }
    }

    private void assertServed(String service, ObjectNode base, ObjectNode prod) throws IOException {
        Set<String> names = new LinkedHashSet<>(names("", base));
        names.addAll(names("", prod));
        List<String> expected = List.copyOf(names);
        String target = "/v1/config-apps/" + service + "?profiles=prod&as=";
        assertEquals(expected, List.copyOf(server.get(target + "flat").json().propertyNames()));
        assertEquals(expected, keysOfLines(server.get(target + "properties").body()));
        assertEquals(
                expected.stream().map(LineForms::variableName).toList(),
                keysOfLines(server.get(target + "env").body()));
        assertEquals(merged(base, prod).toString(), tree(service, "prod"));
        assertEquals(
                expected,
                keysOfLines(
                        server.get("/spring/" + service + "-prod.properties").body()));
        // Spring's files nest at every dot, so only the names can be compared.
        assertEquals(
                names("", merged(base, prod)),
                names("", server.get("/spring/" + service + "-prod.json").json()));
        assertEquals(
                base.toString(),
                server.get("/v1/config?relative=true&as=tree&prefix=" + service + "/_base/")
                        .body());

        // What parley run writes.
        MergedConfig read = MergedConfig.of(
                LayerStack.parse(server.get(target + "layers").bytes()).layers());
        assertEquals(
                server.get(target + "yaml").body(), new String(ProgramForm.YAML.render(read), StandardCharsets.UTF_8));
        assertEquals(tree(service, "prod"), new String(ProgramForm.TREE.render(read), StandardCharsets.UTF_8));

        List<List<String>> byLayer = List.of(names("", base), names("", prod));
        JsonNode sources = server.get("/spring/" + service + "/prod").json().path("propertySources");
        assertEquals(
                byLayer.reversed(),
                sources.valueStream()
                        .map(source -> List.copyOf(source.path("source").propertyNames()))
                        .toList());
        try (var client = ParleyClient.of("http://127.0.0.1:" + server.port());
                var binding = client.app(service, "prod").bindLayers(layers -> {}, () -> true)) {
            assertEquals(
                    byLayer,
                    binding.get().layers().stream()
                            .map(layer -> layer.properties().stream()
                                    .map(PropertyLayers.Property::name)
                                    .toList())
                            .toList());
        }
    }

    private static ObjectNode randomMap(Random random, int depth) {
        List<String> keys = new ArrayList<>(depth == 0 ? KEYS : SECTIONS);
        if (depth == 1) {
            keys.addAll(KEYS);
        }
        Collections.shuffle(keys, random);
        ObjectNode map = Endpoint.JSON.createObjectNode();
        for (String key : keys.subList(0, 2 + random.nextInt(3))) {
            if (SECTIONS.contains(key)) {
                map.set(key, randomMap(random, depth - 1));
            } else {
                map.put(key, random.nextInt(100));
            }
        }
        return map;
    }

    private static ObjectNode shuffled(ObjectNode map, Random random) {
        List<String> keys = new ArrayList<>(map.propertyNames());
        Collections.shuffle(keys, random);
        ObjectNode result = Endpoint.JSON.createObjectNode();
        keys.forEach(key ->
                result.set(key, map.get(key) instanceof ObjectNode inner ? shuffled(inner, random) : map.get(key)));
        return result;
    }

    private static ObjectNode merged(ObjectNode weaker, ObjectNode stronger) {
        ObjectNode result = weaker.deepCopy();
        stronger.forEachEntry((key, value) -> result.set(
                key, result.get(key) instanceof ObjectNode inner ? merged(inner, (ObjectNode) value) : value));
        return result;
    }

    private static List<String> names(String prefix, JsonNode map) {
        return map.propertyStream()
                .flatMap(member -> member.getValue().isObject()
                        ? names(prefix + member.getKey() + ".", member.getValue()).stream()
                        : Stream.of(prefix + member.getKey()))
                .toList();
    }

    private static List<String> keysOfLines(String text) {
        return text.lines().map(line -> line.substring(0, line.indexOf('='))).toList();
    }

    @Test
    void reorderingIsAChangeThatCanBeReverted() throws IOException {
        String first = apply("shop-prod.yml", OPEN_FIRST);
        String before = etag();

        String plan = succeeds("config plan " + file("shop-prod.yml", CLOSED_FIRST));
        assertTrue(plan.contains("  ~ rules (order of keys)  /**, /login\n"), plan);
        assertTrue(plan.contains("shop (prod)  ~ rules (order of keys)\n0 to add, 1 to change"), plan);
        String second = apply("shop-prod.yml", CLOSED_FIRST);
        assertEquals(List.of("/**", "/login"), rules("shop", "prod"));
        assertNotEquals(before, etag());
        assertTrue(succeeds("config history shop/prod/").contains("shop/prod/ (order of keys) = "));

        succeeds("config undo " + second);
        assertEquals(List.of("/login", "/**"), rules("shop", "prod"));
        apply("shop-prod.yml", CLOSED_FIRST);
        succeeds("config rollback shop/prod/ " + first);
        assertEquals(before, etag());
        succeeds("service rename shop store --yes");
        assertEquals(List.of("/login", "/**"), rules("store", "prod"));
    }

    @Test
    void anAdditionCanBeUndoneAfterAnotherAddition() throws IOException {
        apply("shop-prod.yml", OPEN_FIRST);
        String added = apply("shop-prod.yml", "a: 1\n" + OPEN_FIRST);
        apply("shop-prod.yml", "z: 2\na: 1\n" + OPEN_FIRST);

        succeeds("config undo " + added);

        assertEquals("{\"z\":2,\"rules\":{\"/login\":\"open\",\"/**\":\"closed\"}}", tree("shop", "prod"));
    }

    @Test
    void aStoredMapGetsItsOrderOnlyWithAChangeOrOnRequest() throws IOException {
        server.put("/v1/config/shop/prod/rules", "{\"/login\":\"open\",\"/**\":\"closed\"}");
        server.put("/v1/config/shop/prod/db/url", "\"u\"");
        server.put("/v1/config/shop/prod/db/pool", "1");
        server.put("/v1/config/shop/_base/rules", "{\"/z\":\"open\"}");
        String before = etag();

        try (CommandRun run =
                run(server, "config apply " + file("shop-prod.yml", OPEN_FIRST + "db: {url: u, pool: 1}"))) {
            assertEquals(0, run.exitCode());
            assertTrue(run.errors().contains("in the top level, rules, db; --order stores it"), run::errors);
        }
        assertEquals(before, etag());

        String changed = apply("shop-prod.yml", OPEN_FIRST + "db: {url: u, pool: 2}");
        assertEquals(
                "{\"rules\":{\"/**\":\"closed\",\"/login\":\"open\",\"/z\":\"open\"},\"db\":{\"url\":\"u\",\"pool\":2}}",
                tree("shop", "prod"));
        assertEquals(changed, apply("shop-prod.yml", OPEN_FIRST + "db: {url: u, pool: 2}"));

        succeeds("config apply --order " + file("shop-prod.yml", OPEN_FIRST + "db: {url: u, pool: 2}"));
        assertEquals(List.of("/z", "/login", "/**"), rules("shop", "prod"));
    }

    @Test
    void aSetValueKeepsItsPlaceAndANewOneComesLast() throws IOException {
        apply("shop-prod.yml", OPEN_FIRST);

        server.put("/v1/config/shop/prod/rules/~1login", "\"closed\"");
        server.put("/v1/config/shop/prod/rules/~1admin", "\"closed\"");

        assertEquals(List.of("/login", "/**", "/admin"), rules("shop", "prod"));
        apply("shop-prod.yml", "rules: {/admin: closed, /login: closed, /**: closed}");
        assertEquals(List.of("/admin", "/login", "/**"), rules("shop", "prod"));
    }

    @Test
    void propertiesAndMapsInsideListsHaveAnOrderToo() throws IOException {
        apply("a.properties", "rules[/login]=open\nport=1\nrules[/**]=closed\n");
        apply("b.yml", "routes: [{path: /, host: h}]");
        apply("b.yml", "routes: [{host: h, path: /}]");

        assertEquals(
                "{\"rules[/login]\":\"open\",\"port\":\"1\",\"rules[/**]\":\"closed\"}",
                server.get("/v1/config-apps/a").body());
        assertEquals("{\"routes\":[{\"host\":\"h\",\"path\":\"/\"}]}", tree("b", "prod"));
    }

    @Test
    void aPromotionCopiesTheOrderOfWhatItSelects() throws IOException {
        apply("shop-prod.yml", "port: 1\n" + OPEN_FIRST);
        apply("shop-test.yml", "port: 2\n" + CLOSED_FIRST);

        succeeds("config promote shop port --from test --to prod");
        assertEquals(List.of("/login", "/**"), rules("shop", "prod"));
        succeeds("config promote shop rules --from test --to prod");
        assertEquals(List.of("/**", "/login"), rules("shop", "prod"));

        apply("shop-test.yml", "port: 2\nrules: {/**: closed, /admin: closed, /login: open}");
        succeeds("config promote shop rules./admin --from test --to prod");
        assertEquals(tree("shop", "test"), tree("shop", "prod"));
    }

    @Test
    void anExportKeepsTheOrder() throws IOException {
        apply("shop-prod.yml", "web: {b: 1, a: 2}\n" + OPEN_FIRST);
        server.put("/v1/config/shop/prod/web/aa", "3");
        String served = tree("shop", "prod");
        Path export = directory.resolve("export");

        String revision = succeeds("config export " + export);

        assertEquals(revision, succeeds("config apply " + export));
        try (TestServer other = TestServer.start()) {
            other.node().useNewestFormat();
            try (CommandRun run = run(other, "config apply " + export)) {
                assertEquals(0, run.exitCode(), run::errors);
            }
            assertEquals(
                    served,
                    other.get("/v1/config-apps/shop?as=tree&profiles=prod").body());
        }
    }

    @Test
    void aRolloutOfAnOrderReachesItsCanaryFirst() throws Exception {
        apply("shop-prod.yml", OPEN_FIRST);
        var received = new LinkedBlockingQueue<List<?>>();
        try (var client = ParleyClient.of("http://127.0.0.1:" + server.port());
                var _ = client.app("shop", "prod")
                        .bind(
                                "rules",
                                LinkedHashMap.class,
                                map -> received.add(List.copyOf(((Map<?, ?>) map).keySet())))) {
            assertEquals(List.of("/login", "/**"), received.poll(1, TimeUnit.MINUTES));

            succeeds("config apply --stage 1:1h " + file("shop-prod.yml", CLOSED_FIRST));

            assertEquals(List.of("/**", "/login"), received.poll(1, TimeUnit.MINUTES));
            assertEquals(List.of("/login", "/**"), rules("shop", "prod"));
        }
    }

    @Test
    void aRolloutThatAddsAKeyHoldsUpNoOtherValue() throws IOException {
        apply("shop.yml", "name: shop");
        apply("shop-prod.yml", OPEN_FIRST);
        apply("shop-test.yml", "b: 1\na: 2");
        succeeds("config apply --stage zone=a:1h " + file("shop-prod.yml", "staged: 1\n" + OPEN_FIRST));

        String arguments = file("shop-prod.yml", "port: 1\n" + OPEN_FIRST);
        run(server, "config apply --order " + arguments).assertFails(1, "roll-out");
        assertEquals(succeeds("config apply " + arguments), succeeds("config apply " + arguments));
        succeeds("config promote shop --all --from test --to prod");
        assertEquals(
                Set.of("name", "rules", "port", "a", "b"),
                Set.copyOf(RandomValues.json(tree("shop", "prod")).propertyNames()));

        Files.delete(directory.resolve("shop-prod.yml"));
        succeeds("config apply --prune-layers --env prod,test " + directory);
        assertEquals("{\"name\":\"shop\"}", tree("shop", "prod"));
    }

    @Test
    void theOrderIsNoValue() throws IOException {
        assertTrue(server.put("/v1/config-schemas/shop/prod/", "{\"type\":\"string\"}")
                        .status()
                < 300);
        apply("shop-prod.yml", "nginx: {root: /srv, index: a.html}");

        assertFalse(server.get("/v1/config").body().contains("key-order"));
        MergedConfig read = MergedConfig.of(LayerStack.parse(server.get("/v1/config-apps/shop?profiles=prod&as=layers")
                        .bytes())
                .layers());
        assertEquals("index a.html;\nroot /srv;\n", NginxDirectives.render(read));
        String events =
                server.get("/v1/config-watch?prefix=shop/&from=1&wait=1s").body();
        assertTrue(events.contains("nginx/root") && !events.contains("key-order"), events);
        assertTrue(server.get("/v1/config-watch?path=shop/prod/" + KeyOrder.ENTRY + "&from=1&wait=1s")
                .body()
                .contains("nginx.root"));
        try (var client = ParleyClient.of("http://127.0.0.1:" + server.port());
                var binding = client.bind("shop/prod/", Map.class)) {
            assertEquals(Set.of("nginx"), binding.get().keySet());
        }
        assertEquals(
                422, server.put("/v1/config/shop/prod/" + KeyOrder.ENTRY, "{}").status());

        server.delete("/v1/config/shop/prod/nginx/root");
        server.delete("/v1/config/shop/prod/nginx/index");
        assertTrue(server.get("/v1/config-apps").json().path("applications").isEmpty());
        assertTrue(
                server.get("/spring/shop/prod").json().path("propertySources").isEmpty());
    }

    @Test
    void peopleReadOfValuesAndTheOrderOfKeys() throws IOException {
        try (var node = new ProtectedNode(directory)) {
            String file = file("shop-test.yml", "b: 1\na: 2");
            String id = node.output("dev", "config apply --review " + file);
            String values = "shop/test/a, shop/test/b and the order of keys";
            List<String> texts = new ArrayList<>();
            BiConsumer<String, String> shows = (line, expected) -> {
                texts.add(node.output("admin", line));
                assertTrue(texts.getLast().contains(expected), texts::getLast);
            };
            shows.accept("config review list", values);
            shows.accept("config review list --output table", values);
            shows.accept("config review show " + id, "+ shop/test/ (order of keys)  [");
            node.output("lead", "config review approve " + id);
            shows.accept("config history shop/", "shop/test/ (order of keys) = [");

            node.runAtTerminal("admin", "config apply --stage 1:1h " + file("shop-test.yml", "b: 3\nc: 4\na: 2"), "")
                    .assertFails(0, "of 2 entries and the order of keys;");
            shows.accept("config rollout list", "shop/test/b shop/test/c and the order of keys");
            shows.accept("config rollout list --output table", "shop/test/b, shop/test/c and the order of keys");
            assertFalse(texts.toString().contains("key-order"), texts::toString);
        }
    }

    @Test
    void eventsCountOnlyValues() throws IOException {
        apply("shop-test.yml", OPEN_FIRST);
        succeeds("config apply --stage 1:1h " + file("shop-test.yml", CLOSED_FIRST));
        succeeds("config apply --stage 1:1h " + file("shop-prod.yml", "b: 1\na: 2"));

        try (StateView view = server.node().replica().view().orElseThrow()) {
            assertEquals(
                    List.of(List.of("", "0", "shop/test/"), List.of("shop/prod/a shop/prod/b", "2", "shop/prod/")),
                    ClusterEvents.from(view, 0).stream()
                            .filter(event -> event.name().equals("rollout_started"))
                            .map(event -> event.data().stream()
                                    .filter(field -> Set.of("paths", "count", "key_order")
                                            .contains(field.name()))
                                    .map(ClusterEvents.Field::value)
                                    .toList())
                            .toList());
        }
    }

    @Test
    void anEditedTextGivesItsOrderToTheMapsInWhichAKeyMoves() {
        for (String path : List.of("db/pool", "db/url", "web/a", "web/b", "x.a", "x.b")) {
            server.put("/v1/config/shop/prod/" + path, "1");
        }
        server.put("/v1/config/shop/_base/web/c", "1");

        edit("", "db/url", "db/pool", "web/a", "web/b", "x.b", "x.a");
        assertEquals(List.of("web.a", "web.b", "web.c", "db.url", "db.pool", "x.b", "x.a"), servedNames());

        edit("{\"path\":\"shop/prod/db/tls\",\"value\":1}", "db/url", "db/tls", "db/pool");
        assertEquals(List.of("web.a", "web.b", "web.c", "db.url", "db.tls", "db.pool", "x.b", "x.a"), servedNames());
        assertFalse(planOfEdit("", "db/url", "db/tls", "unknown").has("release"));
    }

    private List<String> servedNames() {
        return List.copyOf(
                server.get("/v1/config-apps/shop?profiles=prod").json().propertyNames());
    }

    private JsonNode planOfEdit(String changes, String... order) {
        String paths =
                Stream.of(order).map(path -> "\"shop/prod/" + path + "\"").collect(Collectors.joining(","));
        var plan = server.post(
                "/v1/config-plans", "{\"edit\":{\"changes\":[%s],\"order\":[%s]}}".formatted(changes, paths));
        assertEquals(200, plan.status(), plan::body);
        return plan.json();
    }

    private void edit(String changes, String... order) {
        var release = server.post(
                "/v1/config-releases",
                planOfEdit(changes, order).path("release").toString());
        assertEquals(2, release.status() / 100, release::body);
    }

    @Test
    void anOlderValueIsNeverTakenForTheOrder() throws IOException {
        try (SingleNode node = SingleNode.atLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG - 1);
                TestServer upgraded = TestServer.start(node.replica(), TestServer.KEYS)) {
            assertEquals(
                    2,
                    upgraded.put("/v1/config/shop/_base/~key-order", "[\"a\"]").status() / 100);
            node.useNewestFormat();

            run(upgraded, "config apply " + file("shop.yml", "b: 1\na: 2")).output();

            assertEquals(
                    "{\"b\":1,\"a\":2,\"~key-order\":[\"a\"]}",
                    upgraded.get("/v1/config-apps/shop").body());
        }
    }

    @Test
    void aUserWhoMayWriteOnlyAPartOfALayerCanStillAddValues() throws IOException {
        try (var node = new ProtectedNode(directory)) {
            node.output("admin", "config apply " + file("shop-test.yml", OPEN_FIRST));
            node.addLimitedUser("web", "read config *", "write config shop/test/rules/*");

            try (CommandRun run = node.run(
                    "web", "config apply " + file("shop-test.yml", "rules: {/a: open, /login: open, /**: closed}"))) {
                assertEquals(0, run.exitCode(), run::errors);
                assertTrue(run.errors().contains("does not have the order of shop-test.yml in rules"), run::errors);
            }
        }
    }

    @Test
    void noOrderIsStoredBeforeAllNodesServeIt() throws IOException {
        try (SingleNode node = SingleNode.atLevel(EntryCodec.LEVEL_OF_INTENDED_CONFIG - 1);
                TestServer older = TestServer.start(node.replica(), TestServer.KEYS);
                CommandRun plain = run(older, "config apply " + file("shop.yml", OPEN_FIRST))) {
            assertEquals(0, plain.exitCode(), plain::errors);
            assertEquals(
                    "{\"rules./**\":\"closed\",\"rules./login\":\"open\"}",
                    older.get("/v1/config-apps/shop").body());
            assertEquals(
                    404, older.get("/v1/config/shop/_base/" + KeyOrder.ENTRY).status());
            assertEquals(
                    422,
                    older.put("/v1/config/shop/_base/" + KeyOrder.ENTRY, "[]").status());
            try (CommandRun requested = run(older, "config apply --order " + file("shop.yml", OPEN_FIRST))) {
                requested.assertFails(1, "after all nodes have been upgraded");
            }
        }
    }
}
