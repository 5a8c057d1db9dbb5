package dev.parley.http.cli.config.release;

import com.google.common.collect.Iterables;
import dev.parley.http.cli.shared.client.Endpoint;
import dev.parley.http.cli.shared.client.LiteralOption;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.UnsealOption;
import java.util.List;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/** What {@code rollback} and {@code undo} share: both publish earlier values again. */
abstract class RevertingCommand extends PlannedCommand {
    private static final int PATHS_SHOWN_MAX = 10;

    @Mixin
    private LiteralOption literal = new LiteralOption();

    /** The start of a request to revert something. Nodes of version 1.5 take every prefix literally, and do not know the field. */
    final ObjectNode newIntent() {
        ObjectNode intent = Endpoint.JSON.createObjectNode();
        return literal.isGiven() ? intent.put("literal", true) : intent;
    }

    @Mixin
    private UnsealOption unseal = new UnsealOption();

    @Override
    final NodeAnswer send(String url, ObjectNode body) {
        return unseal.send(url, attempt -> super.send(attempt, body));
    }

    /** Whoever goes back must know what still moves forward. */
    final void remindOf(List<RolloutInRange> rollouts) {
        rollouts.stream().filter(rollout -> !rollout.isAborted()).forEach(rollout -> warn(rollout.reminder()));
    }

    /** The command's arguments show neither that it deletes entries, nor that a restored application lacks something. */
    final void noteConsequences(ChangePlan plan) {
        List<String> paths = plan.deletedPaths();
        if (!paths.isEmpty() && !change.isDeferred()) {
            int more = paths.size() - PATHS_SHOWN_MAX;
            note("deleted " + String.join(", ", Iterables.limit(paths, PATHS_SHOWN_MAX))
                    + (more > 0 ? " and " + more + " more" : ""));
        }
        if (plan.warning("not-restored").isPresent()) {
            note(
                    "left to do: store what is missing again with parley config schema set and parley config protect; a lost user needs"
                            + " an administrator, who runs parley service new and gives the instances the new token");
        }
    }
}
