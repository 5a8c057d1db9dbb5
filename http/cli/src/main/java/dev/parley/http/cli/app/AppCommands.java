package dev.parley.http.cli.app;

import dev.parley.http.cli.shared.terminal.CommandGroup;
import picocli.CommandLine;

/** The subcommands of {@code parley service}. */
public final class AppCommands {
    private AppCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "service",
                "Lists, sets up, renames and deletes services.",
                new ListServicesCommand(),
                new NewAppCommand(),
                new DeclareAppCommand(),
                new RenameAppCommand(),
                new DeleteAppCommand());
    }
}
