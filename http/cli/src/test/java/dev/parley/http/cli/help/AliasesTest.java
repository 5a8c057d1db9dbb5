package dev.parley.http.cli.help;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.parley.http.cli.Main;
import dev.parley.http.cli.fixture.CommandRun;
import dev.parley.http.cli.fixture.ProtectedNode;
import dev.parley.http.cli.shared.terminal.Aliases;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ProgramArguments;
import dev.parley.http.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The released names of commands and options do the same as the names that have replaced them. */
final class AliasesTest {
    private static final CommandLine ROOT = Main.commandLine();

    static Stream<CommandLine> commandsFrom(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().distinct().flatMap(AliasesTest::commandsFrom));
    }

    @Test
    void everyAliasIsTheSameCommandOrOptionAsItsName() {
        Set<Aliases.Alias> unused = new HashSet<>(Aliases.ALL);
        unused.removeIf(alias -> alias.kind() == Aliases.Kind.FOLDER_LEVEL);
        for (CommandSpec command :
                commandsFrom(ROOT).map(CommandLine::getCommandSpec).toList()) {
            for (Aliases.Alias alias : Aliases.ALL) {
                Map<String, ?> declared =
                        alias.kind() == Aliases.Kind.OPTION ? command.optionsMap() : command.subcommands();
                if (declared.containsKey(alias.word())) {
                    assertSame(declared.get(alias.word()), declared.get(alias.name()), command.qualifiedName());
                    unused.remove(alias);
                }
            }
        }
        assertEquals(Set.of(), unused);
    }

    @Test
    void aliasesAndNamesGiveTheSameOutput(@TempDir Path directory) throws IOException {
        Path files = directory.resolve("files");
        Files.writeString(Files.createDirectories(files.resolve("cart/eu")).resolve("cart.yml"), "pool: 3");
        try (var node = new ProtectedNode(directory)) {
            Map.of(
                            "config get --app orders --profile prod --client web-1",
                            "config get --service orders --env prod --instance web-1",
                            "config history --app orders --profiles prod",
                            "config history --service orders --env prod",
                            "config plan " + files + " --folders app/profile",
                            "config plan " + files + " --folders service/env",
                            "app list",
                            "service list")
                    .forEach((aliases, names) -> {
                        CommandRun released = node.run("admin", aliases);
                        CommandRun current = node.run("admin", names);
                        assertEquals(released.exitCode(), current.exitCode(), names);
                        assertFalse(current.outputSoFar().isEmpty(), current::errors);
                        assertEquals(released.outputSoFar(), current.outputSoFar(), names);
                    });
        }
    }

    @Test
    void servicesAreListedWithTheEnvironmentsThatTheUserMayRead(@TempDir Path directory) throws IOException {
        try (var node = new ProtectedNode(directory)) {
            node.output("admin", "config unprotect --env prod");
            for (String path : List.of("orders/eu/a", "orders/_base/a", "cart/_base/a", "application/eu/b", "db/c")) {
                node.output("admin", "config set " + path + " 1");
            }
            node.addLimitedUser("european", "read config orders/eu/*");

            assertEquals("cart\norders  eu,prod", node.output("admin", "service list"));
            assertTrue(node.output("admin", "service ls --json").contains("\"applications\":["));
            CommandRun limited = node.run("european", "service list");
            assertEquals("orders  eu\n", limited.output());
            assertTrue(limited.errors().contains("that you may read"), limited.errors());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "program --env A=1",
                "program --env=A",
                "--env a,b program --env c",
                "--profile a,b program --env c --profile d",
                "program --instance 2"
            })
    void runDoesNotTakeAProgramsOwnOption(String words) {
        try (var server = TestServer.start()) {
            new CommandRun(server.port(), "run orders " + words, new byte[0])
                    .assertFails(ExitCode.USAGE, "the program was not run");
        }
    }

    @Test
    void runStillTakesAReleasedOptionAfterTheProgramWithAWarning() {
        assertEquals(List.of(), warnings("run orders --env a --instance b -- program --env c"));
        assertEquals(List.of(), warnings("run orders --env a --instance b server"));
        assertEquals(List.of("--profile", "--client"), warnings("run orders --env a,b server --profile c --client=d"));
    }

    private static List<String> warnings(String line) {
        return ProgramArguments.warnings(ROOT.parseArgs(line.split(" ")).subcommand()).stream()
                .map(warning -> warning.replaceFirst(" .*", ""))
                .toList();
    }

    @Test
    void theParsersMessagesUseTheNames() {
        new CommandRun(Map.of(), "config get --env", new byte[0]).assertFails(ExitCode.USAGE, "option '--env'");
    }

    @Test
    void shellsCompleteNamesAndAliases() {
        String bash = new CommandRun(Map.of(), "completion bash", new byte[0]).output();
        for (String part : List.of("_picocli_parley_service_new", "_picocli_parley_app_new", "'--env' '--profile'")) {
            assertTrue(bash.contains(part), part);
        }
        String fish = new CommandRun(Map.of(), "completion fish", new byte[0]).output();
        for (String part : List.of("-a service ", "__fish_seen_subcommand_from service app", "-l env -l profile")) {
            assertTrue(fish.contains(part), part);
        }
    }
}
