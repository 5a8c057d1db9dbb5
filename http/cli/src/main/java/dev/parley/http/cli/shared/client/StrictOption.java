package dev.parley.http.cli.shared.client;

import com.google.common.collect.Streams;
import dev.parley.coordination.config.edit.PlanWarning;
import dev.parley.coordination.config.layer.LayerNames;
import dev.parley.coordination.config.layer.NumberKeys;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import dev.parley.store.data.ControlCharacters;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The option {@code --strict}, which refuses a change that probably does not do what its author meant. */
public final class StrictOption {
    @Option(
            names = "--strict",
            description =
                    "Change nothing if the change cannot be checked, or if it gets a warning that it changes a type,"
                            + " may miss its service or would be misread by Spring.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }

    /** As {@link #check(JsonNode, List)}, for a command without warnings of its own. */
    public void check(JsonNode plan) {
        check(plan, List.of());
    }

    /**
     * @param plan a node's plan or dry run of the change
     * @param ownDoubts the command's own warnings that also refuse the change
     * @throws CommandFailure if the option refuses the change
     */
    public void check(JsonNode plan, List<String> ownDoubts) {
        if (!isGiven) {
            return;
        }
        Stream<JsonNode> ofNode = plan.path("warnings")
                .valueStream()
                .filter(warning -> PlanWarning.Type.isDoubt(warning.path("type").asString("")));
        Stream<String> aboutSpring = plan.at("/effect/affected")
                .valueStream()
                .flatMap(affected -> affected.path("warnings").valueStream())
                .map(warning -> ControlCharacters.escape(warning.asString("")))
                .filter(NumberKeys::isWarning);
        List<String> doubts = Streams.concat(ofNode.map(NodeWarnings::message), aboutSpring, ownDoubts.stream())
                .distinct()
                .toList();
        if (!doubts.isEmpty()) {
            throw new CommandFailure(ExitCode.FAILED, "--strict refuses the change; nothing was changed", doubts);
        }
        JsonNode checked = plan.path("checked");
        if (checked.isMissingNode()) {
            throw unchecked(ExitCode.UNAVAILABLE, "the node has not checked it")
                    .withAdvice(FailureMessages.NODE_TOO_OLD);
        }
        if (!checked.path("complete").asBoolean(false)) {
            throw checked.path("reason").asString("").equals("permission")
                    ? forbidden()
                    : unchecked(ExitCode.FAILED, "the check exceeds the node's limits");
        }
    }

    /** The refusal of a change that the user may make, but may not examine. */
    public static CommandFailure forbidden() {
        return unchecked(
                ExitCode.FAILED, "you lack the permission \"read config\" on a layer that the change concerns");
    }

    private static CommandFailure unchecked(int exitCode, String cause) {
        return new CommandFailure(
                exitCode, "--strict cannot check the change, because " + cause + "; nothing was changed");
    }

    /** Adds the condition that nothing on which the plan's check relied has changed since. */
    ObjectNode guard(ObjectNode release, JsonNode plan) {
        JsonNode checked = plan.at("/checked/prefixes");
        if (!isGiven || checked.isEmpty() || release.isEmpty()) {
            return release;
        }
        JsonNode own = release.path("unchanged");
        long planned = plan.path("revision").asLong(0);
        List<String> prefixes = Stream.concat(own.path("prefixes").valueStream(), checked.valueStream())
                .map(JsonNode::asString)
                .distinct()
                .toList();
        ObjectNode unchanged = release.putObject("unchanged")
                .put("since", Math.min(planned, own.path("since").asLong(planned)));
        LayerNames.covering(prefixes).forEach(unchanged.putArray("prefixes")::add);
        return release;
    }
}
