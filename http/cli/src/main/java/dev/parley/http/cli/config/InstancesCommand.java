package dev.parley.http.cli.config;

import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code parley config instances}. */
@Command(
        name = "instances",
        description = "Lists a service's instances and their states. An instance is current, behind (it runs an"
                + " old configuration), canary, rejected, gone or unknown.")
public final class InstancesCommand extends AskingCommand {
    @Option(
            names = "--env",
            converter = OneLine.class,
            split = ",",
            paramLabel = "<environment>",
            description = "List only the instances that have all of these environments.")
    List<String> profiles = new ArrayList<>();

    @Parameters(paramLabel = "<service>", description = "The service, such as orders.")
    String application = "";

    /** By client and profiles. An instance with several profiles can occur in several responses. */
    private final Map<String, JsonNode> instances = new LinkedHashMap<>();

    private final Set<String> unreachable = new TreeSet<>();

    @Override
    public void run() {
        try {
            read(String.join(",", profiles));
        } catch (CommandFailure failure) {
            if (failure.status() != 403 || !profiles.isEmpty()) {
                throw failure;
            }
            List<String> readable = form.isJson() ? List.of() : readableProfiles();
            if (readable.isEmpty()) {
                throw failure.withAdvice("With --env, you need to be able to read only that environment.");
            }
            note("showing only the environments that you may read: " + String.join(", ", readable));
            readable.forEach(this::read);
        }
        if (instances.isEmpty()) {
            terminal.err()
                    .println("found no instances of " + application + "; check the service's name and the environment");
        }
        print(
                instances.values(),
                Listing.table(InstancesCommand::line, "client", "labels", "profiles", "last_seen", "state", "reason"));
        if (hasState("gone")) {
            note(
                    "an instance that is gone has either stopped or reads only at startup, so it may still run an old configuration");
        }
        if (hasState("unknown")) {
            note(
                    "the cluster no longer has the report of an unknown instance, so it may still run an old configuration");
        }
        if (!unreachable.isEmpty()) {
            terminal.err()
                    .println("the list may be incomplete, because these nodes did not respond: "
                            + String.join(", ", unreachable));
        }
    }

    private boolean hasState(String state) {
        return instances.values().stream()
                .anyMatch(instance -> instance.path("state").asString("").equals(state));
    }

    private List<String> readableProfiles() {
        return get("/v1/config-apps")
                .json()
                .path("applications")
                .valueStream()
                .filter(listed -> listed.path("name").asString("").equals(application))
                .flatMap(listed -> listed.path("profiles").valueStream())
                .map(JsonNode::asString)
                .filter(profile -> !profile.equals(LayerNames.BASE))
                .toList();
    }

    private void read(String selected) {
        String target = "/v1/config-instances/" + Percent.encodeName(application) + "?limit=1000"
                + (selected.isEmpty() ? "" : "&profiles=" + Percent.encode(selected));
        JsonNode page = get(target).json();
        while (true) {
            page.path("items")
                    .forEach(item -> instances.put(
                            item.path("client") + " " + item.path("labels") + " " + item.path("profiles"), item));
            page.path("unreachable").forEach(node -> unreachable.add(node.asString("")));
            if (!page.path("more").asBoolean(false)) {
                return;
            }
            page = get(target + "&after=" + Percent.encode(page.path("next").asString("")))
                    .json();
        }
    }

    private static String line(JsonNode instance) {
        String labels = instance.path("labels").asString("");
        String reason = instance.path("reason").asString("");
        return String.join(
                        "  ",
                        instance.path("client").asString(""),
                        labels.isEmpty() ? "-" : labels,
                        instance.path("profiles").asString(""),
                        instance.path("last_seen").asString(""),
                        instance.path("state").asString("") + (reason.isEmpty() ? "" : ": " + reason))
                .replaceAll("\\p{Cc}+", " ");
    }
}
