package dev.parley.http.cli.help;

import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Finds a word such as {@code -http-addr}, in which picocli would read {@code -h} or {@code -V} and ignore the rest. The command would then
 * print its help and report success without having run.
 */
public final class FalseHelpFlag {
    private FalseHelpFlag() {}

    /** Returns the error for the first such word. */
    public static Optional<ParameterException> find(CommandLine root, List<String> words) {
        CommandLine command = root;
        for (String word : words) {
            if (word.equals("--")) {
                break;
            }
            // Users of Go's programs, such as Consul, ask for help with this word.
            if (word.startsWith("-") && !word.equals("-help") && isFalseHelp(command.getCommandSpec(), word)) {
                return Optional.of(new UnmatchedArgumentException(command, List.of(word)));
            }
            command = command.getSubcommands().getOrDefault(word, command);
        }
        return Optional.empty();
    }

    private static boolean isFalseHelp(CommandSpec command, String word) {
        boolean hasHelp = false;
        for (int at = 1; at < word.length() && word.charAt(at) != '='; at++) {
            OptionSpec option = command.posixOptionsMap().get(word.charAt(at));
            if (option == null) {
                return hasHelp;
            }
            if (option.arity().max() > 0) {
                return hasHelp && !accepts(option, word.substring(at + 1).replaceFirst("^=", ""));
            }
            hasHelp = hasHelp || option.usageHelp() || option.versionHelp();
        }
        return false;
    }

    /** @param value empty if the value is the next word */
    private static boolean accepts(OptionSpec option, String value) {
        Iterable<String> candidates = option.completionCandidates();
        return value.isEmpty()
                || candidates == null
                || StreamSupport.stream(candidates.spliterator(), false).anyMatch(value::equalsIgnoreCase);
    }
}
