package dev.parley.http.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dev.parley.http.server.HttpReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes random changes of every kind, and compares each plan with what the applications read before and after its release. Set the system
 * properties {@code plan.seed} and {@code plan.steps} to try other or longer sequences.
 */
@Tag("slow")
final class PlanPropertyTest {
    private static final int STEPS = Integer.getInteger("plan.steps", 200);
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final String SHARED = "application";
    private static final List<String> APPLICATIONS = List.of("orders", "billing", "shop");
    private static final List<String> OWNERS = List.of(SHARED, "orders", "orders", "billing");
    private static final List<String> LAYER_PROFILES = List.of("_base", "staging", "prod");
    private static final List<String> READ_PROFILES =
            List.of("default", "staging", "prod", "prod,staging", "staging,prod");

    /** Few names in many spellings, so that changes often meet. The shops only look alike. */
    private static final List<String> ENTRIES = List.of(
            "db db/pool db.pool DB_POOL db/host db/password DB_PASSWORD max-size maxSize MAX_SIZE hosts hosts[0] hosts[1] HOSTS_0 timeout shops/s-1-12 shops/s-11-2 shops/s-112"
                    .split(" "));

    private enum Kind {
        CHANGES,
        SET,
        ASSIGN,
        APPLY,
        PROMOTE,
        UNDO,
        ROLLBACK,
        RENAME,
        REMOVE,
        REVIEW
    }

    /** The layers grow on average, because they gain entries more often than an application is removed. */
    private static final List<Kind> FREQUENT = List.of(Kind.CHANGES, Kind.SET, Kind.APPLY, Kind.PROMOTE);

    private record Reader(String application, String profile) {
        /** The name of a client makes the node count this reader as an instance. */
        String url() {
            return "/v1/config-apps/" + application + "?client=a&profiles=" + profile;
        }
    }

    /** The stored entries, and the values that each application gets in each profile. */
    private record State(JsonNode entries, Map<Reader, JsonNode> values) {
        boolean has(String prefix) {
            return entries.propertyStream().anyMatch(entry -> entry.getKey().startsWith(prefix));
        }
    }

    private final EnforcedServer server = new EnforcedServer();
    private final String author = server.user("dora", "read config *", "write config *", "read secret *");
    private final long seed = Long.getLong("plan.seed", 1);
    private final Random random = new Random(seed);
    private final List<Long> releases = new ArrayList<>();
    private final Set<Kind> effective = EnumSet.noneOf(Kind.class);
    /** The settings that the current step names. */
    private final Set<String> named = new HashSet<>();

    private State state = read();

    /** Describes the current step in the message of a failure. */
    private String step = "";

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void everyPlanPredictsWhatApplicationsRead() {
        releases.add(server.server().revision());
        for (int i = 0; i < STEPS; i++) {
            Kind kind = pick(random.nextBoolean() ? FREQUENT : List.of(Kind.values()));
            step = "seed " + seed + ", step " + i + ", entries " + state.entries();
            State before = state;
            if (!change(kind)) {
                continue;
            }
            if (!before.values().equals(state.values())) {
                effective.add(kind);
            }
            if (random.nextInt(3) == 0) {
                undoRestores(before);
            }
        }
        assertEquals(EnumSet.allOf(Kind.class), effective, "the kinds of change that had an effect");
    }

    /** Returns whether a release was made. */
    private boolean change(Kind kind) {
        named.clear();
        ObjectNode intent = intent(kind);
        HttpReply reply = plan(intent);
        if (reply.status() / 100 == 4 || !reply.json().has("effect")) {
            return false; // for example an entry below another one, or the undo of an entry that has changed again
        }
        // Pruning deletes other settings, and can uncover a conflict in a weaker layer.
        boolean onlyWrites = EnumSet.of(Kind.SET, Kind.ASSIGN, Kind.APPLY).contains(kind)
                && !intent.findPath("prune").asBoolean();
        boolean keepsDeliverable = onlyWrites || kind == Kind.PROMOTE;
        State before = state;
        List<Reader> deliverable = state.values().keySet().stream()
                .filter(reader -> keepsDeliverable && variables(reader).status() == 200)
                .toList();
        carryOut(intent, reply.json());
        if (onlyWrites) {
            assertOtherSettingsStay(before);
        }
        for (Reader reader : deliverable) {
            HttpReply variables = variables(reader);
            assertEquals(200, variables.status(), () -> reader + ": " + variables.body() + "\n" + step);
        }
        return true;
    }

    private void assertOtherSettingsStay(State before) {
        before.values().forEach((reader, old) -> {
            for (String name : differences(old, state.values().getOrDefault(reader, JSON.missingNode()))
                    .findValuesAsString("name")) {
                boolean isOfSection = name.equals("db")
                        || (named.contains("db") && settingOf(name).startsWith("db"));
                assertTrue(isOfSection || named.contains(settingOf(name)), () -> reader + ", " + name + ", " + step);
            }
        });
    }

    /** What the spellings among {@link #ENTRIES} have in common. */
    private static String settingOf(String name) {
        return name.startsWith("shops")
                ? name.replace('/', '.')
                : name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    private static boolean warns(JsonNode plan, String type) {
        return plan.path("warnings").findValuesAsString("type").contains(type);
    }

    private static boolean hasDuplicates(List<String> texts) {
        return Set.copyOf(texts).size() < texts.size();
    }

    private void undoRestores(State before) {
        ObjectNode intent = JSON.objectNode();
        intent.putObject("undo").put("revision", releases.getLast());
        HttpReply reply = plan(intent);
        assertEquals(200, reply.status(), step);
        if (reply.json().has("release")) {
            carryOut(intent, reply.json());
        }
        assertEquals(before.entries(), state.entries(), step);
        // If a layer defines a name twice, the entry that was changed last wins, and no release can restore that order.
        boolean isAnnounced = warns(reply.json(), "not-restored") || warns(reply.json(), "other-spelling");
        boolean mayReorderPool = isAnnounced && definesPoolTwice();
        boolean mayReorderHosts = definesHostsTwice();
        before.values().forEach((reader, old) -> {
            for (String name : differences(old, state.values().getOrDefault(reader, JSON.missingNode()))
                    .findValuesAsString("name")) {
                assertTrue(
                        name.startsWith("hosts") ? mayReorderHosts : name.equals("db.pool") && mayReorderPool,
                        () -> reader + ", " + name + ", " + step);
            }
        });
    }

    private boolean definesPoolTwice() {
        return hasDuplicates(namesOf(state.entries()).stream()
                .filter(path -> path.matches("[^/]+/[^/]+/db([./]pool)?"))
                .map(path -> path.substring(0, path.lastIndexOf("/db")))
                .toList());
    }

    private boolean definesHostsTwice() {
        return namesOf(state.entries()).stream()
                .anyMatch(path -> path.endsWith("]") && state.entries().has(path.replaceFirst("\\[.*", "")));
    }

    private HttpReply plan(ObjectNode intent) {
        HttpReply reply = server.send("POST /v1/config-plans?values=true&unseal=true " + intent, server.root());
        step += "\nrequest " + intent + "\nplan " + reply.body();
        assertTrue(reply.status() < 500, step);
        return reply;
    }

    private void carryOut(ObjectNode intent, JsonNode plan) {
        String request = intent.has("review")
                ? "POST /v1/config-reviews/" + intent.path("review").asString() + ":approve"
                : "POST /v1/config-releases?unseal=true " + plan.path("release");
        HttpReply reply = server.send(request, server.root());
        assertEquals(2, reply.status() / 100, () -> reply.body() + "\n" + step);
        releases.add(reply.json().required("revision").asLong());
        State before = state;
        state = read();
        assertEffect(plan.path("effect"), before, state);
    }

    private void assertEffect(JsonNode effect, State before, State after) {
        assertEquals(0, effect.path("omitted").asInt(), step);
        Map<Reader, JsonNode> listed = new HashMap<>();
        for (JsonNode item : effect.path("affected")) {
            listed.put(
                    new Reader(
                            item.path("application").asString(),
                            item.path("profile").asString()),
                    item.path("values"));
        }
        before.values().forEach((reader, old) -> {
            String application = reader.application() + "/";
            if (!before.has(application) && !after.has(application)) {
                return;
            }
            // A profile without layers reads the same as the default one, which stands for it.
            boolean hasLayer = List.of(application, SHARED + "/").stream()
                    .map(owner -> owner + reader.profile() + "/")
                    .anyMatch(layer -> before.has(layer) || after.has(layer));
            assertEquals(
                    differences(old, after.values().getOrDefault(reader, JSON.missingNode())),
                    listed.getOrDefault(
                            hasLayer || reader.profile().contains(",")
                                    ? reader
                                    : new Reader(reader.application(), "default"),
                            JSON.arrayNode()),
                    () -> reader + ", " + step);
        });
    }

    private static ArrayNode differences(JsonNode before, JsonNode after) {
        ArrayNode differences = JSON.arrayNode();
        for (String name : new TreeSet<>(Sets.union(namesOf(before), namesOf(after)))) {
            if (!before.path(name).equals(after.path(name))) {
                ObjectNode difference = differences.addObject().put("name", name);
                before.optional(name).ifPresent(value -> difference.set("from", value));
                after.optional(name).ifPresent(value -> difference.set("to", value));
            }
        }
        return differences;
    }

    private static Set<String> namesOf(JsonNode object) {
        return Sets.newLinkedHashSet(object.propertyNames());
    }

    private State read() {
        Map<Reader, JsonNode> values = new HashMap<>();
        for (String application : APPLICATIONS) {
            for (String profile : READ_PROFILES) {
                Reader reader = new Reader(application, profile);
                values.put(reader, server.done("GET " + reader.url()));
            }
        }
        return new State(server.done("GET /v1/config"), values);
    }

    private HttpReply variables(Reader reader) {
        return server.send("GET " + reader.url() + "&as=env", server.root());
    }

    private ObjectNode intent(Kind kind) {
        ObjectNode intent = JSON.objectNode();
        switch (kind) {
            case CHANGES -> intent.set("changes", changes());
            case SET -> intent.set("set", write(layer() + pick(ENTRIES)));
            case ASSIGN -> {
                String layer = layer();
                String entry = pick(ENTRIES);
                intent.putObject("assign")
                        .putArray("values")
                        .addObject()
                        .put("layer", layer)
                        .put("name", entry.replace('/', '.'))
                        .set("value", value(layer, entry));
            }
            case APPLY -> intent.putObject("apply").putArray("layers").add(fileFor(layer()));
            case PROMOTE -> intent.set("promote", promotion());
            case UNDO -> intent.putObject("undo").put("revision", recentRelease());
            case ROLLBACK ->
                intent.putObject("rollback")
                        .put("revision", recentRelease())
                        .setAll(
                                random.nextInt(4) == 0
                                        ? JSON.objectNode().put("path", storedPath())
                                        : JSON.objectNode().put("prefix", pick(List.of("", "orders/", layer()))));
            case RENAME ->
                intent.putObject("rename")
                        .put("application", pick(APPLICATIONS))
                        .put("to", pick(APPLICATIONS))
                        .put("keep", random.nextBoolean());
            case REMOVE -> intent.putObject("remove").put("application", pick(APPLICATIONS));
            case REVIEW -> {
                JsonNode body = JSON.objectNode().set("changes", changes());
                HttpReply review = server.send("POST /v1/config-reviews?unseal=true " + body, author);
                step += "\nreview " + body;
                intent.put("review", review.json().path("id").asString("0"));
            }
        }
        return intent;
    }

    private ObjectNode fileFor(String layer) {
        ObjectNode files = JSON.objectNode().put("prefix", layer).put("prune", random.nextInt(6) == 0);
        String syntax = pick(List.of("typed", "typed", "properties", "env"));
        ObjectNode values = files.putArray("files")
                .addObject()
                .put("name", "file")
                .put("syntax", syntax)
                .putObject("values");
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            String entry = pick(ENTRIES);
            if (!entry.equals("db") && !named.contains(settingOf(entry))) {
                JsonNode value = value(layer, entry);
                values.set(
                        entry, syntax.equals("typed") || value.isString() ? value : JSON.stringNode(value.toString()));
            }
        }
        return files;
    }

    private ObjectNode promotion() {
        List<String> profiles = new ArrayList<>(List.of("staging", "prod"));
        Collections.shuffle(profiles, random);
        Reader source = new Reader(pick(List.of("orders", "orders", "billing")), profiles.getFirst());
        ObjectNode promotion = JSON.objectNode()
                .put("application", source.application())
                .put("from", source.profile())
                .put("to", profiles.getLast())
                .put("all", random.nextBoolean());
        ArrayNode names = promotion.putArray("names");
        namesOf(state.values().getOrDefault(source, JSON.missingNode())).stream()
                .filter(name -> random.nextInt(3) == 0)
                .map(name -> name.replaceFirst("\\[.*", ""))
                .forEach(names::add);
        return promotion;
    }

    private ArrayNode changes() {
        Map<String, ObjectNode> changes = new TreeMap<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            boolean deletes = random.nextInt(4) == 0 && !state.entries().isEmpty();
            String path = deletes ? storedPath() : layer() + pick(ENTRIES);
            changes.put(path, deletes ? JSON.objectNode().put("path", path).put("delete", true) : write(path));
        }
        return JSON.arrayNode().addAll(changes.values());
    }

    private ObjectNode write(String path) {
        String[] parts = path.split("/", 3);
        return JSON.objectNode().put("path", path).set("value", value(parts[0] + "/" + parts[1] + "/", parts[2]));
    }

    private JsonNode value(String layer, String entry) {
        named.add(settingOf(entry));
        return switch (entry) {
            case "db" -> {
                ObjectNode members = JSON.objectNode();
                List.of("pool", "host", "password").stream()
                        .filter(member -> random.nextBoolean())
                        .forEach(member -> members.set(member, value(layer, "db/" + member)));
                yield members;
            }
            case "hosts" -> {
                ArrayNode elements = JSON.arrayNode();
                random.ints(random.nextInt(3), 0, 4).forEach(elements::add);
                yield elements;
            }
            case "db/password", "DB_PASSWORD" ->
                server.done("POST /v1/config-seals "
                                + JSON.objectNode().put("layer", layer).put("value", "secret" + random.nextInt(4)))
                        .required("sealed");
            default -> pick(List.of(JSON.numberNode(random.nextInt(4)), JSON.stringNode("text" + random.nextInt(4))));
        };
    }

    private String layer() {
        return pick(OWNERS) + "/" + pick(LAYER_PROFILES) + "/";
    }

    private String storedPath() {
        return state.entries().isEmpty() ? layer() + pick(ENTRIES) : pick(List.copyOf(namesOf(state.entries())));
    }

    private long recentRelease() {
        return pick(releases.subList(Math.max(0, releases.size() - 6), releases.size()));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
