package dev.parley.http.cli;

import dev.parley.http.cli.cert.CertFailure;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.FileFailure;
import dev.parley.http.cli.shared.terminal.OutputLost;
import dev.parley.http.cli.shared.terminal.StreamKind;
import dev.parley.http.cli.shared.terminal.Terminal;
import dev.parley.http.node.config.ConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Arrays;

/** Turns the way a command ended into a message and an exit code. */
final class CommandExit {
    private CommandExit() {}

    /** The exit code of a command that ended with this one, once what it printed is known to have arrived. */
    static int ended(Terminal terminal, int exitCode) {
        terminal.out().flush();
        return terminal.bytesOut()
                .failure()
                .map(lost -> lost(terminal, lost, exitCode))
                .orElse(exitCode);
    }

    /** A reader that has ended, as {@code head} does, has what it wanted; all else is worth a sentence. */
    private static int lost(Terminal terminal, IOException failure, int exitCode) {
        if (terminal.bytesOut().kind() == StreamKind.PIPE) {
            return ExitCode.PIPE_CLOSED;
        }
        terminal.err().println("parley: cannot write to standard output: " + FileFailure.sentence(failure));
        return exitCode == ExitCode.OK ? ExitCode.OUTPUT_LOST : exitCode;
    }

    /** Says what went wrong. @return the exit code */
    static int failed(Terminal terminal, Exception failure, boolean isJson) {
        return switch (failure) {
            case CommandFailure expected -> tell(terminal, expected, isJson);
            case ConfigException wrong ->
                tell(terminal, new CommandFailure(ExitCode.USAGE, String.valueOf(wrong.getMessage())), isJson);
            case InvalidPathException path ->
                tell(terminal, new CommandFailure(ExitCode.USAGE, unusable(path)), isJson);
            case CertFailure refused ->
                tell(terminal, new CommandFailure(ExitCode.FAILED, String.valueOf(refused.getMessage())), isJson);
            // Said when the command has ended, as for one that has nothing more to print.
            case OutputLost lost -> ExitCode.OK;
            default -> tell(terminal, new CommandFailure(ExitCode.INTERNAL, fault(failure)), isJson);
        };
    }

    private static int tell(Terminal terminal, CommandFailure failure, boolean isJson) {
        failure.printTo(terminal, isJson);
        return failure.exitCode();
    }

    /**
     * Where it happened, for whoever mends it. Only the message of a failed disk is for everybody: others can hold what was given to the
     * program, also a secret.
     */
    private static String fault(Exception failure) {
        if (failure instanceof UncheckedIOException disk && disk.getCause() != null) {
            return FileFailure.sentence(disk.getCause());
        }
        String place = Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.parley."))
                .findFirst()
                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
        return "internal error, which is a bug in Parley: " + failure.getClass().getSimpleName() + place;
    }

    static String unusable(InvalidPathException path) {
        return "the file name " + path.getInput() + " cannot be encoded in the current locale; set LC_ALL=C.UTF-8";
    }
}
