package dev.parley.http.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.client.ClusterConfig;
import dev.parley.client.ParleyClient;
import dev.parley.client.ParleyException;
import dev.parley.coordination.config.layer.LineForms;
import dev.parley.coordination.config.layer.Scalar;
import dev.parley.http.api.config.RandomChange;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Over random layers, a command or the Java client gives a service exactly the intended change, or is refused until it insists. */
@Tag("slow")
final class CommandDoubtsPropertyTest {
    private static final int SEEDS = 15;
    private static final List<String> LAYERS = List.of("application/_base/", "shop/_base/", "shop/prod/");

    enum Way {
        SET,
        ROLLOUT,
        PROMOTE,
        YAML,
        PROPERTIES,
        ENV
    }

    @TempDir
    Path directory;

    private final TestServer server = TestServer.start();

    @BeforeEach
    void useNewestFormat() {
        server.node().useNewestFormat();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    void aChangeHasItsIntendedEffectOrIsRefused(Way way) throws IOException {
        int exact = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = new Random(new Random(seed * 31L + way.ordinal()).nextLong());
            String layers = storeLayers(random);
            Map<String, JsonNode> before = served();
            // A file or a promotion that has one element names a whole list.
            boolean setsElements = List.of(Way.SET, Way.ROLLOUT).contains(way);
            List<String> names = before.keySet().stream()
                    .filter(name -> setsElements || !name.contains("["))
                    .toList();
            String name = names.get(random.nextInt(names.size()));
            JsonNode former = before.get(name);
            JsonNode value = former.isBoolean()
                    ? BooleanNode.valueOf(!former.asBoolean())
                    : former.isNumber() ? IntNode.valueOf(-1) : StringNode.valueOf("new");
            Map<String, JsonNode> intended = new TreeMap<>(before);
            intended.put(name, value);

            String line = command(way, random, name, value);
            boolean isRefused = make(line);

            Map<String, String> after = asProgramsSee(served());
            boolean isExact = after.equals(asProgramsSee(intended));
            assertEquals(isExact, !isRefused, "seed " + seed + ": " + layers + "\n" + line + after);
            exact += isExact ? 1 : 0;
        }
        assertTrue(exact >= SEEDS / 5, "only " + exact + " changes had their intended effect");
    }

    /** These changes also delete, alter types, and go to shared layers. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeOfAnyLayerHasItsIntendedEffectOrIsRefused(boolean usesClient) {
        var random = new Random(usesClient ? 2 : 1);
        try (ParleyClient client = ParleyClient.of("http://127.0.0.1:" + server.port())) {
            for (int step = 0; step < 4 * SEEDS; step++) {
                RandomChange change = RandomChange.of(random);
                if (!usesClient && change.path().endsWith(" ")) {
                    continue; // A test's command line cannot express such an argument.
                }
                store(change.setUp(server.get("/v1/config").json().propertyNames()));
                var before = RandomChange.read(target -> server.get(target).json());

                boolean isRefused = usesClient
                        ? make(client.config(), change)
                        : make(change.value()
                                .map(value -> "config set " + change.path() + " " + value)
                                .orElse("config delete --yes " + change.path()));

                var verdict = change.judge(
                        before, RandomChange.read(target -> server.get(target).json()));
                assertTrue(verdict.accepts(isRefused), "step " + step + ": " + verdict + change);
            }
        }
    }

    /** Makes a change, if need be by insisting, and returns whether it was refused at first. */
    private boolean make(ClusterConfig config, RandomChange change) {
        JsonNode stored = server.get("/v1/config").json();
        Consumer<ClusterConfig> write = view -> change.value()
                .ifPresentOrElse(value -> view.setClusterWide(change.path(), value), () -> view.delete(change.path()));
        try {
            write.accept(config);
            return false;
        } catch (ParleyException refusal) {
            assertEquals(stored, server.get("/v1/config").json());
            write.accept(config.allowing(refusal.doubt().orElseThrow(() -> refusal), RandomChange.ALLOW));
            return true;
        }
    }

    private boolean make(String line) {
        JsonNode stored = server.get("/v1/config").json();
        CommandRun run = run(line);
        boolean isRefused = run.exitCode() != ExitCode.OK;
        if (isRefused) {
            run.assertFails(ExitCode.FAILED, "To make the change anyway, add --allow ");
            assertEquals(stored, server.get("/v1/config").json(), line);
            run = run(line + " --allow " + RandomChange.ALLOW);
        }
        String output = run.output();
        if (line.startsWith("config rollout")) {
            run("config rollout finish " + output.strip()).output();
        }
        return isRefused;
    }

    private void store(ObjectNode release) {
        assertEquals(
                200,
                server.post("/v1/config-releases?allow=" + RandomChange.ALLOW, release.toString())
                        .status());
    }

    private CommandRun run(String line) {
        return new CommandRun(server.port(), line, new byte[0]);
    }

    private String command(Way way, Random random, String name, JsonNode value) throws IOException {
        List<String> prefixes = List.of("/shop/prod/", "shop//", "shop/prod//");
        String entry = (random.nextInt(5) == 0 ? prefixes.get(random.nextInt(prefixes.size())) : "shop/prod/") + name
                + " " + value;
        return switch (way) {
            case SET -> "config set " + entry;
            case ROLLOUT -> "config rollout start --stage 1:1h " + entry;
            case PROMOTE -> {
                run("config set --allow spelled-type shop/staging/" + name + " " + value)
                        .output();
                yield "config promote shop --from staging --to prod " + name;
            }
            case YAML -> apply("a.yml", name.replace(".", ":\n  ") + ": " + value);
            case PROPERTIES ->
                apply(
                        "a.properties",
                        name + "=" + (value.isBoolean() ? value.asBoolean() ? "on" : "off" : value.asString("")));
            case ENV -> apply("a.env", LineForms.variableName(name) + "=" + value.asString(""));
        };
    }

    private String apply(String file, String text) throws IOException {
        return "config apply " + Files.writeString(directory.resolve(file), text) + " --to shop/prod/";
    }

    /** Replaces the whole configuration, and returns the new entries. */
    private String storeLayers(Random random) {
        ObjectNode entries = Endpoint.JSON.createObjectNode();
        for (String layer : LAYERS) {
            entries.put(layer + "label", layer);
            ObjectNode db = Endpoint.JSON.createObjectNode();
            if (random.nextBoolean()) {
                db.put("pool", random.nextInt(100));
            }
            if (random.nextInt(3) > 0) {
                db.put("ssl", random.nextBoolean());
            }
            if (random.nextBoolean()) {
                db.putArray("hosts").add("a").add("b").add("c" + random.nextInt(100));
            }
            int spelling = random.nextInt(3);
            if (spelling == 0 && !db.isEmpty()) {
                entries.set(layer + "db", db);
            } else {
                db.forEachEntry((key, value) -> entries.set(layer + (spelling == 1 ? "db." : "db/") + key, value));
            }
            ArrayNode sources = Endpoint.JSON.createArrayNode();
            sources.addObject().put("url", "u" + random.nextInt(100)).put("open", true);
            sources.addObject().put("url", "v" + random.nextInt(100));
            switch (random.nextInt(3)) {
                case 0 -> entries.set(layer + "sources", sources);
                case 1 -> Scalar.allIn("sources", sources).forEach(one -> entries.set(layer + one.name(), one.value()));
                default -> {}
            }
        }
        ObjectNode release = Endpoint.JSON.createObjectNode();
        ArrayNode changes = release.putArray("changes");
        server.get("/v1/config").json().forEachEntry((path, value) -> changes.addObject()
                .put("path", path)
                .put("delete", true));
        if (!changes.isEmpty()) {
            store(release);
        }
        changes.removeAll();
        entries.forEachEntry(
                (path, value) -> changes.addObject().put("path", path).set("value", value));
        store(release);
        return entries.toString();
    }

    private Map<String, JsonNode> served() {
        List<Scalar> scalars = new ArrayList<>();
        server.get("/v1/config-apps/shop?profiles=prod")
                .json()
                .forEachEntry((name, value) -> scalars.addAll(Scalar.allIn(name, value)));
        Map<String, JsonNode> values = new TreeMap<>();
        scalars.forEach(scalar -> values.put(scalar.name(), scalar.value()));
        return values;
    }

    /** A variable overrides its other spelling. A number may arrive as text, but the text of a boolean is always true. */
    private static Map<String, String> asProgramsSee(Map<String, JsonNode> values) {
        Map<String, String> variables = new TreeMap<>();
        values.forEach((name, own) -> {
            JsonNode value = values.getOrDefault(LineForms.variableName(name), own);
            variables.put(LineForms.variableName(name), value.isBoolean() ? "boolean " + value : value.asString(""));
        });
        return variables;
    }
}
