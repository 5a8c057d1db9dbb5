package dev.parley.released;

import dev.parley.released.Corrections.Line;
import dev.parley.released.ReleasedCommandLineShell.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One command of a release's script.txt, with its user and its recorded result. The README of the recordings describes the format.
 *
 * @param lines the line with the command, and all lines up to the next command
 */
record ScriptStep(int lineNumber, List<String> lines) {
    static final String ADMINISTRATOR = "ann";

    static List<ScriptStep> read(Path script) {
        List<ScriptStep> steps = new ArrayList<>();
        for (Line line : Recordings.CORRECTIONS.apply(script)) {
            if (line.text().startsWith("$ ")) {
                steps.add(new ScriptStep(line.number(), new ArrayList<>()));
            }
            if (!steps.isEmpty()) {
                steps.getLast().lines().add(line.text());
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

    /** The lines of this step with the result that two runs have in common. */
    List<String> withResult(Answer first, Answer second) {
        List<String> written = new ArrayList<>(
                lines.stream().filter(line -> line.matches("(\\$|as|keep) .*")).toList());
        written.add("exit " + first.exitCode());
        List<String> one = PipedOutput.lines(first.out());
        List<String> other = PipedOutput.lines(second.out());
        for (int at = 0; at < Math.min(one.size(), other.size()); at++) {
            written.add(("out " + PipedOutput.inCommon(one.get(at), other.get(at))).strip());
        }
        if (first.exitCode() != 0) {
            first.err().lines().limit(1).forEach(line -> written.add("err " + line));
        }
        lines.stream().filter(line -> line.isEmpty() || line.startsWith("#")).forEach(written::add);
        return written;
    }

    private Stream<String> values(String keyword) {
        return lines.stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words[0].equals(keyword))
                .map(words -> words.length == 1 ? "" : words[1]);
    }
}
