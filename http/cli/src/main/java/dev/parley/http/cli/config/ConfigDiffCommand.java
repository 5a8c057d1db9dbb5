package dev.parley.http.cli.config;

import dev.parley.coordination.config.layer.JsonEquality;
import dev.parley.http.cli.shared.client.AskingCommand;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.ProfileOption;
import dev.parley.http.cli.shared.output.Listing;
import dev.parley.http.cli.shared.request.ConfigNames;
import dev.parley.http.cli.shared.request.ReadableListing;
import dev.parley.http.cli.shared.terminal.OneLine;
import dev.parley.http.message.Percent;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code parley config diff}: compares two revisions, two prefixes, or two profiles of an application. */
@Command(
        name = "diff",
        description = "Compares two revisions, prefixes or environments. Each difference is printed as one line"
                + " of JSON.")
public final class ConfigDiffCommand extends AskingCommand {
    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description = "When comparing revisions, include only the paths with this prefix.")
    String prefix = "";

    @Option(
            names = "--service",
            converter = OneLine.class,
            paramLabel = "<service>",
            description = "Compare the values that this service gets in the environments <from> and <to>.")
    String application = "";

    @Parameters(
            index = "0",
            converter = OneLine.class,
            paramLabel = "<from>",
            description = "The first revision or prefix, or with --service, the first list of environments.")
    String from = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            converter = OneLine.class,
            paramLabel = "<to>",
            description =
                    "The revision, prefix or environments to compare with. Default for revisions: the current revision.")
    String to = "";

    @Override
    public void run() {
        JsonNode differences = differences();
        if (differences.isEmpty()) {
            ConfigNames.refuseUnmatchedStar(this, prefix);
        }
        print(differences, Listing.lines(JsonNode::toString, "type", "path", "from", "to"));
    }

    private JsonNode differences() {
        boolean hasTo = hasArgument(1);
        if (application.isEmpty() && isRevision(from) && (!hasTo || isRevision(to))) {
            String target = "/v1/config-diff?from=" + Long.parseLong(from) + (hasTo ? "&to=" + Long.parseLong(to) : "");
            return ReadableListing.get(endpoint, terminal, form, target, prefix, "/changes")
                    .json()
                    .path("changes");
        }
        boolean isMixed = application.isEmpty() && (isRevision(from) || isRevision(to));
        if (from.isEmpty() || to.isEmpty() || isMixed || !prefix.isEmpty()) {
            throw usageError(
                    "compare revisions (17 20), two prefixes (shop/eu/ shop/us/) or two environments (--service orders dev prod); --prefix is for revisions only");
        }
        NodeAnswer before = read(from, "");
        NodeAnswer after = read(
                to,
                before.header("Parley-Revision")
                        .map(revision -> "&revision=" + revision)
                        .orElse(""));
        return compare(before.json(), after.json());
    }

    private static boolean isRevision(String argument) {
        return argument.matches("\\+?\\d{1,18}");
    }

    private NodeAnswer read(String side, String query) {
        ConfigNames.refuseUnmatchedStar(this, side);
        return application.isEmpty()
                ? get("/v1/config?relative=true&prefix=" + Percent.encode(side) + query)
                : ProfileOption.read(this, application, side, "flat", query);
    }

    private static ArrayNode compare(JsonNode before, JsonNode after) {
        Set<String> names = new TreeSet<>();
        before.propertyNames().forEach(names::add);
        after.propertyNames().forEach(names::add);
        names.removeIf(name -> JsonEquality.sameIgnoringScale(before.path(name), after.path(name)));
        ArrayNode differences = Endpoint.JSON.createArrayNode();
        for (String name : names) {
            String type = !before.has(name) ? "added" : !after.has(name) ? "removed" : "changed";
            ObjectNode difference = differences.addObject().put("path", name).put("type", type);
            if (before.has(name)) {
                difference.set("from", before.path(name));
            }
            if (after.has(name)) {
                difference.set("to", after.path(name));
            }
        }
        return differences;
    }
}
