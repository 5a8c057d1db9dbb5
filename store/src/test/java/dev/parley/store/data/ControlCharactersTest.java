package dev.parley.store.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ControlCharactersTest {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\p{Cs}]");
    private static final String JOINER = Character.toString(0x200D);

    @Test
    void noCharacterControlsATerminalAndAllOthersStay() {
        for (int character = 0; character <= Character.MAX_CODE_POINT; character++) {
            String text = "a" + Character.toString(character) + "b";
            String escaped = ControlCharacters.escape(text);
            if (CONTROL.matcher(text).find()) {
                assertFalse(CONTROL.matcher(escaped).find(), escaped);
            } else {
                assertEquals(text, escaped);
            }
        }
    }

    @Test
    void theEscapesAreThoseOfJson() {
        String text = new String(new int[] {'\n', '\r', '\t', 0x1B, 0x9B, 0x202E, 0xE0041, '\\'}, 0, 8);
        assertEquals("\\n\\r\\t\\u001b\\u009b\\u202e\\udb40\\udc41\\", ControlCharacters.escape(text));
        assertEquals("\\n\\r\\t\\u001b\\u009b" + text.substring(5), ControlCharacters.escapeIsoControls(text));
    }

    @Test
    void wordsAndEmojiKeepTheirJoiners() {
        for (String word : List.of("می" + Character.toString(0x200C) + "خواهم", "👩" + JOINER + "💻")) {
            assertEquals(word, ControlCharacters.escape(word));
        }
        assertEquals("po\\u200dol", ControlCharacters.escape("po" + JOINER + "ol"));
    }

    @Test
    void escapingTwiceChangesNothing() {
        int[] alphabet = {'a', '\\', 'ü', '\n', 0x9B, 0x200C, 0x200D, 0x202E, 0xD83D, 0xDC69, 0x1F4BB};
        var random = new Random(1);
        for (int round = 0; round < 10_000; round++) {
            int[] characters =
                    random.ints(6, 0, alphabet.length).map(at -> alphabet[at]).toArray();
            String escaped = ControlCharacters.escape(new String(characters, 0, characters.length));
            assertEquals(escaped, ControlCharacters.escape(escaped));
        }
    }
}
