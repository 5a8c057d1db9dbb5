package dev.parley.http.cli.shared.terminal;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Refuses what a command would take as if an option were not there. A shell makes an empty text of a variable that is not set, and a script
 * may have -1 for a revision that it did not find. Then a key would live for ever, a refusal count as consent, and a write have no condition.
 */
public final class GivenOptions {
    /** Options for which no text and an empty one mean the same. */
    private static final Set<String> MAY_BE_EMPTY =
            Set.of("--endpoint", "--prefix", "--author", "--comment", "--content-type");

    /** Labels of arguments that are revisions. */
    private static final Set<String> REVISIONS = Set.of("<revision>", "<from>", "<to>");

    private GivenOptions() {}

    /** @throws ParameterException that names the first one */
    public static void require(ParseResult command) {
        for (ArgSpec argument : command.matchedArgs()) {
            for (String given : argument.originalStringValues()) {
                problem(argument, OneLine.trimmed(given)).ifPresent(problem -> {
                    throw new ParameterException(command.commandSpec().commandLine(), problem);
                });
            }
        }
    }

    private static Optional<String> problem(ArgSpec argument, String given) {
        if (REVISIONS.contains(argument.paramLabel()) && given.startsWith("-")) {
            return Optional.of(name(argument) + " must be 0 or more, but was " + given);
        }
        Class<?> type = argument.typeInfo().getType();
        boolean isText = type == String.class || type == Path.class;
        return argument instanceof OptionSpec option
                        && isText
                        && given.isEmpty()
                        && !MAY_BE_EMPTY.contains(option.longestName())
                ? Optional.of(option.longestName() + " must not be empty; specify a value or omit the flag")
                : Optional.empty();
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
