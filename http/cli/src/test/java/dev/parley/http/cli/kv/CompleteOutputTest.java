package dev.parley.http.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.fixture.CannedNode;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A command prints everything that was asked for, or says that it did not. */
final class CompleteOutputTest {
    private static TestServer server;

    @BeforeAll
    static void start() {
        server = TestServer.start();
        server.node().useNewestFormat();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static CommandRun run(String line, String input) {
        return new CommandRun(server.port(), line, input.getBytes(UTF_8));
    }

    private static String printed(String line) {
        return run(line, "").output();
    }

    @Test
    void aRangeOfATransactionSeesEarlierWritesButNoLaterOnes() {
        var random = new Random(26);
        for (int round = 0; round < 12; round++) {
            String prefix = "r" + round + "/";
            var model = new TreeMap<String, String>();
            IntStream.range(0, round == 0 ? 1_200 : 400).forEach(i -> model.put(prefix + "%03d".formatted(i), "old"));
            load(model);
            List<Integer> blocks =
                    new ArrayList<>(IntStream.range(0, 42).boxed().toList());
            Collections.shuffle(blocks, random);
            var input = new StringBuilder("\n");
            List<String> expected = new ArrayList<>();
            for (int block : blocks.subList(0, 12)) {
                String start = prefix + "%02d".formatted(block);
                switch (random.nextInt(4)) {
                    case 0 -> {
                        String key = start + (random.nextBoolean() ? "5" : "5+");
                        input.append("put " + key + " new\n");
                        model.put(key, "new");
                    }
                    case 1 -> {
                        input.append("del " + start + " --prefix\n");
                        model.keySet().removeIf(key -> key.startsWith(start));
                    }
                    case 2 -> {
                        input.append("get " + prefix + " " + prefix + "355\n");
                        model.headMap(prefix + "355").forEach((key, value) -> expected.add(key + "=" + value));
                    }
                    default -> {
                        input.append("get " + prefix + " --prefix\n");
                        model.forEach((key, value) -> expected.add(key + "=" + value));
                    }
                }
            }
            boolean isJson = round % 2 == 1;
            String output =
                    run(isJson ? "kv txn --json" : "kv txn", input.toString()).output();
            assertEquals(expected, isJson ? pairsOfJson(output) : pairsOfText(output), input::toString);
        }
    }

    private static void load(Map<String, String> keys) {
        server.post(
                "/v1/bulk",
                keys.entrySet().stream()
                        .map(key ->
                                "{\"put\":{\"key\":\"%s\",\"value\":\"%s\"}}\n".formatted(key.getKey(), key.getValue()))
                        .collect(Collectors.joining()));
    }

    private static List<String> pairsOfText(String output) {
        return output.replaceAll("\n(old|new)", "=$1")
                .lines()
                .filter(line -> line.contains("="))
                .toList();
    }

    private static List<String> pairsOfJson(String output) {
        JsonNode outcome = Endpoint.JSON.readTree(output);
        assertTrue(outcome.findValues("more").stream().noneMatch(JsonNode::asBoolean));
        return outcome.findValues("items").stream()
                .flatMap(JsonNode::valueStream)
                .map(item ->
                        item.path("key").asString() + "=" + item.path("value").asString())
                .toList();
    }

    @Test
    void aTransactionPrintsTheKeysThatItThenDeletesUnlessItHasALimit() {
        load(IntStream.range(0, 150).boxed().collect(Collectors.toMap(i -> "queue/" + i, i -> "old")));

        String limited = "{\"success\":[{\"range\":{\"prefix\":\"queue/\",\"limit\":120}}]}";
        assertEquals(120, pairsOfText(run("kv txn", limited).output()).size());
        CommandRun drain = run("kv txn", "ver(\"none\") = \"1\"\n\n\nget queue/ --prefix\ndel queue/ --prefix");
        assertEquals(ExitCode.FAILED, drain.exitCode());
        assertEquals(150, pairsOfText(drain.outputSoFar()).size());
        assertEquals("", printed("kv ls queue/"));
    }

    @Test
    void aTransactionWhoseKeysCannotAllBeReadSaysThatItRan(@TempDir Path directory) throws IOException {
        String cutOff = """
            {"succeeded":true,"revision":7,"results":[{"range":{"items":[{"key":"a","value":"1"}],"more":true}}]}""";
        try (var node = new CannedNode(Map.of("/v1/txn", cutOff, "/v1/kv", "cut off"))) {
            node.run("kv txn " + Files.writeString(directory.resolve("txn"), "\nget a --prefix"))
                    .assertFails(ExitCode.OUTPUT_LOST, "ended with SUCCESS at revision 7, but not all keys");
        }
    }

    @Test
    void aHistoryThatIsCutOffByTheDefaultLimitSaysSo() {
        String changes = IntStream.range(0, 100)
                .mapToObj(i -> "{\"path\":\"long/n" + i + "\",\"value\":1}")
                .collect(Collectors.joining(","));
        server.post("/v1/config-releases", "{\"changes\":[" + changes + "]}");
        assertEquals("", errorsOf("config history long/"));

        server.put("/v1/config/long/last", "1");
        assertEquals("there are more changes; raise --limit to see them\n", errorsOf("config history long/"));
        assertEquals("", errorsOf("config history long/ --limit 1"));
    }

    private static String errorsOf(String line) {
        CommandRun run = run(line, "");
        run.output();
        return run.errors();
    }
}
