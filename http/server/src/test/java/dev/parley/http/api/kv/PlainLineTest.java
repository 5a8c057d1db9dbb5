package dev.parley.http.api.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.parley.store.command.Command;
import dev.parley.store.command.Command.Precondition;
import dev.parley.store.data.Bytes;
import dev.parley.store.data.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PlainLineTest {
    private static Optional<Command> read(String line) {
        byte[] bytes = ("…" + line + "}").getBytes(StandardCharsets.UTF_8);
        return PlainLine.read(bytes, 3, bytes.length - 4);
    }

    private static Optional<Command> put(String key, String value, String contentType) {
        return Optional.of(new Command.Put(
                Key.of(key), Bytes.utf8(value), contentType, new Command.LeaseChoice.None(), Precondition.NONE));
    }

    @Test
    void aPutOfTextIsRead() {
        assertEquals(put("k", "v", "application/octet-stream"), read("{\"put\":{\"key\":\"k\",\"value\":\"v\"}}"));
        assertEquals(
                put("ключ", "€ {}", "text/plain"),
                read(" { \"put\" : {\"value\": \"€ {}\",\t\"content_type\":\"text/plain\", \"key\": \"ключ\"} } "));
        assertEquals(put("k", "", "application/octet-stream"), read("{\"put\":{\"key\":\"k\",\"value\":\"\"}}"));
    }

    @Test
    void everyOtherLineIsLeftToTheParser() {
        for (String line : List.of(
                "",
                "{}",
                "{\"delete\":{\"key\":\"k\"}}",
                "{\"put\":{}}",
                "{\"put\":{\"key\":\"k\"}}",
                "{\"put\":{\"key\":\"\",\"value\":\"v\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\",}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\"}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\"}}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\"}} x",
                "{\"put\":{\"key\":\"k\",\"key\":\"l\",\"value\":\"v\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":1}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"a\\nb\"}}",
                "{\"put\":{\"key\":\"a\\,\"key\":\"k\",\"value\":\"v\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"a\tb\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\",\"content_type\":\"\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v\",\"ttl\":\"9s\"}}",
                "{\"put\":{\"key\":\"k\",\"value\":\"v")) {
            assertEquals(Optional.empty(), read(line), line);
        }
    }

    @Test
    void textThatIsNoUtf8IsLeftToTheParser() {
        byte[] line = "{\"put\":{\"key\":\"k\",\"value\":\"é\"}}".getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(Optional.empty(), PlainLine.read(line, 0, line.length));
    }
}
