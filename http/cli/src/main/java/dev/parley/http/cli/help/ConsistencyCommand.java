package dev.parley.http.cli.help;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Lists {@code parley consistency} in the help. The suite has a jar of its own, which the launcher starts in place of this one. */
@Command(
        name = "consistency",
        description = "Tests a cluster's guarantees under faults. Run parley consistency --help for its commands.")
public final class ConsistencyCommand extends BaseCommand implements Runnable {
    @Unmatched
    List<String> ignored = new ArrayList<>();

    @Override
    public void run() {
        throw new CommandFailure(
                ExitCode.USAGE,
                "the consistency suite is a program of its own; run it with the launcher parley of a checkout or a"
                        + " release's archive, with consistency as the first word");
    }
}
