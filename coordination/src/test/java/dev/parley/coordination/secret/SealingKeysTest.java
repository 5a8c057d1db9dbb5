package dev.parley.coordination.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.store.data.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

class SealingKeysTest {
    private static final String LAYER = "orders/prod/";
    private static final String PATH = LAYER + "db/password";

    private final SplittableRandom random = new SplittableRandom(34);
    private final String oldKey = SealingKeys.newKey(random);
    private final String newKey = SealingKeys.newKey(random);
    private final SealingKeys keys = SealingKeys.parse(List.of(oldKey));

    private static Bytes json(String text) {
        return Bytes.utf8(StringNode.valueOf(text).toString());
    }

    @Test
    void anyTextIsOpenedAsItWasSealed() {
        for (int round = 0; round < 200; round++) {
            int[] characters = random.ints(random.nextInt(40), 0, 0x2_0000)
                    .filter(each -> each < 0xD800 || each > 0xDFFF)
                    .toArray();
            String secret = new String(characters, 0, characters.length);
            assertEquals(json(secret), keys.open(PATH, json(keys.seal(LAYER, secret, random))));
        }
    }

    /** Sealed texts are stored data and are committed to repositories, so this one must open in every later version. */
    @Test
    void aTextOfFormatOneOpens() {
        SealingKeys fixed = SealingKeys.parse(List.of("00".repeat(31) + "01"));
        assertEquals(
                json("hunter2"),
                fixed.open(PATH, json("parley-sealed:1:ec4916dd28fc:AQIDBAUGBwgJCgsMq6C3Fr8PFXWO1e3oMCjeDLXh-kECRaw")));
    }

    @Test
    void secretsAreOpenedAtAnyDepthAndTheRestKeepsItsDigits() {
        String template = "{\"rate\":1.10,\"users\":[{\"password\":\"%s\"}]}";
        Bytes stored = Bytes.utf8(template.replace("%s", keys.seal(LAYER, "x", random)));
        assertTrue(SealedText.occursIn(stored));
        assertEquals(template.replace("%s", "x"), keys.open(PATH, stored).utf8());
        assertFalse(SealedText.occursIn(Bytes.utf8("{\"parley-sealed:\":\"see parley-sealed:1\"}")));
        assertTrue(SealedText.occursIn(Bytes.utf8("\"\\u0070arley-sealed:1\"")));
    }

    @Test
    void equalSecretsAreSealedDifferently() {
        assertNotEquals(keys.seal(LAYER, "x", random), keys.seal(LAYER, "x", random));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders/dev/db/password", "billing/prod/db/password", "orders/password"})
    void aSecretOpensInNoOtherLayer(String path) {
        Bytes stored = json(keys.seal(LAYER, "x", random));
        assertThrows(SealingFailure.class, () -> keys.open(path, stored));
    }

    @Test
    void everyChangedOrMissingCharacterIsDetected() {
        String text = keys.seal(LAYER, "x", random);
        for (int at = SealedText.PREFIX.length(); at < text.length(); at++) {
            for (String damaged : List.of(
                    text.substring(0, at),
                    text.substring(0, at) + (char) (text.charAt(at) + 1) + text.substring(at + 1))) {
                assertThrows(SealingFailure.class, () -> keys.open(PATH, json(damaged)), damaged);
            }
        }
    }

    @Test
    void theFirstKeySealsAndEveryKeyOpens() {
        SealingKeys rotated = SealingKeys.parse(List.of("# rotated in May", newKey + " ", "", oldKey));
        assertEquals(json("x"), rotated.open(PATH, json(keys.seal(LAYER, "x", random))));
        Bytes withNewKey = json(rotated.seal(LAYER, "x", random));
        assertEquals(json("x"), SealingKeys.parse(List.of(newKey)).open(PATH, withNewKey));
        assertTrue(assertThrows(SealingFailure.class, () -> keys.open(PATH, withNewKey))
                .sentence()
                .contains("config.key-file"));
    }

    @Test
    void aMalformedKeyIsNamedByItsLineAndNeverQuoted() {
        assertEquals(
                "Line 2 is not 32 bytes in base64 or hexadecimal.",
                assertThrows(SealingFailure.class, () -> SealingKeys.parse(List.of(oldKey, "a passphrase")))
                        .sentence());
        assertThrows(SealingFailure.class, () -> SealingKeys.parse(List.of("# none")));
    }

    @Test
    void aTextThatWasSealedTwiceIsRefusedUntilItIsResealed() {
        var nonces = new SplittableRandom(3);
        SealingKeys own = SealingKeys.parse(List.of(SealingKeys.newKey(nonces)));
        String twice = own.seal("a/b/", own.seal("a/b/", "word", nonces), nonces);
        assertThrows(SealingFailure.class, () -> own.open("a/b/c", json(twice)));
        assertEquals(json("word"), own.open("a/b/c", json(own.reseal("a/b/", "a/b/", twice, nonces))));
    }
}
