package dev.parley.http.cli.shared.terminal;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Gives a command its terminal and its parsed command line. Like the options, both are injected after construction, so a constructor
 * or field initializer must not use them.
 */
public abstract class BaseCommand {
    @SuppressWarnings("NullAway.Init") // The command tree attaches the terminal before it runs a command.
    protected Terminal terminal;

    @Spec
    protected CommandSpec spec;

    public final void attach(Terminal terminal) {
        this.terminal = terminal;
    }

    protected final boolean hasOption(String name) {
        return spec.commandLine().getParseResult().hasMatchedOption(name);
    }

    /** Whether the positional argument was given, even as an empty string. */
    protected final boolean hasArgument(int position) {
        return spec.commandLine().getParseResult().hasMatchedPositional(position);
    }

    /** An error that exits with {@link ExitCode#USAGE} and refers to the help of this command. */
    protected final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
