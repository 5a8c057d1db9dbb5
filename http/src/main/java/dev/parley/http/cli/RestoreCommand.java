package dev.parley.http.cli;

import dev.parley.http.cli.client.Endpoint;
import dev.parley.http.cli.console.CommandFailure;
import dev.parley.http.cli.console.ExitCode;
import dev.parley.http.cli.console.KeyFile;
import dev.parley.http.cli.console.Terminal;
import dev.parley.http.cli.output.PrintingCommand;
import dev.parley.http.cli.output.ProgressLine;
import dev.parley.http.node.directory.OfflineMaintenance;
import dev.parley.http.node.runtime.NodeEnvironment;
import dev.parley.http.node.runtime.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley restore}: a backup becomes the data of the first node of a new cluster. */
@Command(
        name = "restore",
        description =
                "Makes a backup the data directory of the first node of a new cluster. Verifies it before anything"
                        + " is written.")
final class RestoreCommand extends PrintingCommand {
    /** It is verified before and after the directory is made, and then copied. */
    private static final int TIMES_READ = 3;

    @Parameters(paramLabel = "<archive>")
    Path archive = Path.of("");

    @Option(names = "--data", paramLabel = "<directory>", required = true, description = "Empty, or not there.")
    Path data = Path.of("");

    @Option(
            names = "--cluster.id",
            paramLabel = "<name>",
            description = "Of the new cluster. Without it one is made up from the old.")
    String cluster = "";

    @Mixin
    KeyFile key = new KeyFile();

    RestoreCommand(Terminal terminal) {
        super(terminal);
    }

    private OfflineMaintenance.Restored restored(Optional<String> name) {
        try (var progress = new ProgressLine(terminal)) {
            progress.reading("restoring", TIMES_READ * archive.toFile().length());
            return new OfflineMaintenance(NodeEnvironment.real()).restore(key.of(archive), data, name);
        }
    }

    @Override
    public void run() {
        Optional<String> name = cluster.isEmpty() ? Optional.empty() : Optional.of(cluster);
        if (name.isPresent() && !cluster.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,127}")) {
            throw new CommandFailure(ExitCode.USAGE, "--cluster.id must be a name, was " + cluster);
        }
        if (!Files.exists(archive)) {
            throw new CommandFailure(ExitCode.FAILED, "there is no " + archive);
        }
        try {
            var restored = restored(name);
            print(
                    Endpoint.JSON
                            .createObjectNode()
                            .put("data", data.toString())
                            .put("cluster", restored.cluster())
                            .put("revision", restored.revision()),
                    "restored revision "
                            + restored.contents().tables().position().revision() + " of cluster "
                            + restored.contents().cluster() + " into " + data + System.lineSeparator() + "cluster "
                            + restored.cluster() + " begins at revision " + restored.revision()
                            + "; start this node first, then empty ones");
        } catch (StartFailure failure) {
            throw new CommandFailure(ExitCode.FAILED, failure.getMessage());
        }
    }
}
