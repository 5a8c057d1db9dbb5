package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.Percent;
import dev.parley.store.data.LayerPath;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Reads the {@link KeyOrder} of a layer, which a listing leaves out. */
final class StoredOrders {
    private StoredOrders() {}

    /** The prefixes of the layers whose order a roll-out is changing. */
    static Set<String> inRollout(AskingCommand command) {
        return command.get("/v1/config-rollouts")
                .json()
                .path("items")
                .valueStream()
                .filter(rollout -> Set.of("running", "paused")
                        .contains(rollout.path("state").asString("")))
                .flatMap(rollout -> rollout.path("paths").valueStream())
                .flatMap(path -> LayerPath.of(path.asString("")).stream())
                .filter(path -> path.entry().equals(KeyOrder.ENTRY))
                .map(LayerPath::layer)
                .collect(Collectors.toSet());
    }

    /** Empty if the layer has no order, or if the user may read only a part of the layer. */
    static Optional<JsonNode> read(AskingCommand command, String prefix, long revision) {
        if (!LayerNames.isLayer(prefix)) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    command.get("/v1/config/" + Percent.encode(prefix + KeyOrder.ENTRY) + "?revision=" + revision)
                            .json());
        } catch (CommandFailure failure) {
            if (failure.type().equals("no-such-path") || failure.status() == 403) {
                return Optional.empty();
            }
            throw failure;
        }
    }
}
