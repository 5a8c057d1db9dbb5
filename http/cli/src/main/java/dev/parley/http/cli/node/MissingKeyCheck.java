package dev.parley.http.cli.node;

import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.http.cli.shared.terminal.ShellWords;
import dev.parley.http.node.directory.NeededKeys;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.StoreFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Keeps {@code parley dev} and {@code parley cluster} from creating a new key for data whose secrets need the old one. */
final class MissingKeyCheck {
    private MissingKeyCheck() {}

    /**
     * @param data the directory of the key file
     * @param nodes the data directories of the nodes that will use the key
     * @throws CommandFailure if the key file is missing although a node has secrets
     */
    static void run(Path data, List<Path> nodes) {
        Path file = data.resolve(ClusterLayout.KEY_FILE);
        if (!Files.exists(file)) {
            nodes.forEach(node -> requireNoSecrets(node, file));
        }
    }

    private static void requireNoSecrets(Path node, Path file) {
        Set<String> needed;
        try {
            needed = NeededKeys.in(node);
        } catch (StartFailure unusable) {
            throw new CommandFailure(ExitCode.FAILED, String.valueOf(unusable.getMessage()));
        } catch (StoreFailure damaged) {
            return; // The node refuses these tables itself, or replaces them with those of another node.
        }
        if (!needed.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "the secrets in " + node + " need the key " + String.join(" and ", needed) + ", but " + file
                            + " does not exist; copy the original cluster's key file there. To start with unreadable"
                            + " secrets instead, create a new key: (umask 077; openssl rand -base64 32 > "
                            + ShellWords.quote(file.toString()) + ")");
        }
    }
}
