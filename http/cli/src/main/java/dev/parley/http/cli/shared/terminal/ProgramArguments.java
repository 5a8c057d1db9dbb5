package dev.parley.http.cli.shared.terminal;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Finds the words that a command takes away from the program that it runs. In {@code parley lock a ./purge --limit 100}, the option belongs
 * to {@code parley}. Scripts may rely on that, so it gets a warning instead of a new meaning. A help flag is refused,
 * because the command would report success without having run the program. So are {@code --env} and {@code --instance}, which many
 * programs have too, and which no script can rely on in that position.
 */
public final class ProgramArguments {
    /** The label of a parameter that consists of a program and its arguments. */
    public static final String LABEL = "<program>";

    private ProgramArguments() {}

    /** @throws ParameterException if a refused option follows the program's name */
    public static List<String> warnings(ParseResult command) {
        List<String> program = List.of();
        List<String> taken = new ArrayList<>();
        for (ArgSpec argument : command.matchedArgs()) {
            if (argument instanceof OptionSpec option) {
                if (!program.isEmpty()) {
                    taken.add(takenName(command, option));
                }
            } else if (argument.paramLabel().equals(LABEL)) {
                program = argument.originalStringValues();
            }
        }
        List<String> words = command.originalArgs();
        if (words.contains("--") && words.size() - words.indexOf("--") - 1 < program.size()) {
            taken.add("--");
        }
        return taken.stream().distinct().map(word -> sentence(command, word)).toList();
    }

    private static String takenName(ParseResult command, OptionSpec option) {
        String name = String.join("/", option.names());
        if (option.usageHelp() || name.equals("--env") || name.equals("--instance")) {
            throw new ParameterException(
                    command.commandSpec().commandLine(), "the program was not run, because " + sentence(command, name));
        }
        return name;
    }

    private static String sentence(ParseResult command, String word) {
        return word + " is read by " + command.commandSpec().qualifiedName()
                + " and does not reach the program; put -- before the program's name to pass it on";
    }
}
