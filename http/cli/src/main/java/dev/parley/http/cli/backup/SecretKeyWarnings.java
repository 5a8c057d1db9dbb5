package dev.parley.http.cli.backup;

import dev.parley.http.cli.doctor.Diagnosis;
import dev.parley.http.cli.doctor.SecretsCheck;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.node.directory.NeededKeys;
import dev.parley.http.node.runtime.StartFailure;
import dev.parley.store.storage.StoreFailure;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells the operator which keys the secrets of a backup need, because no backup contains those keys. */
public final class SecretKeyWarnings {
    private SecretKeyWarnings() {}

    /** The warnings for a backup of the running cluster. */
    public static List<String> ofCluster(AskingCommand command) {
        JsonNode health;
        try {
            health = command.get("/v1/health").json();
        } catch (CommandFailure unavailable) {
            return List.of(); // A backup must not fail for want of a warning.
        }
        List<String> keys =
                health.at("/secrets/keys").valueStream().map(JsonNode::asString).toList();
        return Stream.concat(
                        needing(keys, "keep a copy of the key file").stream(),
                        SecretsCheck.ofNode("the node", health).map(Diagnosis::what).stream())
                .toList();
    }

    /** The warnings for a data directory that was just restored. */
    public static List<String> ofDirectory(Path data) {
        try {
            return needing(
                    NeededKeys.in(data), "before you start a node, make sure that its key file contains that key");
        } catch (StoreFailure | StartFailure unreadable) {
            return List.of("the restored secrets could not be checked: " + unreadable.getMessage());
        }
    }

    private static List<String> needing(Collection<String> keys, String advice) {
        return keys.isEmpty()
                ? List.of()
                : List.of("the stored secrets need the key " + String.join(" and ", keys)
                        + ", which is not in the backup; " + advice + ". " + SecretsCheck.KEY_FILE + ".");
    }
}
