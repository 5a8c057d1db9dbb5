package dev.parley.http.cli.app;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.output.Listing;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;

/** {@code parley service list}. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the services that have a configuration, with the environments for which they have values"
                + " of their own.")
final class ListServicesCommand extends AskingCommand {
    @Override
    public void run() {
        NodeAnswer answer = get("/v1/config-apps");
        if (form.isJson()) {
            print(answer);
            return;
        }
        List<JsonNode> services = answer.json()
                .path("applications")
                .valueStream()
                .filter(listed -> !listed.path("name").asString("").equals(LayerNames.SHARED))
                .map(ListServicesCommand::row)
                .toList();
        print(services, Listing.table(ListServicesCommand::line, "service", "environments"));
        if (answer.json().path("filtered").asBoolean(false)) {
            note("showing only the services and environments that you may read");
        } else if (services.isEmpty()) {
            report("no service has a configuration yet; to load one from files, see: parley config apply --help");
        }
    }

    private static JsonNode row(JsonNode listed) {
        String environments = listed.path("profiles")
                .valueStream()
                .map(JsonNode::asString)
                .filter(environment -> !environment.equals(LayerNames.BASE))
                .collect(Collectors.joining(","));
        return Endpoint.JSON
                .createObjectNode()
                .put("service", listed.path("name").asString(""))
                .put("environments", environments);
    }

    private static String line(JsonNode row) {
        return (row.path("service").asString("") + "  "
                        + row.path("environments").asString(""))
                .strip();
    }
}
