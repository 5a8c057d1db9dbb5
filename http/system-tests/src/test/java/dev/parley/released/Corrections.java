package dev.parley.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The list of the results in which today's build deliberately differs from a release. The head of corrections.txt describes its format.
 * This class uses only the JDK, so that checks outside this module can run its source file.
 */
record Corrections(List<Correction> all) {
    private static final Pattern ENTRY =
            Pattern.compile("(?:# .+\\n)+((?:in \\S+:\\d+(?:-\\d+)?\\n(?:- .+\\n)?(?:\\+(?: .*)?\\n)*)+)");
    private static final Pattern CHANGE =
            Pattern.compile("in (\\S+):(\\d+)(?:-(\\d+))?\\n(?:- (.+)\\n)?((?:\\+.*\\n)*)");

    /** @param number the line's position in the recording, from 1; lines that a correction adds share the number of the corrected line */
    record Line(int number, String text) {}

    /** @param fragment the text to replace in each of the lines, or empty to replace the lines themselves */
    record Correction(String recording, int first, int last, String fragment, List<String> replacement) {
        private List<Line> apply(List<Line> lines) {
            List<Line> corrected = new ArrayList<>();
            boolean applied = false;
            for (Line line : lines) {
                if (line.number() < first
                        || line.number() > last
                        || !line.text().contains(fragment)) {
                    corrected.add(line);
                    continue;
                }
                if (!fragment.isEmpty()) {
                    line.text()
                            .replace(fragment, String.join("\n", replacement))
                            .lines()
                            .forEach(text -> corrected.add(new Line(line.number(), text)));
                } else if (!applied) {
                    replacement.forEach(text -> corrected.add(new Line(first, text)));
                }
                applied = true;
            }
            if (!applied) {
                throw new IllegalArgumentException(
                        "the correction of " + recording + ":" + first + " matches nothing: " + fragment);
            }
            return corrected;
        }
    }

    /** Prints a corrected recording. The arguments are the paths of corrections.txt and of the recording. */
    public static void main(String[] arguments) {
        for (Line line : read(Path.of(arguments[0])).apply(Path.of(arguments[1]))) {
            System.out.writeBytes((line.text() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        System.out.flush();
    }

    static Corrections read(Path file) {
        return parse(text(file));
    }

    static Corrections parse(String text) {
        List<Correction> all = new ArrayList<>();
        for (String paragraph : text.split("\n{2,}")) {
            if (paragraph.lines().allMatch(line -> line.startsWith("#"))) {
                continue;
            }
            Matcher entry = ENTRY.matcher(paragraph.lines().collect(Collectors.joining("\n", "", "\n")));
            if (!entry.matches()) {
                throw new IllegalArgumentException("a correction needs a reason, and then its changes:\n" + paragraph);
            }
            for (Matcher change = CHANGE.matcher(entry.group(1)); change.find(); ) {
                int first = Integer.parseInt(change.group(2));
                all.add(new Correction(
                        change.group(1),
                        first,
                        change.group(3) == null ? first : Integer.parseInt(change.group(3)),
                        change.group(4) == null ? "" : change.group(4),
                        change.group(5)
                                .lines()
                                .map(line -> line.replaceFirst("\\+ ?", ""))
                                .toList()));
            }
        }
        return new Corrections(List.copyOf(all));
    }

    /** The name by which the list refers to a recording, which is its path below the folder {@code released}. */
    static String nameOf(Path recording) {
        return recording.toString().replaceFirst(".*/released/", "");
    }

    List<Line> apply(Path recording) {
        return apply(nameOf(recording), text(recording));
    }

    List<Line> apply(String name, String text) {
        List<Line> lines = new ArrayList<>();
        for (String line : text.lines().toList()) {
            lines.add(new Line(lines.size() + 1, line));
        }
        for (Correction correction : all) {
            if (correction.recording().equals(name)) {
                lines = correction.apply(lines);
            }
        }
        return lines;
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
