package dev.parley.http.cli.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Seeded property tests of the parser. */
final class EtcdctlTransactionTest {
    private final Random random = new Random(39);

    private String join(List<String> pieces) {
        return random.ints(random.nextInt(12), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    }

    private static String quote(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    @Test
    void anyQuotedTextIsReadBackUnchanged() {
        List<String> pieces =
                List.of("a", "é", " ", "\"", "'", "\\", "\n", "(", ")", "=", "\") = \"", "--prefix", "$1", "\u2028");
        for (int i = 0; i < 2_000; i++) {
            String key = join(pieces);
            String value = join(pieces);
            String text = "value(%s) != %s\n\nput %1$s %2$s".formatted(quote(key), quote(value));

            JsonNode transaction = EtcdctlTransaction.parse(text);

            for (String place : List.of("/compare/0", "/success/0/put")) {
                assertEquals(key, transaction.at(place + "/key").asString(), text);
                assertEquals(value, transaction.at(place + "/value").asString(), text);
            }
        }
    }

    @Test
    void anyOtherTextIsReadOrRefusedWithItsLine() {
        List<String> pieces = List.of(
                "put ",
                "get ",
                "del ",
                "mod(",
                "\"a\"",
                ")",
                " = ",
                "1",
                "\"",
                "'",
                "\\",
                "\n",
                "\r\n",
                " ",
                "--prefix",
                "--lease=");
        for (int i = 0; i < 5_000; i++) {
            String text = join(pieces);
            try {
                JsonNode transaction = EtcdctlTransaction.parse(text);
                assertEquals(
                        text.lines().filter(line -> !line.isBlank()).count(),
                        transaction.valueStream().mapToLong(JsonNode::size).sum(),
                        text);
            } catch (CommandFailure refused) {
                assertTrue(String.valueOf(refused.getMessage()).startsWith("line "), text);
            }
        }
    }
}
