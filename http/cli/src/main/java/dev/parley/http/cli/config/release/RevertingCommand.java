package dev.parley.http.cli.config.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.parley.coordination.secret.SealedText;
import dev.parley.http.cli.config.release.ReleasePlan.Difference;
import dev.parley.http.cli.shared.client.NodeAnswer;
import dev.parley.http.cli.shared.client.UnsealOption;
import dev.parley.http.cli.shared.terminal.CommandFailure;
import dev.parley.http.cli.shared.terminal.ExitCode;
import java.util.List;
import picocli.CommandLine.Mixin;

/** What {@code rollback} and {@code undo} share: both publish earlier values again. */
abstract class RevertingCommand extends PlannedCommand {
    @Mixin
    private UnsealOption unseal = new UnsealOption();

    @Override
    final NodeAnswer send(String url, ObjectNode body) {
        return unseal.send(url, attempt -> post(attempt, body));
    }

    /** Turns the response of {@code /v1/config-diff} into the differences that reverse it. */
    static List<Difference> reversed(JsonNode diff) {
        return diff.path("changes")
                .valueStream()
                .map(change -> new Difference(change.path("path").asText(), change.path("to"), change.path("from")))
                .toList();
    }

    final void revert(ReleasePlan plan, String defaultComment) {
        plan.writes().forEach((path, value) -> {
            if (value.toString().contains('"' + SealedText.WITHHELD + '"')) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "the earlier value of " + path
                                + " was later sealed, so reverting to it requires the permission \"read secret "
                                + SealedText.layerOf(path).orElse("") + "*\"");
            }
            if (SealedText.occursIn(value)) {
                warn(path + " gets an earlier secret back; check that this secret is still valid");
            }
        });
        if (check(plan, List.of())) {
            publish(plan, defaultComment);
        }
    }
}
