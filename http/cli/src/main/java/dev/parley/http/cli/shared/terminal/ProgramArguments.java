package dev.parley.http.cli.shared.terminal;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Refuses the words that a command would take away from the program that it runs. In {@code parley lock a ./purge --limit 100}, the option
 * may be meant for either of them, and a wrong guess can purge everything.
 */
public final class ProgramArguments {
    /** The label of a parameter that consists of a program and its arguments. */
    public static final String LABEL = "<program>";

    private ProgramArguments() {}

    /** Returns the error for the first option or {@code --} that the command has read after the program's name. */
    public static Optional<ParameterException> findTaken(ParseResult parsed) {
        CommandSpec command = parsed.commandSpec();
        List<String> words = parsed.originalArgs();
        boolean isSeparatorLate = words.contains("--")
                && words.size() - words.indexOf("--") - 1 < program(command).size();
        return parsed.matchedArgs().stream()
                .dropWhile(argument -> !isProgram(argument))
                .filter(ArgSpec::isOption)
                .findFirst()
                .map(option -> name((OptionSpec) option))
                .or(() -> isSeparatorLate ? Optional.of("--") : Optional.empty())
                .map(word -> refusal(command, word));
    }

    /** An option after the program's name may fail to parse because it is the program's, so its position is the error to report. */
    public static Optional<ParameterException> findTaken(ParameterException unparsed) {
        CommandSpec command = unparsed.getCommandLine().getCommandSpec();
        if (program(command).isEmpty() || unparsed instanceof UnmatchedArgumentException) {
            return Optional.empty();
        }
        return Optional.of(
                refusal(command, culprit(unparsed) instanceof OptionSpec option ? name(option) : "an option"));
    }

    private static @Nullable ArgSpec culprit(ParameterException unparsed) {
        return switch (unparsed) {
            case MissingParameterException missing ->
                missing.getMissing().stream().findFirst().orElse(null);
            case OverwrittenOptionException repeated -> repeated.getOverwritten();
            default -> unparsed.getArgSpec();
        };
    }

    /** The words of the program that have been parsed so far. */
    private static List<String> program(CommandSpec command) {
        return command.positionalParameters().stream()
                .filter(ProgramArguments::isProgram)
                .flatMap(argument -> argument.originalStringValues().stream())
                .toList();
    }

    private static boolean isProgram(ArgSpec argument) {
        return argument.isPositional() && argument.paramLabel().equals(LABEL);
    }

    private static String name(OptionSpec option) {
        return String.join("/", option.names());
    }

    private static ParameterException refusal(CommandSpec command, String word) {
        return new ParameterException(
                command.commandLine(),
                "the program was not run, because " + word
                        + " follows its name, and may be meant for the program or for " + command.qualifiedName()
                        + "; put Parley's options first, and -- before the program's name");
    }
}
