package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.CommandTree;
import dev.parley.http.cli.shared.terminal.StandardOutput;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Generates {@code docs/reference/commands.md} from the commands' help. {@code -Dreference.write=true} updates the page. */
class CommandsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/commands.md");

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

                This page shows the help of every `parley` command, as `parley <command> --help` prints it. It is generated from the program.

                A command that has waited two seconds for a node says on standard error what it is waiting for. It does so only if standard error is a
                terminal, so the output that a script reads does not depend on timing.

                If a node returns an [error](errors.md), the command prints the cause, whether a write took effect, and the HTTP status. The wording can
                change, so scripts should use the exit code, or `--json`, which prints the error with its `type` and `outcome` on standard error.
                """);
        append(new CommandTree(terminal).line(), page);

        if (Boolean.getBoolean("reference.write")) {
            Files.writeString(PAGE, page);
        }
        assertTrue(
                page.toString().equals(Files.readString(PAGE)),
                "commands.md is out of date; run this test with -Dreference.write=true");
    }

    private static void append(CommandLine command, StringBuilder page) {
        String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF)
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n"));
        page.append("\n## %s\n\n```text\n%s\n```\n"
                .formatted(command.getCommandSpec().qualifiedName(), help));
        command.getSubcommands().values().stream()
                .distinct() // a command is listed once for each of its aliases
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .forEach(subcommand -> append(subcommand, page));
    }
}
