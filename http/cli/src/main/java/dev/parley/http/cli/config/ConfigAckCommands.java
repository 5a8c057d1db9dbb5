package dev.parley.http.cli.config;

import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.terminal.FreeText;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config acks} and {@code ack}: who runs which revision of the configuration. */
final class ConfigAckCommands {
    private ConfigAckCommands() {}

    @Command(name = "acks", description = "Lists the revision that each instance last reported.")
    static final class List extends AskingCommand {
        @Option(
                names = "--instance",
                converter = OneLine.class,
                paramLabel = "<name>",
                description = "List only the reports of this instance.")
        String client = "";

        @Parameters(
                arity = "0..1",
                paramLabel = "<prefix>",
                description = "List only the reports for this prefix. Default: all reports.")
        String prefix = "";

        @Override
        public void run() {
            ConfigNames.refuseUnmatchedStar(this, prefix);
            String path = "/v1/config-acks?limit=1000&prefix=" + Percent.encode(prefix)
                    + (client.isEmpty() ? "" : "&client=" + Percent.encode(client));
            Listing acks = Listing.table(List::line, "client", "prefix", "path", "revision", "status", "at", "reason");
            String after = "";
            while (true) {
                JsonNode page = get(path + after).json();
                print(page.path("items"), acks);
                if (!page.path("more").asBoolean(false)) {
                    return;
                }
                after = "&after=" + Percent.encode(page.path("next").asString(""));
            }
        }

        private static String line(JsonNode item) {
            String where = item.has("path")
                    ? item.path("path").asString("")
                    : item.path("prefix").asString("") + "*";
            String reason = item.path("reason").asString("");
            return item.path("client").asString("") + "  " + where + "  " + item.path("revision") + "  "
                    + item.path("status").asString("") + (reason.isEmpty() ? "" : ": " + reason) + "  "
                    + item.path("at").asString("");
        }
    }

    @Command(name = "ack", description = "Reports that an instance has applied or rejected a revision.")
    static final class Report extends AskingCommand {
        @Option(
                names = "--rejected",
                converter = FreeText.class,
                paramLabel = "<reason>",
                description = "Report a rejection, with this reason.")
        String rejected = "";

        @Parameters(index = "0", paramLabel = "<instance>", description = "The name of the instance, such as web-1.")
        String client = "";

        @Parameters(
                index = "1",
                paramLabel = "<path>",
                description = "The path that the instance read, or a prefix that ends with /.")
        String path = "";

        @Parameters(
                index = "2",
                paramLabel = "<revision>",
                description = "The revision at which the instance read the values.")
        long revision;

        @Override
        public void run() {
            ObjectNode body = Endpoint.JSON
                    .createObjectNode()
                    .put("client", client)
                    .put(ConfigCommands.scope(path), path)
                    .put("revision", revision)
                    .put("status", rejected.isEmpty() ? "applied" : "rejected");
            if (!rejected.isEmpty()) {
                body.put("reason", rejected);
            }
            post("/v1/config-acks", body);
        }
    }
}
