package dev.parley.http.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.OneLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley config instances}. */
@Command(
        name = "instances",
        description = "Lists an application's instances and their states. An instance is current, behind (it runs an" + " old configuration), canary, rejected or gone.")
public final class InstancesCommand extends AskingCommand {
    @Option(
            names = {"--profile", "--profiles"},
            converter = OneLine.class,
            split = ",",
            paramLabel = "<profile>",
            description = "List only the instances that have all of these profiles.")
    List<String> profiles = new ArrayList<>();

    @Parameters(paramLabel = "<application>")
    String application = "";

    @Override
    public void run() {
        String target = "/v1/config-instances/" + Endpoint.encodeName(application) + "?limit=1000"
                + (profiles.isEmpty() ? "" : "&profiles=" + Endpoint.encode(String.join(",", profiles)));
        Listing listing =
                Listing.table(InstancesCommand::line, "client", "labels", "profiles", "last_seen", "state", "reason");
        Set<String> unreachable = new TreeSet<>();
        JsonNode page = get(target).json();
        if (page.path("items").isEmpty()) {
            terminal.err()
                    .println("found no instances of " + application + "; check the application's name and the profile");
        }
        while (true) {
            print(page.path("items"), listing);
            page.path("unreachable").forEach(node -> unreachable.add(node.asText()));
            if (!page.path("more").asBoolean()) {
                break;
            }
            page = get(target + "&after=" + Endpoint.encode(page.path("next").asText()))
                    .json();
        }
        if (!unreachable.isEmpty()) {
            terminal.err()
                    .println("the list may be incomplete, because these nodes did not respond: "
                            + String.join(", ", unreachable));
        }
    }

    private static String line(JsonNode instance) {
        String labels = instance.path("labels").asText();
        String reason = instance.path("reason").asText();
        return String.join(
                        "  ",
                        instance.path("client").asText(),
                        labels.isEmpty() ? "-" : labels,
                        instance.path("profiles").asText(),
                        instance.path("last_seen").asText(),
                        instance.path("state").asText() + (reason.isEmpty() ? "" : ": " + reason))
                .replaceAll("\\p{Cc}+", " ");
    }
}
