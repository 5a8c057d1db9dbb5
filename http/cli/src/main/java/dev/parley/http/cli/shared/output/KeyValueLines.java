package dev.parley.http.cli.shared.output;

import dev.parley.http.cli.shared.terminal.Terminal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import tools.jackson.databind.JsonNode;

/** Prints the keys and values of a response as etcdctl does: each on a line of its own, byte for byte. Only a key at a terminal is escaped. */
public final class KeyValueLines {
    private KeyValueLines() {}

    public static void print(Terminal terminal, JsonNode item) {
        if (terminal.isOutTerminal()) {
            terminal.out().println(item.path("key").asString(""));
        } else {
            printLine(terminal, item, "key");
        }
        printValue(terminal, item);
    }

    public static void printValue(Terminal terminal, JsonNode item) {
        printLine(terminal, item, "value");
    }

    private static void printLine(Terminal terminal, JsonNode item, String field) {
        byte[] bytes = item.has(field + "_base64")
                ? Base64.getDecoder().decode(item.path(field + "_base64").asString(""))
                : item.path(field).asString("").getBytes(StandardCharsets.UTF_8);
        byte[] line = Arrays.copyOf(bytes, bytes.length + 1);
        line[bytes.length] = '\n';
        terminal.printBytes(line);
    }
}
