package dev.parley.http.cli.shared.terminal;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** A command that only groups subcommands. If it is run without one, it names them. */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class CommandGroup extends BaseCommand implements Runnable {
    private CommandGroup() {}

    /** @param subcommands annotated commands or {@link CommandLine}s, in the order in which the help lists them */
    public static CommandLine of(String name, String description, Object... subcommands) {
        CommandLine group = named(name, description, new CommandGroup());
        for (Object subcommand : subcommands) {
            group.addSubcommand(subcommand);
        }
        return group;
    }

    /** Sets the name and description of a command whose class implements several commands. */
    public static CommandLine named(String name, String description, BaseCommand command) {
        var line = new CommandLine(command);
        line.getCommandSpec().name(name).usageMessage().description(description);
        return line;
    }

    @Override
    public void run() {
        List<String> names = spec.subcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
        String allButLast = String.join(", ", names.subList(0, names.size() - 1));
        throw usageError(
                "missing subcommand; expected " + (allButLast.isEmpty() ? "" : allButLast + " or ") + names.getLast());
    }
}
