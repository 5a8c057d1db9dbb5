package dev.parley.http.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples on the page of the Java client compile, and print what their last comments say. */
@Tag("slow")
class JavaPageTest {
    private static final Path PAGE = Path.of("../..", "docs", "reference", "java.md");
    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern NODE = Pattern.compile("127\\.0\\.0\\.1:70\\d\\d");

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
            compile(connected, blocks.subList(1, blocks.size()));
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
    void theExampleOfTheReadmeCompiles() throws IOException {
        var block = BLOCK.matcher(Files.readString(Path.of("../..", "README.md")));
        assertTrue(block.find(), "the example was not found");
        compile("", List.of(block.group(1)));
    }

    private static Pattern expected(String block) {
        var comments = PRINTED.matcher(block);
        assertTrue(comments.find(), () -> "nothing says what this prints: " + block);
        return Pattern.compile(comments.group()
                .lines()
                .map(line -> Pattern.quote(line.substring(3)).replace("…", "\\E.+\\Q") + "\n")
                .collect(Collectors.joining()));
    }

    private void compile(String connected, List<String> blocks) throws IOException {
        var source = new StringBuilder(
                "import dev.parley.client.*;\nimport java.time.Duration;\nimport java.util.*;\nimport java.util.concurrent.*;\npublic class Examples {\n");
        for (String block : blocks) {
            source.append("public static void example%d(java.io.PrintStream out) throws Exception {\n"
                            .formatted(blocks.indexOf(block) + 1))
                    .append(connected)
                    .append(block.replace("System.out", "out"))
                    .append("parley.close();\n}\n");
        }
        Path file = Files.writeString(classes.resolve("Examples.java"), source.append("}\n"));
        var errors = new ByteArrayOutputStream();
        List<String> options = new ArrayList<>(List.of("--release", "17", "-proc:none", "-d", classes.toString()));
        options.addAll(List.of("-cp", System.getProperty("java.class.path"), file.toString()));
        int result = ToolProvider.getSystemJavaCompiler().run(null, null, errors, options.toArray(String[]::new));
        assertEquals(0, result, () -> errors.toString(StandardCharsets.UTF_8));
    }
}
