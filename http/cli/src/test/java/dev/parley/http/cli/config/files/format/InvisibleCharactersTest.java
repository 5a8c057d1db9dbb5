package dev.parley.http.cli.config.files.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.node.config.ConfigException;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class InvisibleCharactersTest {
    private static final int[] CHARACTERS = {
        0xA0, 0xAD, 0x1B, 0x7F, 0x2003, 0x200B, 0x200E, 0x202F, 0x2060, 0x3000, 0x3164, 0xFE0F, 0xFEFF, 0xE0001
    };

    /** Each sample has harmless invisible characters in its first and last lines. */
    private static String sample(FileFormat format) {
        return switch (format) {
            case TOML -> "a = \"x\u00a0y\"\n[db]\npool = 10\nhosts = [1, 2]\n# \u200b\n";
            case JSON, JSONC -> "{\"a\": \"x\u00a0y\",\n  \"db\": {\"on\": true, \"hosts\": [1, 2]}\n} // \u200b\n";
            case YAML, YML -> "a: \"x\u00a0y\"\ndb:\n  pool: 10\n  hosts:\n    - [1, 2]\n    - 'b'\nz: 1 # \u200b\n";
            case PROPERTIES -> "a=x\u00a0y\ncity = M\\u00fcnchen \\u20ac\n# \u200b\n";
            case ENV -> "A='x\u00a0y'\nexport POOL=10\nHOST=\"b\" # \u200b\n";
        };
    }

    private static Optional<String> error(FileFormat format, String text) {
        try {
            format.parse(text.getBytes(UTF_8), new Diagnostics("file", warning -> {}));
            return Optional.empty();
        } catch (ConfigException malformed) {
            return Optional.of(malformed.getMessage());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TOML", "JSON", "YAML", "PROPERTIES", "ENV"})
    void anErrorNamesAnInvisibleCharacterExactlyIfThatIsItsCause(FileFormat format) {
        String sample = sample(format);
        assertEquals(Optional.empty(), error(format, sample));
        var random = new Random(11);
        int named = 0;
        for (int round = 0; round < 300; round++) {
            int character = CHARACTERS[random.nextInt(CHARACTERS.length)];
            int index = random.nextInt(sample.length());
            boolean isSpace = Character.isSpaceChar(character);
            String head = sample.substring(0, index);
            String tail = sample.substring(isSpace && sample.charAt(index) == ' ' ? index + 1 : index);
            String text = head + Character.toString(character) + tail;
            Optional<String> error = error(format, text);
            if (error.isPresent()
                    && error(format, head + (isSpace ? " " : "") + tail).isEmpty()) {
                String place = "(?s).*; line %d has an invisible .+ \\(U\\+%04X\\) in column %d"
                        .formatted((head + "x").lines().count(), character, index - head.lastIndexOf('\n'));
                assertTrue(error.get().matches(place), error.get() + " for " + text);
                named++;
            } else if (error.isEmpty()) {
                String unrelated = error(format, text + "\n] \\uX\n").orElseThrow();
                assertFalse(unrelated.contains("invisible"), unrelated + " for " + text);
            }
        }
        assertTrue(named > 20, named + " errors");
    }

    @Test
    void aNoBreakSpaceIsNamedWithoutTheTextAroundIt() {
        String error = error(FileFormat.TOML, "a = 1\r\nkey =\u00a0\"hunter2\"\r\nb =\u00a02\r\n")
                .orElseThrow();

        assertTrue(error.endsWith("; line 2 has an invisible no-break space (U+00A0) in column 6"), error);
        assertFalse(error.contains("hunter2"), error);
    }
}
