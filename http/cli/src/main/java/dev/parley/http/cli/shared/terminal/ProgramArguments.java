package dev.parley.http.cli.shared.terminal;

import java.util.ArrayList;
import java.util.Collections;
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
        List<OptionSpec> earlier = new ArrayList<>();
        for (ArgSpec argument : command.matchedArgs()) {
            if (argument instanceof OptionSpec option) {
                if (!program.isEmpty()) {
                    taken.add(takenName(command, option, Collections.frequency(earlier, option)));
                }
                earlier.add(option);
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

    /** @param occurrence how often the option has occurred before */
    private static String takenName(ParseResult command, OptionSpec option, int occurrence) {
        List<String> names = List.of(option.names());
        boolean hasAliases = !Aliases.shownNames(option).equals(names);
        String name = hasAliases ? typedName(command, names, occurrence) : String.join("/", names);
        if (option.usageHelp() || (hasAliases && name.equals(Aliases.nameOf(option)))) {
            throw new ParameterException(
                    command.commandSpec().commandLine(), "the program was not run, because " + sentence(command, name));
        }
        return name;
    }

    /** picocli does not record which name was typed, but it never takes the name of an option as a value. */
    private static String typedName(ParseResult command, List<String> names, int occurrence) {
        return command.originalArgs().stream()
                .map(word -> word.replaceFirst("(?s)=.*", ""))
                .filter(names::contains)
                .skip(occurrence)
                .findFirst()
                .orElse(names.getFirst());
    }

    private static String sentence(ParseResult command, String word) {
        return word + " is read by " + command.commandSpec().qualifiedName()
                + " and does not reach the program; put -- before the program's name to pass it on";
    }
}
