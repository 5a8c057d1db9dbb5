package dev.parley.http.cli.shared.terminal;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Finds the words that a command takes away from the program that it runs. In {@code parley lock a ./purge --limit 100}, the option belongs
 * to {@code parley}. Scripts may rely on that, so it gets a warning instead of a new meaning.
 */
public final class ProgramArguments {
    /** The label of a parameter that consists of a program and its arguments. */
    private static final String LABEL = "<program>";

    private ProgramArguments() {}

    public static List<String> warnings(ParseResult command) {
        List<String> program = List.of();
        List<String> taken = new ArrayList<>();
        for (ArgSpec argument : command.matchedArgs()) {
            if (argument instanceof OptionSpec option) {
                if (!program.isEmpty()) {
                    taken.add(String.join("/", option.names()));
                }
            } else if (argument.paramLabel().equals(LABEL)) {
                program = argument.originalStringValues();
            }
        }
        List<String> words = command.originalArgs();
        if (words.contains("--") && words.size() - words.indexOf("--") - 1 < program.size()) {
            taken.add("--");
        }
        return taken.stream()
                .distinct()
                .map(word -> word + " is read by " + command.commandSpec().qualifiedName()
                        + " and does not reach the program; put -- before the program's name to pass it on")
                .toList();
    }
}
