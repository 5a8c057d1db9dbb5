package dev.parley.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the manual, as the commands in its {@code ```console} blocks and the output printed below them.
 *
 * @param name the file, from the root of the repository
 */
record ManualPage(String name, List<Step> steps) {
    private static final Path ROOT = Path.of("../..");

    private static final String ANYTHING = "…";

    private static final Pattern MARK = Pattern.compile("<!-- console: (.*) -->");

    /**
     * These lines mark a block that needs what a test of this module does not have, such as Docker or the consistency
     * tests. The script {@code .ci/trials/first-hour/try} runs the blocks that need the real launcher.
     */
    private static final Set<String> NOT_RUN = Set.of("<!-- console: not run -->", "<!-- console: real launcher -->");

    private static final Predicate<String> STARTS_NODES =
            Pattern.compile("\\$ (.* )?\\./parley (dev|cluster)\\b.*&").asMatchPredicate();

    private static final int NODES_OF_A_CLUSTER = 3;

    /** What a terminal shows when the user interrupts a command that would go on. */
    private static final String INTERRUPT = "^C";

    /**
     * @param line where the command stands in the file, from 1
     * @param expected the printed output; {@code …} stands for any text, on a line of its own for any lines
     * @param interrupted whether the command runs until the expected output has come, and is then ended
     */
    record Step(int line, ManualSetup setup, String command, List<String> expected, boolean interrupted) {
        /** Whether the user gives something time to happen, and so looks again when it has not. */
        boolean isPatient() {
            return command.startsWith("sleep ");
        }

        boolean isInBackground() {
            return command.endsWith("&");
        }

        boolean matches(List<String> output) {
            return pattern(expected).matcher(text(output)).matches();
        }

        /** The first line of the file whose text did not come. */
        int firstDifference(List<String> output) {
            int matching = 0;
            while (matching < expected.size()
                    && pattern(expected.subList(0, matching + 1))
                            .matcher(text(output))
                            .lookingAt()) {
                matching++;
            }
            int lines = (int) command.lines().count();
            return line + lines + Math.min(matching, expected.size() - 1);
        }

        private static String text(List<String> lines) {
            return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        }

        private static Pattern pattern(List<String> lines) {
            return Pattern.compile(lines.stream().map(Step::pattern).collect(Collectors.joining()));
        }

        private static String pattern(String line) {
            if (line.equals(ANYTHING)) {
                return "(?:.*\n)*";
            }
            return Arrays.stream(line.split(ANYTHING, -1)).map(Pattern::quote).collect(Collectors.joining(".*")) + "\n";
        }
    }

    /** How many programs the page starts; that takes most of its time. {@code roll} is the manual's rolling restart. */
    long programs() {
        return steps.stream()
                .mapToLong(step -> step.command().contains("./parley cluster")
                                || step.command().startsWith("roll ")
                        ? NODES_OF_A_CLUSTER
                        : step.command().contains("./parley") ? 1 : 0)
                .sum();
    }

    /** All pages that have an example, in the order of their names. */
    static List<ManualPage> all() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(Stream.of(ROOT.resolve("README.md")), docs.sorted())
                    .filter(file -> file.toString().endsWith(".md"))
                    .map(ManualPage::read)
                    .filter(page -> !page.steps().isEmpty())
                    .toList();
        }
    }

    private static ManualPage read(Path file) {
        try {
            return new ManualPage(ROOT.relativize(file).toString(), steps(Files.readAllLines(file)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static List<Step> steps(List<String> page) {
        ManualSetup usual = page.stream().anyMatch(STARTS_NODES) ? ManualSetup.NO_NODE : ManualSetup.ONE_NODE;
        List<Step> steps = new ArrayList<>();
        for (int line = 0; line < page.size(); line++) {
            String above = page.get(Math.max(0, line - 1));
            Matcher mark = MARK.matcher(above);
            if (page.get(line).equals("```console") && !NOT_RUN.contains(above)) {
                ManualSetup setup = mark.matches() ? ManualSetup.named(mark.group(1)) : usual;
                int end = line + page.subList(line, page.size()).indexOf("```");
                addBlock(page.subList(0, end), line + 1, setup, steps);
                line = end;
            }
        }
        return steps;
    }

    private static void addBlock(List<String> page, int from, ManualSetup setup, List<Step> steps) {
        int at = from;
        while (at < page.size()) {
            int began = at;
            String command = page.get(at++).replaceFirst("^\\$ ", "");
            while (isUnfinished(command)) {
                command += "\n" + page.get(at++);
            }
            List<String> expected = new ArrayList<>();
            while (at < page.size() && !page.get(at).startsWith("$ ")) {
                expected.add(page.get(at++));
            }
            boolean interrupted = expected.removeIf(INTERRUPT::equals);
            steps.add(new Step(began + 1, setup, command, withoutEmptyEnd(expected), interrupted));
        }
    }

    /** A command goes on in the next line after a backslash, after a pipe, and inside single quotes or a here-document. */
    private static boolean isUnfinished(String command) {
        return command.endsWith("\\")
                || command.endsWith("|")
                || (command.contains("<<'EOF'") && !command.endsWith("\nEOF"))
                || command.chars().filter(character -> character == '\'').count() % 2 == 1;
    }

    static List<String> withoutEmptyEnd(List<String> lines) {
        int size = lines.size();
        while (size > 0 && lines.get(size - 1).isEmpty()) {
            size--;
        }
        return List.copyOf(lines.subList(0, size));
    }
}
