package dev.parley.http.cli.shared.terminal;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * A command that only groups subcommands. If it is run without one, it names them.
 *
 * <p>picocli reads a command's annotations as soon as it is given the command, and doing that for a whole group takes longer than a
 * request. A group therefore keeps its subcommands to itself until {@link #expand} is called.
 */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class CommandGroup extends BaseCommand implements Runnable {
    private final List<Object> subcommands = new ArrayList<>();

    /** See {@link #named}. */
    public record NamedCommand(String name, String description, BaseCommand command) {
        private CommandLine line() {
            var line = new CommandLine(command);
            line.getCommandSpec().name(name).usageMessage().description(description);
            return line;
        }
    }

    private CommandGroup() {}

    /** @param subcommands annotated commands, groups or results of {@link #named}, in the order in which the help lists them */
    public static CommandLine of(String name, String description, Object... subcommands) {
        return add(named(name, description, new CommandGroup()).line(), subcommands);
    }

    /** Appends subcommands to a result of {@link #of}, and returns it. */
    public static CommandLine add(CommandLine group, Object... subcommands) {
        group.<CommandGroup>getCommand().subcommands.addAll(List.of(subcommands));
        return group;
    }

    /** Sets the name and description of a command whose class implements several commands. */
    public static NamedCommand named(String name, String description, BaseCommand command) {
        return new NamedCommand(name, description, command);
    }

    /**
     * Gives picocli the subcommands of a group, at every depth. Other commands are returned unchanged.
     *
     * @param words the arguments after the group's name. If the first one names a subcommand, the others are left out.
     */
    public static CommandLine expand(CommandLine line, List<String> words) {
        if (line.getCommand() instanceof CommandGroup group) {
            List<Object> chosen = group.subcommands.stream()
                    .filter(subcommand -> !words.isEmpty() && hasName(subcommand, words.getFirst()))
                    .toList();
            List<String> rest = chosen.isEmpty() ? List.of() : words.subList(1, words.size());
            for (Object subcommand : chosen.isEmpty() ? group.subcommands : chosen) {
                line.addSubcommand(expand(lineOf(subcommand), rest));
            }
        }
        return line;
    }

    /** @param command anything that {@link #of} accepts as a subcommand */
    public static CommandLine lineOf(Object command) {
        if (command instanceof NamedCommand named) {
            return named.line();
        }
        return command instanceof CommandLine line ? line : new CommandLine(command);
    }

    /** A switch over the types would make the JVM generate a class at every start. */
    private static boolean hasName(Object command, String name) {
        if (command instanceof NamedCommand named) {
            return named.name().equals(name) || hasName(named.command(), name);
        }
        if (command instanceof CommandLine line) {
            return line.getCommandName().equals(name);
        }
        Command declared = command.getClass().getAnnotation(Command.class);
        return declared != null
                && (declared.name().equals(name) || List.of(declared.aliases()).contains(name));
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
