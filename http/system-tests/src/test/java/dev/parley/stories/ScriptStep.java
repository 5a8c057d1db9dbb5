package dev.parley.stories;

import dev.parley.stories.ScriptRunner.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One command of commands.txt, with its user and its expected result. The README beside that file describes the format.
 *
 * @param lines the line with the command, and all lines up to the next command
 */
record ScriptStep(int lineNumber, List<String> lines) {
    static final String ADMINISTRATOR = "ann";

    static List<ScriptStep> read(Path script) throws IOException {
        List<ScriptStep> steps = new ArrayList<>();
        int number = 0;
        for (String line : Files.readAllLines(script)) {
            number++;
            if (line.startsWith("$ ")) {
                steps.add(new ScriptStep(number, new ArrayList<>()));
            }
            if (!steps.isEmpty()) {
                steps.getLast().lines().add(line);
            }
        }
        return steps;
    }

    String command() {
        return values("$").findFirst().orElseThrow();
    }

    String user() {
        return values("as").map(line -> line.split(": ")[0]).findFirst().orElse(ADMINISTRATOR);
    }

    List<String> permissions() {
        return values("as")
                .flatMap(line -> Stream.of(line.split("[:,] ")).skip(1))
                .toList();
    }

    /** The names under which later commands use this command's output. */
    List<String> keptAs() {
        return values("keep").toList();
    }

    boolean matches(Answer answer) {
        return values("exit").toList().equals(List.of(Integer.toString(answer.exitCode())))
                && PipedOutput.matches(values("out").toList(), PipedOutput.lines(answer.out()));
    }

    private Stream<String> values(String keyword) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words[0].equals(keyword))
                .map(words -> words.length == 1 ? "" : words[1]);
    }
}
