package dev.parley.consistency.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** A history that cannot be judged gets one sentence that names its file, and no verdict. */
final class MalformedHistoryTest {
    private static final String INVOKE = "{\"process\":0,\"type\":\"invoke\",\"f\":\"hold\"}";

    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path directory;

    private int check(Path file, String content) throws IOException {
        return check(file, content, StandardCharsets.UTF_8);
    }

    private int check(Path file, String content, Charset charset) throws IOException {
        Files.writeString(file, content, charset);
        CommandLine line = Main.commandLine();
        line.setOut(new PrintWriter(printed));
        line.setErr(new PrintWriter(printed));
        return line.execute("check", "--model", "fenced-writes", file.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"process":0,"ty                 | not JSON: the text ends too early at character 17
            {"process":0,                    | not JSON: the text ends too early at character 14
            {"process":0]                    | not JSON: the syntax is wrong at character 14
            {:process 0, :type :ok}          | not JSON: the syntax is wrong at character 3
            [0]                              | an event must be an object, not [0]
            {"type":"ok","f":"hold"}         | the field process must be a whole number or "nemesis", but is missing
            {"process":0,"type":"ok","f":7}  | the field f must be the name of an operation, not 7
            {"process":0,"type":1,"f":"a"}   | the field type must be invoke, ok, fail or info, not 1
            """)
    void aMalformedLineIsExplained(String event, String explanation) throws IOException {
        Path file = directory.resolve("history.jsonl");

        assertEquals(Exit.USAGE, check(file, INVOKE + "\r\n\r\n" + event));
        assertEquals(file + ":3: " + explanation + "\n", printed.toString());
    }

    @Test
    void aNumberInQuotesIsNoViolation() throws IOException {
        Path file = directory.resolve("history.jsonl");

        assertEquals(Exit.USAGE, check(file, INVOKE + "\n" + granted("\"50\"")));
        assertEquals(file + ": line 2: the field token must be a whole number, not \"50\"\n", printed.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", INVOKE})
    void aDamagedArchiveIsExplained(String content) throws IOException {
        Path file = directory.resolve("history.jsonl.gz");

        assertEquals(Exit.USAGE, check(file, content));
        assertEquals(file + ": the file is truncated, or is not in gzip format\n", printed.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aFileFromWindowsIsNotMalformed(String charset) throws IOException {
        String content = "\uFEFF" + INVOKE + "\r\n\r\n \r\n" + granted("50") + "\r\n";

        assertEquals(
                0, check(directory.resolve("history.jsonl"), content, Charset.forName(charset)), printed::toString);
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, is neither UTF-8 nor UTF-16", "UTF-16LE, contains a NUL character"})
    void anotherEncodingIsRefusedWithTheRemedy(String charset, String cause) throws IOException {
        Path file = directory.resolve("history.jsonl");
        String content = charset.equals("UTF-16LE") ? INVOKE : INVOKE + "\n\u00e4";

        assertEquals(Exit.USAGE, check(file, content, Charset.forName(charset)));
        String message = printed.toString();
        assertTrue(message.startsWith(file + ": the file " + cause) && message.endsWith("save it as UTF-8\n"), message);
    }

    private static String granted(String token) {
        return "{\"process\":0,\"type\":\"ok\",\"f\":\"hold\",\"value\":{\"token\":" + token + ",\"revisions\":[51]}}";
    }
}
