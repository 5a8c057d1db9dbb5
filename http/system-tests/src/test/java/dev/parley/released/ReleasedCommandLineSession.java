package dev.parley.released;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file of commands, each with what the released build answered.
 *
 * <pre>
 * $ kv put a 'some text' --json
 * exit 0
 * out {"key":"a","revision":"&lt;number>"}
 * </pre>
 *
 * <p>A command stands behind {@code $}, or behind {@code %} when it prints for people: of words for people, and of those on
 * standard error, only the first line is kept, behind {@code ~}, and any other will do. {@link ReleasedApiMarks} has the other
 * marks. Behind {@code <<<} is the standard input of a command, {@code {last}} is what the one before it printed, and other names
 * in braces are explained by the test. A command that begins with {@code @ann} runs as if {@code parley login} had saved the token
 * in the file {@code ann.access}.
 */
final class ReleasedCommandLineSession {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final List<String> lines;

    ReleasedCommandLineSession(Path file) {
        lines = Recordings.corrected(file);
    }

    List<String> commands() {
        return lines.stream().filter(ReleasedCommandLineSession::isCommand).toList();
    }

    private static boolean isCommand(String line) {
        return line.startsWith("$ ") || line.startsWith("% ");
    }

    /** The answers in the file, in the order of the commands. */
    List<JsonNode> recorded() {
        List<JsonNode> recorded = new ArrayList<>();
        ObjectNode answer = answer(0);
        for (String line : lines) {
            if (isCommand(line)) {
                answer = answer(0);
                recorded.add(answer);
            } else if (line.startsWith("exit ")) {
                answer.put("exit", Integer.parseInt(line.substring(5)));
            } else if (line.startsWith("out ") || line.startsWith("err ")) {
                answer.withArray(line.substring(0, 3)).add(value(line.substring(4)));
            }
        }
        return recorded;
    }

    private static ObjectNode answer(int exitCode) {
        ObjectNode answer = JSON.createObjectNode().put("exit", exitCode);
        answer.putArray("out");
        answer.putArray("err");
        return answer;
    }

    /**
     * Executes all commands.
     *
     * @param home the working directory of the shell
     * @param login where the shell looks for a saved token
     */
    List<JsonNode> play(ReleasedCommandLineShell shell, Map<String, String> names, Path home, Path login)
            throws IOException {
        Map<String, String> known = new HashMap<>(names);
        List<JsonNode> played = new ArrayList<>();
        for (String line : commands()) {
            String command = line.substring(2);
            Files.deleteIfExists(login);
            if (command.startsWith("@")) {
                String[] userAndCommand = command.substring(1).split(" ", 2);
                Files.copy(home.resolve(userAndCommand[0] + ".access"), login);
                command = userAndCommand[1];
            }
            ReleasedCommandLineShell.Answer answer = shell.execute(command, known);
            known.put("last", answer.out().strip());
            ObjectNode shown = answer(answer.exitCode());
            if (line.startsWith("%")) {
                addWords(answer.out(), shown.withArray("out"));
            } else {
                addData(answer.out(), shown.withArray("out"));
            }
            addWords(answer.err(), shown.withArray("err"));
            played.add(shown);
        }
        return played;
    }

    /** One JSON value over several lines, or lines of which some are JSON. */
    private static void addData(String text, ArrayNode lines) {
        if (value(text).isContainerNode()) {
            lines.add(value(text));
        } else {
            text.lines().forEach(line -> lines.add(value(line)));
        }
    }

    /** With --json an error is an object behind the name of the program. */
    private static void addWords(String text, ArrayNode lines) {
        JsonNode problem = value(text.replaceFirst("^parley: ", ""));
        if (problem.isContainerNode()) {
            lines.add(problem);
        } else if (!text.isEmpty()) {
            lines.add("~" + text.lines().findFirst().orElseThrow());
        }
    }

    /** A JSON object or array, or the text itself. */
    private static JsonNode value(String text) {
        try {
            JsonNode value = JSON.readTree(text);
            return value.isContainerNode() ? value : TextNode.valueOf(text);
        } catch (JsonProcessingException plain) {
            return TextNode.valueOf(text);
        }
    }
}
