package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.NothingFound;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.request.ReadableListing;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley config list}: which entries there are. */
@Command(
        name = "list",
        aliases = "ls",
        description = "Lists the paths of the entries. With --output, the values are printed too.")
final class ConfigListCommand extends AskingCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "<prefix>",
            description = "List only the paths with this prefix. Default: all paths.")
    String prefix = "";

    @Override
    public void run() {
        ConfigNames.refuseUnmatchedStar(this, prefix);
        NodeAnswer answer = ReadableListing.get(endpoint, terminal, form, "/v1/config?as=flat", prefix, "");
        if (form.isJson()) {
            terminal.out().println(answer.text());
            return;
        }
        List<JsonNode> entries = new ArrayList<>();
        answer.json()
                .properties()
                .forEach(entry -> entries.add(Endpoint.JSON
                        .createObjectNode()
                        .put("path", entry.getKey())
                        .set("value", entry.getValue())));
        print(entries, Listing.lines(entry -> entry.path("path").asString(""), "path", "value"));
        if (entries.isEmpty()) {
            report(NothingFound.ENTRY.ofPrefix(prefix));
        }
    }
}
