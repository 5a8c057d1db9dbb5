package dev.parley.http.cli.config.files;

import dev.parley.coordination.config.layer.KeyOrder;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.message.Percent;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the {@link KeyOrder} of a layer, which a listing leaves out. */
final class StoredOrders {
    private StoredOrders() {}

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
