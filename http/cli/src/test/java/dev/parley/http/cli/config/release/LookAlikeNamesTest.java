package dev.parley.http.cli.config.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A command never changes another setting, however similar its name is. The system property {@code names.seed} selects other cases. */
@Tag("slow")
final class LookAlikeNamesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The keys in each line are separate settings, although a variable or Spring would confuse some of them. */
    private static final List<String> FAMILIES = List.of(
            "shop-1-12 shop-11-2 shop-112 shop1-12",
            "10-0-1-11 10-0-11-1 100-1-11 10.0.1.11",
            "GMT+1 GMT-1 GMT1",
            "aB3x Ab3X ab3x AB3X",
            "-1 1 +1",
            "a.b-c a-b.c a-b-c a@b.c",
            "now-here no-where nowhere",
            "Mb MB mb");

    enum Way {
        SET,
        ROLLOUT,
        PROMOTE_ONE,
        PROMOTE_ALL,
        APPLY
    }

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

    private void put(String path, int value) throws IOException {
        assertEquals(
                2,
                node.server()
                                .put(
                                        "/v1/config/" + path.replace("+", "%2B") + "?allow=other-spelling",
                                        "" + value,
                                        node.header("admin"))
                                .status()
                        / 100);
    }

    private JsonNode valuesOf(String application) throws IOException {
        return node.server()
                .get(
                        "/v1/config-apps/" + application + "?profiles=live&secrets=open",
                        node.header("admin"),
                        "Parley-Client: a")
                .json();
    }

    @ParameterizedTest
    @EnumSource
    void aCommandChangesOnlyWhatItNames(Way way) throws IOException {
        long seed = Long.getLong("names.seed", 1);
        var random = new Random(seed * 31 + way.name().hashCode());
        for (int round = 0; round < 2 * FAMILIES.size(); round++) {
            String application = "app" + round;
            List<String> keys = new ArrayList<>(List.of(FAMILIES.get(round / 2).split(" ")));
            Collections.shuffle(keys, random);
            String key = keys.getFirst();
            ObjectNode expected = JSON.createObjectNode();
            // Most values are equal, because then only the names tell the settings apart.
            for (String stored : keys.subList(random.nextInt(2), 2 + random.nextInt(keys.size() - 1))) {
                int value = random.nextInt(5) == 0 ? 2 : 1;
                put(application + "/live/keys/" + stored, value);
                expected.put("keys." + stored, value);
            }
            String promote = "config promote " + application + " --from test --to live ";
            String command =
                    switch (way) {
                        case SET -> "config set " + application + "/live/keys/" + key + " 7";
                        case ROLLOUT ->
                            "config rollout start --stage 100%:1h " + application + "/live/keys/" + key + " 7";
                        case PROMOTE_ONE -> {
                            put(application + "/test/keys/" + key, 7);
                            yield promote + "keys." + key;
                        }
                        case PROMOTE_ALL -> {
                            put(application + "/test/keys/" + key, 7);
                            put(application + "/test/keys/" + keys.getLast(), 8);
                            expected.put("keys." + keys.getLast(), 8);
                            yield promote + "--all";
                        }
                        case APPLY -> {
                            Path files = Files.createDirectory(directory.resolve(application));
                            Files.writeString(files.resolve(application + "-live.json"), expected.toString());
                            Files.writeString(files.resolve(application + "-live.properties"), "keys." + key + "=new");
                            yield "config apply " + files + " --env live";
                        }
                    };
            expected.set("keys." + key, JSON.valueToTree(way == Way.APPLY ? "new" : 7));

            admin(command);

            assertEquals(expected, valuesOf(application), "seed " + seed + ": " + command);
        }
    }

    @Test
    void eachShopKeepsItsOwnSecret() throws IOException {
        admin("config set pay/live/keys/shop-1-12 --secret");
        String sealed = admin("config get pay/live/keys/shop-1-12");

        admin("config set pay/live/keys/shop-11-2 --secret");
        admin("config set pay/live/keys/shop-112 --string none");

        assertEquals(sealed, admin("config get pay/live/keys/shop-1-12"));
        assertEquals(3, valuesOf("pay").size());
    }

    @Test
    void aRollbackOfOnePathRestoresAnOverwrittenSecret() {
        String revision = admin("config set pay/live/keys/shop-1-12 --secret");
        String sealed = admin("config get pay/live/keys/shop-1-12");
        admin("config set pay/live/keys/shop-1-12 --secret");
        admin("config set pay/live/keys/shop-11-2 --secret");
        String other = admin("config get pay/live/keys/shop-11-2");

        admin("config rollback pay/live/keys/shop-1-12 " + revision);

        assertEquals(sealed, admin("config get pay/live/keys/shop-1-12"));
        assertEquals(other, admin("config get pay/live/keys/shop-11-2"));
    }

    @Test
    void keysThatBecomeOneVariableAreStoredWithAWarningAndTheVariableChangesNeither() throws IOException {
        put("pay/live/tz/GMT+1", 1);
        node.run("dev", "config set pay/live/tz/GMT-1 2").assertFails(ExitCode.OK, "as separate settings");

        admin("config apply --env live " + Files.writeString(directory.resolve("pay-live.env"), "TZ_GMT_1=x"));

        assertEquals(JSON.readTree("{\"TZ_GMT_1\":\"x\",\"tz.GMT+1\":1,\"tz.GMT-1\":2}"), valuesOf("pay"));
    }

    @Test
    void spellingsWithDifferentValuesAreSeparateInAPromotionAndInFiles() throws IOException {
        put("pay/test/m/a-b", 1);
        put("pay/test/m/aB", 2);
        put("pay/live/m/a-b", 3);
        admin("config promote pay --from test --to live --all");
        assertEquals(JSON.readTree("{\"m.a-b\":1,\"m.aB\":2}"), valuesOf("pay"));

        put("pay/dev/m/aB", 4);
        admin("config promote pay --from dev --to live --all");
        assertEquals(JSON.readTree("{\"m.a-b\":1,\"m.aB\":4}"), valuesOf("pay"));

        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("pay-live.yml"), "m: {a-b: 1, aB: 4}");
        Files.writeString(files.resolve("pay-live.properties"), "m.aB=5");
        admin("config apply --env live " + files);
        assertEquals(JSON.readTree("{\"m.a-b\":1,\"m.aB\":5}"), valuesOf("pay"));
    }

    @Test
    void aStrongerLayerDoesNotOverrideAnotherKeyInAPropertiesFile() throws IOException {
        admin("config unprotect --env prod");
        for (String key : List.of("shop-1-12", "aB3x", "address-line-1")) {
            put("pay/_base/" + key, 1);
        }
        for (String key : List.of("shop-11-2", "Ab3X", "addressLine1")) {
            put("pay/live/" + key, 2);
        }
        assertEquals(
                List.of("Ab3X=2", "aB3x=1", "address-line-1=2", "addressLine1=2", "shop-1-12=1", "shop-11-2=2"),
                admin("config get --service pay --env live --as properties")
                        .lines()
                        .toList());
    }
}
