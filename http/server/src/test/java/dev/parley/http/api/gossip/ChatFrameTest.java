package dev.parley.http.api.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.parley.http.message.Problem;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChatFrameTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "hello",
                "{smile}",
                "{1, 2} is a set",
                "[1] first",
                "\"quoted\"",
                "42",
                "see {\"a\":1}",
                "{{name}}"
            })
    void plainTextIsTheMessage(String frame) {
        assertEquals(frame, ChatFrame.read(frame).text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"type\":\"message\",\"text\":\"hi\"",
                "{\"text\":\"hi\",}",
                "{'text':'hi'}",
                "{text: \"hi\"}",
                "{}",
                " {",
                "{\"message\":\"hi\"}",
                "{\"text\":\"hi\",\"usr\":\"a\"}",
                "{\"text\":1}",
                "[{\"text\":\"hi\"}]",
                "\"{\\\"text\\\":\\\"hi\\\"}\"",
                "[object Object]",
                "{\"text\":\"hi\",\"user\":\" \"}",
                "{\"text\":\"hi\",\"idempotency_key\":\"\"}"
            })
    void whatWasMeantAsAFrameAndIsNoneIsRefused(String frame) {
        assertEquals(
                400,
                assertThrows(Problem.class, () -> ChatFrame.read(frame)).type().status());
    }

    @Test
    void theBodyThatHttpTakesIsAFrame() {
        assertEquals(
                new ChatFrame("hi", Optional.of("ann"), Optional.empty(), Optional.empty()),
                ChatFrame.read(" { \"user\":\"ann\", \"text\":\"hi\"}"));
        assertEquals("{\"a\":1}", ChatFrame.read("{\"text\":\"{\\\"a\\\":1}\"}").text());
    }

    @Test
    void aDamagedFrameIsNeverPostedAsItIs() {
        String whole = "{\"type\":\"message\",\"text\":\"hi\",\"client_id\":\"c\",\"idempotency_key\":\"k\"}";
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            int from = random.nextInt(2, whole.length());
            String frame = whole.substring(0, from)
                    + (char) random.nextInt(128)
                    + whole.substring(random.nextInt(from, whole.length() + 1));
            try {
                assertFalse(ChatFrame.read(frame).text().startsWith("{\""), frame);
            } catch (Problem refusal) {
                assertEquals(400, refusal.type().status(), frame);
            }
        }
    }
}
