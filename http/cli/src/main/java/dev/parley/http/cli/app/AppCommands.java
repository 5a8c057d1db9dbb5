package dev.parley.http.cli.app;

import dev.parley.http.cli.shared.terminal.CommandGroup;
import picocli.CommandLine;

/** The subcommands of {@code parley app}. */
public final class AppCommands {
    private AppCommands() {}

    public static CommandLine line() {
        return CommandGroup.of(
                "app",
                "Sets up, renames and deletes applications.",
                new NewAppCommand(),
                new RenameAppCommand(),
                new DeleteAppCommand());
    }
}
