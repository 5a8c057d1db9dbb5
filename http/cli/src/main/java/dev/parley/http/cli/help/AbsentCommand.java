package dev.parley.http.cli.help;

import dev.parley.http.cli.shared.terminal.BaseCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Takes the place of a command that needs the server's libraries, which the client's jar does not contain. */
@Command(description = "Not in the client package. Use the full package or the image parley for this command.")
public final class AbsentCommand extends BaseCommand implements Runnable {
    @Unmatched
    List<String> ignored = new ArrayList<>();

    private AbsentCommand() {}

    /** Returns the command, or a stand-in if this is the client's jar and {@code src/build/ClientJar.java} has left the command out. */
    public static Object ifMissing(String name, Supplier<Object> command) {
        try {
            return command.get();
        } catch (NoClassDefFoundError missing) {
            if (AbsentCommand.class.getResource("/dev/parley/http/node/Node.class") != null) {
                throw missing;
            }
            var standIn = new CommandLine(new AbsentCommand());
            standIn.getCommandSpec().usageMessage().hidden(name.startsWith("train"));
            return standIn;
        }
    }

    @Override
    public void run() {
        throw new CommandFailure(
                ExitCode.USAGE,
                "the command " + spec.name()
                        + " is not in the client package; use the full package or the image parley for it");
    }
}
