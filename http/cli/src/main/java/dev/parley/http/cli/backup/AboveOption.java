package dev.parley.http.cli.backup;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.store.backup.RevisionFloor;
import picocli.CommandLine.Option;

/** The flag {@code --above} of {@code restore} and {@code recover}. */
public final class AboveOption {

    @Option(
            names = "--above",
            paramLabel = "<revision>",
            description = "The highest revision or fencing token that a client may have seen. New revisions"
                    + " start above this number, even if this machine's clock is wrong.")
    long above;

    public RevisionFloor floor(NodeEnvironment environment) {
        try {
            return new RevisionFloor(above, environment.epochMillis().getAsLong());
        } catch (IllegalArgumentException outOfRange) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(outOfRange.getMessage()));
        }
    }
}
