package dev.parley.http.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.server.TestServer;
import dev.parley.store.replica.SingleNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples on the page of the Java client and in the README compile, and print what their last comments say. */
@Tag("slow")
class JavaPageTest {
    private static final Path PAGE = Path.of("../..", "docs", "reference", "java.md");
    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern NODE = Pattern.compile("127\\.0\\.0\\.1:70\\d\\d");
    private static final String NODE_OF_DEV = "127.0.0.1:7070";

    /** Lines at the end of a block. */
    private static final Pattern PRINTED = Pattern.compile("(?:^// .*\n)+\\z", Pattern.MULTILINE);

    @TempDir
    Path classes;

    @Test
    void everyExampleCompilesAndPrintsWhatItSays() throws Exception {
        List<String> blocks = BLOCK.matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .toList();
        assertTrue(blocks.size() > 4, "the examples were not found");
        try (SingleNode node = SingleNode.start();
                TestServer server = JavaCallsTest.listenWithKinds(node);
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            node.useNewestFormat();
            server.put("/v1/config/orders/_base/db/max-size", "10");
            server.put("/v1/config/orders/prod/db/max-size", "20");
            server.put("/v1/config/orders/_base/db/timeout", "\"30s\"");
            String connected = NODE.matcher(blocks.get(0)).replaceAll("127.0.0.1:" + server.port());
            compile(blocks.stream()
                    .skip(1)
                    .map(block -> connected + block + "parley.close();\n")
                    .toList());
            Class<?> examples = loader.loadClass("Examples");
            for (int i = 1; i < blocks.size(); i++) {
                var printed = new ByteArrayOutputStream();
                examples.getMethod("example" + i, PrintStream.class)
                        .invoke(null, new PrintStream(printed, true, StandardCharsets.UTF_8));
                String text = printed.toString(StandardCharsets.UTF_8);
                assertTrue(
                        expected(blocks.get(i)).matcher(text).matches(),
                        () -> "it printed " + text + " instead of what its last comments say");
            }
            server.http().close(Duration.ofMillis(1));
        }
    }

    @Test
    void theExampleOfTheReadmeRunsItsSingletonUntilItIsStopped() throws Exception {
        var block = BLOCK.matcher(Files.readString(Path.of("../..", "README.md")));
        assertTrue(block.find(), "the example was not found");
        try (SingleNode node = SingleNode.start();
                TestServer server = JavaCallsTest.listenWithKinds(node);
                URLClassLoader loader =
                        new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            node.useNewestFormat();
            assertTrue(block.group(1).contains(NODE_OF_DEV), "the example does not use the node of parley dev");
            compile(List.of(block.group(1).replace(NODE_OF_DEV, "127.0.0.1:" + server.port())));
            var printed = new ByteArrayOutputStream();
            var example = new FutureTask<>(() -> loader.loadClass("Examples")
                    .getMethod("example1", PrintStream.class)
                    .invoke(null, new PrintStream(printed, true, StandardCharsets.UTF_8)));
            Thread main = Thread.ofPlatform().start(example);
            try {
                Pattern expected = expected(block.group(1));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> example.isDone()
                                || expected.matcher(printed.toString(StandardCharsets.UTF_8))
                                        .matches());
            } finally {
                main.interrupt();
                main.join();
            }
            var ending = assertThrows(ExecutionException.class, example::get, "the example ended by itself");
            assertInstanceOf(InterruptedException.class, ending.getCause().getCause());
            server.http().close(Duration.ofMillis(1));
        }
    }

    private static Pattern expected(String block) {
        var comments = PRINTED.matcher(block);
        assertTrue(comments.find(), () -> "nothing says what this prints: " + block);
        return Pattern.compile(comments.group()
                .lines()
                .map(line -> Pattern.quote(line.substring(3)).replace("…", "\\E.+\\Q") + "\n")
                .collect(Collectors.joining()));
    }

    private void compile(List<String> blocks) throws IOException {
        var source = new StringBuilder(
                "import dev.parley.client.*;\nimport java.time.*;\nimport java.util.*;\nimport java.util.concurrent.*;\npublic class Examples {\n");
        for (String block : blocks) {
            source.append("public static void example%d(java.io.PrintStream out) throws Exception {\n"
                            .formatted(blocks.indexOf(block) + 1))
                    .append(block.replace("System.out", "out"))
                    .append("}\n");
        }
        Path file = Files.writeString(classes.resolve("Examples.java"), source.append("}\n"));
        var errors = new ByteArrayOutputStream();
        List<String> options = new ArrayList<>(List.of("--release", "25", "-proc:none", "-d", classes.toString()));
        options.addAll(List.of("-cp", System.getProperty("java.class.path"), file.toString()));
        int result = ToolProvider.getSystemJavaCompiler().run(null, null, errors, options.toArray(String[]::new));
        assertEquals(0, result, () -> errors.toString(StandardCharsets.UTF_8));
    }
}
