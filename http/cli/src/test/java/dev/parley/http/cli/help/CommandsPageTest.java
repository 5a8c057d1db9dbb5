package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.CommandTree;
import dev.parley.http.cli.shared.terminal.CommandGroup;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Generates {@code docs/reference/commands.md} from the commands' help. {@code -Dreference.write=true} updates the page. */
class CommandsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/commands.md");

    /** An option that this many commands share is described once. */
    private static final int COMMON_MIN = 8;

    /** An option that this many commands share is not even named below each of them. */
    private static final int UNIVERSAL_MIN = 100;

    @Test
    void thePageIsCurrent() throws IOException {
        var output = new ByteArrayOutputStream();
        Terminal terminal = Terminal.of(
                InputStream.nullInputStream(),
                StreamKind.OTHER,
                new StandardOutput(output, StreamKind.OTHER),
                output,
                Map.of());
        StringBuilder page = new StringBuilder("""
                # Commands

                This page shows the help of every `parley` command, as `parley <command> --help` prints it, but describes the
                [common options](#common-options) only once. It is generated from the program.

                A command that has waited two seconds for a node says on standard error what it is waiting for. It does so only if standard error is a
                terminal, so the output that a script reads does not depend on timing.

                If a node returns an [error](errors.md), the command prints the cause, whether a write took effect, and the HTTP status. The wording can
                change, so scripts should use the exit code, or `--json`, which prints the error with its `type` and `outcome` on standard error.
                """);
        List<CommandLine> commands = shownFrom(new CommandTree(terminal).line()).toList();
        Map<String, List<CommandLine>> common = commonOptions(commands);
        appendCommonOptions(commands, common, page);
        commands.forEach(command -> append(command, common, page));

        if (Boolean.getBoolean("reference.write")) {
            Files.writeString(PAGE, page);
        }
        assertTrue(
                page.toString().equals(Files.readString(PAGE)),
                "commands.md is out of date; run this test with -Dreference.write=true");
    }

    private static Stream<CommandLine> shownFrom(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream()
                        .distinct() // a command is listed once for each of its aliases
                        .filter(below -> !below.getCommandSpec().usageMessage().hidden())
                        .flatMap(CommandsPageTest::shownFrom));
    }

    /** An option's row in the table of common options. Options are the same if their rows are. */
    private static String row(OptionSpec option) {
        String names = Stream.of(option.names()).collect(Collectors.joining("`, `", "`", ""));
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        String meaning =
                String.join(" ", option.description()).replace("%%", "%") + (option.required() ? " Required." : "");
        return "| " + names + value + "` | " + meaning.replaceAll("[*<|]", "\\\\$0") + " |";
    }

    /** The rows of the common options with their commands, the most frequent first. A name gets at most one row. */
    private static Map<String, List<CommandLine>> commonOptions(List<CommandLine> commands) {
        Map<String, List<CommandLine>> users = new TreeMap<>();
        for (CommandLine command : commands) {
            command.getCommandSpec().options().stream()
                    .filter(option -> !option.hidden())
                    .forEach(option -> users.computeIfAbsent(row(option), absent -> new ArrayList<>())
                            .add(command));
        }
        Set<String> names = new HashSet<>();
        Map<String, List<CommandLine>> common = new LinkedHashMap<>();
        users.entrySet().stream()
                .filter(option -> option.getValue().size() >= COMMON_MIN)
                .sorted(Comparator.comparingInt(option -> -option.getValue().size()))
                .forEachOrdered(option -> {
                    if (names.add(nameIn(option.getKey()))) {
                        common.put(option.getKey(), option.getValue());
                    }
                });
        return common;
    }

    private static String nameIn(String row) {
        return row.replaceFirst(".*?`(--[\\w-]+).*", "$1");
    }

    private static void appendCommonOptions(
            List<CommandLine> commands, Map<String, List<CommandLine>> common, StringBuilder page) {
        page.append("\n## Common options\n\n| option | meaning |\n| --- | --- |\n");
        common.keySet().forEach(row -> page.append(row).append('\n'));
        Map<String, List<String>> namesByExceptions = new LinkedHashMap<>();
        common.forEach((row, users) -> {
            if (users.size() >= UNIVERSAL_MIN) {
                String exceptions = commands.stream()
                        .filter(command ->
                                !(command.getCommand() instanceof CommandGroup) && command.getParent() != null)
                        .filter(command -> command.getCommandSpec().findOption(nameIn(row)) == null)
                        .map(command ->
                                "`" + command.getCommandSpec().qualifiedName().replace("parley ", "") + "`")
                        .collect(Collectors.joining(", "));
                namesByExceptions
                        .computeIfAbsent(exceptions, absent -> new ArrayList<>())
                        .add("`" + nameIn(row) + "`");
            }
        });
        page.append('\n');
        namesByExceptions.forEach((exceptions, names) -> page.append("- Every command takes ")
                .append(String.join(" and ", names))
                .append(exceptions.isEmpty() ? "" : ", except " + exceptions)
                .append(".\n"));
        page.append("- The other common options are named below each command that takes them.\n");
    }

    private static void append(CommandLine command, Map<String, List<CommandLine>> common, StringBuilder page) {
        CommandSpec spec = command.getCommandSpec();
        // The synopsis would lose its [OPTIONS] together with the last option.
        CommandLine.Help whole = command.getHelp();
        String synopsis = whole.synopsis(whole.synopsisHeadingLength());
        var sections = new HashMap<>(spec.usageMessage().sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_SYNOPSIS, help -> synopsis);
        spec.usageMessage().sectionMap(sections);
        List<String> named = new ArrayList<>();
        for (OptionSpec option : List.copyOf(spec.options())) {
            List<CommandLine> users = common.get(row(option));
            if (users != null) {
                spec.remove(option);
                if (users.size() < UNIVERSAL_MIN) {
                    named.add("`" + option.longestName() + "`");
                }
            }
        }
        String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        page.append("\n## %s\n\n```text\n%s\n```\n".formatted(spec.qualifiedName(), help));
        if (!named.isEmpty()) {
            page.append("\n[Common options](#common-options): ")
                    .append(String.join(", ", named))
                    .append('\n');
        }
    }
}
